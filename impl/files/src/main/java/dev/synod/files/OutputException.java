package dev.synod.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** A file could not be written. The message names the file and the reason, and is meant for the user. */
@NullMarked
public final class OutputException extends IOException {

    private final String reason;

    OutputException(Path file, String reason) {
        this(file, reason, "");
    }

    private OutputException(Path file, String reason, String advice) {
        super("cannot write " + file + ": " + reason + advice);
        this.reason = reason;
    }

    /** Returns why the file could not be written, without its name. */
    public String reason() {
        return reason;
    }

    static OutputException of(Path file, IOException cause) {
        if (cause instanceof OutputException named) {
            return named;
        }
        OutputException named = new OutputException(file, reason(cause));
        named.initCause(cause);
        return named;
    }

    static OutputException advised(Path directory, IOException cause, String remedy) {
        OutputException named = new OutputException(directory,
                cause instanceof NoSuchFileException ? "no such directory" : reason(cause), "; " + remedy);
        named.initCause(cause);
        return named;
    }

    private static String reason(IOException cause) {
        if (cause instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (cause instanceof NoSuchFileException missing) {
            return "no such file or directory: " + missing.getFile();
        }
        if (cause instanceof FileAlreadyExistsException existing) {
            return existing.getFile() + " exists already";
        }
        String reason = cause instanceof FileSystemException system ? system.getReason() : cause.getMessage();
        return reason == null ? cause.getClass().getSimpleName() : reason;
    }

    /** Returns the message alone, because callers put exceptions into their own messages. */
    @Override
    @SuppressWarnings("OverrideThrowableToString")
    public String toString() {
        return String.valueOf(getMessage());
    }
}
