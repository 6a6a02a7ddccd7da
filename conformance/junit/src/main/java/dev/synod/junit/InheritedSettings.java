package dev.synod.junit;

import dev.synod.junit.support.SpecPaths;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Combines a {@link Conforms} with that of the enclosing class or a superclass. Equal settings are equal objects. */
@NullMarked
final class InheritedSettings implements InvocationHandler {
    /** These say how one test records, and a method could not turn them off. */
    private static final Set<String> NOT_INHERITED = Set.of("mapping", "merge", "by", "incomplete", "schedules");
    /** These are about all traces that are counted together. */
    private static final Set<String> TOTALS = Set.of("coverageThreshold", "allow");

    private final Map<String, Object> values = new HashMap<>();

    private InheritedSettings(Conforms outer, Conforms inner) {
        for (Method attribute : Conforms.class.getDeclaredMethods()) {
            String name = attribute.getName();
            Object own = ReflectionSupport.invokeMethod(attribute, inner);
            Object inherited = ReflectionSupport.invokeMethod(attribute, outer);
            if (own instanceof String[] names) {
                values.put(name, Stream.of((String[]) inherited, names).flatMap(Arrays::stream).distinct().toList());
            } else {
                boolean inherits = !NOT_INHERITED.contains(name) && !(TOTALS.contains(name) && countsAlone(outer, inner));
                values.put(name, inherits && Objects.equals(own, attribute.getDefaultValue()) ? inherited : own);
            }
        }
    }

    /** Returns the settings of an inner annotation with what it inherits. */
    static Conforms of(@Nullable Conforms outer, Conforms inner) {
        if (outer == null || namesAnotherModule(outer, inner)) {
            return inner;
        }
        return (Conforms) Proxy.newProxyInstance(Conforms.class.getClassLoader(), new Class<?>[] {Conforms.class},
                new InheritedSettings(outer, inner));
    }

    /** Returns the settings of a method, or of a class with its superclasses; null if there are none. */
    static @Nullable Conforms of(AnnotatedElement element) {
        Conforms own = AnnotationSupport.findAnnotation(element, Conforms.class).orElse(null);
        if (own == null || !(element instanceof Class<?> type) || type.getSuperclass() == null) {
            return own;
        }
        Conforms inherited = of(type.getSuperclass());
        return inherited == null ? own : of(inherited, own);
    }

    /** Returns whether the tests of an inner annotation must take every action by themselves. */
    static boolean countsAlone(Conforms outer, Conforms inner) {
        return namesAnotherModule(outer, inner) || inner.unseen().length > 0 || inner.coverageThreshold() != 0 || !inner.allow().isEmpty();
    }

    /** Returns whether a class has an annotation that is not just that of its superclass. */
    static boolean isDeclaredOn(Class<?> type) {
        return type.getDeclaredAnnotation(Conforms.class) != null || !AnnotationSupport.isAnnotated(type.getSuperclass(), Conforms.class);
    }

    /** Compares settings, whether they are written or combined. */
    static boolean areEqual(Conforms one, Conforms other) {
        return of(one, one).equals(of(other, other));
    }

    private static boolean namesAnotherModule(Conforms outer, Conforms inner) {
        return !outer.module().isEmpty() && !inner.module().isEmpty()
                && !SpecPaths.file(outer.module()).equals(SpecPaths.file(inner.module()));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) {
        Object value = values.get(method.getName());
        return switch (method.getName()) {
            case "equals" -> arguments[0] instanceof Proxy && Proxy.getInvocationHandler(arguments[0]) instanceof InheritedSettings other
                    && values.equals(other.values);
            case "hashCode" -> values.hashCode();
            case "toString" -> "@Conforms" + values;
            case "annotationType" -> Conforms.class;
            default -> value instanceof List<?> names ? names.stream().map(String.class::cast).toArray(String[]::new) : value;
        };
    }
}
