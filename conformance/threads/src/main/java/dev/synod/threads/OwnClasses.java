package dev.synod.threads;

import org.jetbrains.lincheck.jvm.agent.InstrumentationMode;
import org.jetbrains.lincheck.jvm.agent.LincheckClassFileTransformer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tells Lincheck's private copies of libraries from the tested program's. {@link LincheckPatch} inserts the calls. */
@NullMarked
public final class OwnClasses {
    private static final ClassLoader OWN = OwnClasses.class.getClassLoader();

    private OwnClasses() {}

    /** Returns a class that Lincheck's generated code names. Lincheck would ask the system class loader. */
    public static Class<?> forGeneratedCode(ClassLoader generated, String name) throws ClassNotFoundException {
        return OWN.loadClass(name);
    }

    /** Returns a class that the tested program names. */
    public static Class<?> forProgram(String name) throws ClassNotFoundException {
        return Class.forName(name, true, name.startsWith("dev.synod.") || name.contains(".lincheck.") ? OWN : OWN.getParent());
    }

    /** Returns whether to instrument a class. Lincheck goes by the name alone, and would give one copy the code of the other. */
    public static boolean isInstrumented(LincheckClassFileTransformer lincheck, String name, InstrumentationMode mode,
            @Nullable ClassLoader loader) {
        return !isLibrary(loader, name) && lincheck.shouldTransform(name, mode);
    }

    /** Returns whether to instrument a loaded class, given Lincheck's own answer. */
    public static boolean isRetransformed(boolean byLincheck, Class<?> type) {
        return byLincheck && !isLibrary(type.getClassLoader(), type.getName());
    }

    private static boolean isLibrary(@Nullable ClassLoader loader, String name) {
        return OWN.equals(loader) && !name.startsWith("dev.synod.");
    }
}
