package dev.synod.junit;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds the tests of a class, and the methods that look checked but never run. It uses names, since a framework may be absent. */
@NullMarked
final class TestMethods {
    private static final String JUPITER = "org.junit.jupiter.api.";
    private static final String JQWIK = "net.jqwik.api.";
    private static final List<String> TAGS = List.of(JUPITER + "Tag", JUPITER + "Tags", JQWIK + "Tag", JQWIK + "TagList");
    private static final List<String> CHECKS = List.of("Conforms", "model.ModelBasedTest", "ModelCheck", "MutantCheck");

    /** A method in the class that runs it, which may have inherited it. */
    record Test(Class<?> type, Method method) {
        boolean isProperty() {
            return has(method, JQWIK + "Property");
        }

        /** Returns whether neither a filter of tags nor a condition on a nested class can run another test without this one. */
        boolean isSelectedWith(Test other) {
            return tags().equals(other.tags()) && !type.getName().startsWith(other.type.getName() + "$");
        }

        private Set<Annotation> tags() {
            Stream<Class<?>> classes = Stream.iterate(type, Objects::nonNull, each -> isInner(each) ? each.getEnclosingClass() : null);
            return Stream.concat(Stream.of(method), classes).flatMap(element -> annotations(element, new HashSet<>()))
                    .filter(annotation -> TAGS.contains(annotation.annotationType().getName())).collect(Collectors.toSet());
        }

        /** Returns the simple name of the annotation by which Synod checks this test; null if there is none. */
        @Nullable String checkedBy() {
            return CHECKS.stream().filter(check -> has(method, "dev.synod.junit." + check))
                    .map(check -> check.substring(check.indexOf('.') + 1)).findFirst()
                    .orElse(isInAnnotatedClass(type) && (isJupiter() || isForeign(method)) ? "Conforms" : null);
        }

        private boolean isJupiter() {
            return has(method, JUPITER + "Test", JUPITER + "TestTemplate", JUPITER + "TestFactory");
        }
    }

    private TestMethods() {
    }

    /** Returns the tests that a run of a whole class starts, with those of its nested classes. */
    static Set<Test> of(Class<?> type) {
        return methods(type, new HashSet<>()).stream().filter(test -> whyNotRun(test) == null).collect(Collectors.toSet());
    }

    /** Returns the methods of a class and its inner classes that Synod seems to check, and why each is not run. */
    static Map<Test, String> neverRun(Class<?> type) {
        Map<Test, String> found = new LinkedHashMap<>();
        for (Test test : methods(type, new HashSet<>())) {
            String why = test.checkedBy() != null ? whyNotRun(test) : null;
            if (why != null) {
                found.put(test, why);
            }
        }
        return found;
    }

    private static boolean isInAnnotatedClass(Class<?> type) {
        return AnnotationSupport.isAnnotated(type, Conforms.class) || isInner(type) && isInAnnotatedClass(type.getEnclosingClass());
    }

    private static List<Test> methods(Class<?> type, Set<Class<?>> visited) {
        List<Test> all = new ArrayList<>();
        if (!visited.add(type) || isDisabled(type) || Modifier.isAbstract(type.getModifiers())) {
            return all;
        }
        ReflectionSupport.findMethods(type, method -> method.getAnnotations().length > 0 && !isDisabled(method),
                HierarchyTraversalMode.TOP_DOWN).forEach(method -> all.add(new Test(type, method)));
        List<Class<?>> inner = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Arrays.stream(each.getDeclaredClasses())).filter(TestMethods::isInner).toList();
        for (Class<?> each : inner) {
            // A base class of nested tests needs no annotation.
            if (isNested(each) || inner.stream().noneMatch(other -> isNested(other) && each.isAssignableFrom(other))) {
                all.addAll(methods(each, visited));
            }
        }
        return all;
    }

    private static @Nullable String whyNotRun(Test test) {
        Method method = test.method;
        if (!test.isJupiter() && !test.isProperty()) {
            return isForeign(method) ? "its @Test is that of JUnit 4 or TestNG. Import org.junit.jupiter.api.Test"
                    : "it is not a test. Add @Test";
        } else if (Modifier.isPrivate(method.getModifiers())) {
            return "it is private. Remove that modifier";
        } else if (Modifier.isStatic(method.getModifiers())) {
            return "it is static. Remove that modifier";
        } else if (test.isJupiter() && !isSuspending(method)
                && has(method, JUPITER + "TestFactory") == (method.getReturnType() == void.class)) {
            return method.getReturnType() == void.class ? "it is a void @TestFactory. Return its tests"
                    : "it returns a value. Make it void";
        }
        String nested = test.isProperty() ? "Group" : "Nested";
        for (Class<?> type = test.type; isInner(type); type = type.getEnclosingClass()) {
            if (!has(type, JUPITER + nested, JQWIK + nested)) {
                return "the inner class " + type.getSimpleName() + " has no @" + nested + ". Add it";
            } else if (Modifier.isPrivate(type.getModifiers())) {
                return "the class " + type.getSimpleName() + " is private. Remove that modifier";
            }
        }
        return null;
    }

    /** JUnit 6 runs Kotlin's suspending functions, which are compiled to methods with a result. */
    private static boolean isSuspending(Method method) {
        return Arrays.stream(method.getParameterTypes()).anyMatch(type -> type.getName().equals("kotlin.coroutines.Continuation"));
    }

    private static boolean isInner(Class<?> type) {
        return type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    }

    private static boolean isNested(Class<?> type) {
        return has(type, JUPITER + "Nested", JQWIK + "Group");
    }

    private static boolean isForeign(Method method) {
        return has(method, "org.junit.Test", "org.testng.annotations.Test");
    }

    private static boolean isDisabled(AnnotatedElement element) {
        return has(element, JUPITER + "Disabled", JQWIK + "Disabled", "org.junit.Ignore");
    }

    private static boolean has(AnnotatedElement element, String... annotations) {
        return annotations(element, new HashSet<>()).anyMatch(found -> List.of(annotations).contains(found.annotationType().getName()));
    }

    /** Returns the annotations of an element, and those of the annotations. */
    private static Stream<Annotation> annotations(AnnotatedElement element, Set<Class<?>> visited) {
        return Arrays.stream(element.getAnnotations()).flatMap(found -> Stream.concat(Stream.of(found),
                visited.add(found.annotationType()) ? annotations(found.annotationType(), visited) : Stream.empty()));
    }
}
