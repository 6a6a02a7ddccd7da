package dev.synod.cli.lsp;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.NullMarked;

/** Prints LSP4J's complaints on standard error, in one line each. */
@NullMarked
final class ProtocolLog extends Handler {
    /** A logger loses its settings unless it is referred to. */
    private static final Logger ALL = Logger.getLogger("org.eclipse.lsp4j");

    private ProtocolLog() {
    }

    static synchronized void install() {
        if (ALL.getUseParentHandlers()) {
            ALL.setUseParentHandlers(false);
            ALL.setLevel(Level.WARNING);
            ALL.addHandler(new ProtocolLog());
        }
    }

    @Override
    public void publish(LogRecord entry) {
        System.err.println("synod lsp: " + String.valueOf(entry.getMessage()).lines().findFirst().orElse("")
                + (entry.getThrown() == null ? "" : " (" + entry.getThrown().toString().lines().findFirst().orElse("") + ")"));
    }

    @Override
    public void flush() {
        System.err.flush();
    }

    @Override
    public void close() {
        flush();
    }
}
