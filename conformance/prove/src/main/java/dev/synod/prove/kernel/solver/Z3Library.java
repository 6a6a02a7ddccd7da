package dev.synod.prove.kernel.solver;

import com.microsoft.z3.Context;
import com.microsoft.z3.Version;
import dev.synod.spec.text.UnsupportedByToolException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Opens Z3, whose native library exists for some platforms only. */
@NullMarked
public final class Z3Library {

    /** The versions are those that the libraries in the jar of z3-turnkey name. */
    private static final String REQUIREMENTS = """
            Z3 needs Linux with glibc 2.34 and the C++ library of GCC 12 (on ARM64, GCC 11), macOS 13, or Windows on x86-64, \
            and a java.io.tmpdir that allows executables.
            If only the C++ library is older, as on RHEL 9, put the directory of a newer one into LD_LIBRARY_PATH.""";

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

    /**
     * Returns what needs the native library.
     *
     * @throws UnsupportedByToolException if it cannot be loaded. The input is not at fault, so the proof is unknown
     */
    static <T> T loading(Supplier<T> use) {
        try {
            return use.get();
        } catch (LinkageError e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new UnsupportedByToolException("the proof was not checked, because Z3 cannot be loaded on "
                    + System.getProperty("os.name") + " " + System.getProperty("os.arch")
                    + " (" + cause.getMessage() + ").\n" + REQUIREMENTS);
        }
    }
}
