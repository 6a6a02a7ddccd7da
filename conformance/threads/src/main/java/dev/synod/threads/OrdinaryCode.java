package dev.synod.threads;

import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adapts Lincheck to what ordinary tests contain: method references, the JDK's lambdas, mocks and logging. */
@NullMarked
public final class OrdinaryCode {
    private static final String[] LOGGING = {"org.slf4j.", "ch.qos.logback.", "org.apache.logging.log4j.", "java.util.logging."};
    /** The classes through which Mockito calls an answer or the real method of a spy. Those keep their switch points. */
    private static final Pattern CALLS_BACK = Pattern.compile(
            "Handler|Interceptor|Advice|Dispatcher|Answer|RealMethod|InterceptedInvocation|StubbedInvocation|Accessor|MockitoMock");

    private static final ClassValue<Boolean> HOLDS_ATOMIC = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Arrays.stream(type.getDeclaredFields()).map(Field::getType).anyMatch(OrdinaryCode::isAtomic);
        }
    };

    private OrdinaryCode() {}

    /** Returns whether the methods of a class run without switch points, which would use up the schedules. */
    static boolean isIgnored(String type) {
        for (String prefix : LOGGING) {
            if (type.startsWith(prefix)) {
                return true;
            }
        }
        return type.startsWith("org.mockito.") && !CALLS_BACK.matcher(type).find();
    }

    /**
     * Returns whether a call may be that of a method reference such as {@code counter::set}. Lincheck switches threads where an atomic
     * variable is called, and cannot instrument the class that makes this call.
     */
    static boolean mayCallAtomic(@Nullable Object receiver, @Nullable Object[] arguments) {
        return receiver != null && receiver.getClass().isHidden() && (HOLDS_ATOMIC.get(receiver.getClass())
                || arguments.length > 0 && arguments[0] != null && isAtomic(arguments[0].getClass()));
    }

    private static boolean isAtomic(Class<?> type) {
        return type.getPackageName().equals("java.util.concurrent.atomic") || VarHandle.class.isAssignableFrom(type);
    }

    /**
     * Makes a field accessible, also one of a lambda of the JDK. Its package is opened to the private copy of Lincheck alone.
     * {@link LincheckPatch} inserts the call.
     */
    public static void setAccessible(Field field, boolean accessible) {
        if (accessible && !field.trySetAccessible()) {
            Class<?> owner = field.getDeclaringClass();
            LincheckInstrumentation.INSTANCE.getInstrumentation().redefineModule(owner.getModule(), Set.of(), Map.of(),
                    Map.of(owner.getPackageName(), Set.of(OrdinaryCode.class.getModule())), Set.of(), Map.of());
        }
        field.setAccessible(accessible);
    }
}
