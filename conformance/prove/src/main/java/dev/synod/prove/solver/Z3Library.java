package dev.synod.prove.solver;

import com.microsoft.z3.Context;
import com.microsoft.z3.Version;
import dev.synod.tlc.UnusableInputException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Opens Z3, whose native library exists for some platforms only. */
@NullMarked
public final class Z3Library {

    private Z3Library() {
    }

    /** Returns a new context. */
    public static Context open() {
        return loading(Context::new);
    }

    /** Returns its version. */
    public static String version() {
        return loading(Version::getFullVersion);
    }

    /** Returns what needs the native library, or explains why it cannot be loaded. */
    static <T> T loading(Supplier<T> use) {
        try {
            return use.get();
        } catch (LinkageError e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new UnusableInputException("the solver Z3", "that it cannot be loaded on " + System.getProperty("os.name") + " "
                    + System.getProperty("os.arch") + " (" + cause.getMessage() + ")",
                    "Linux with glibc, macOS or Windows, on x86-64 or ARM64, and a temporary directory that allows executables",
                    "check proofs on such a machine, or set java.io.tmpdir; all other commands work without Z3");
        }
    }
}
