package dev.synod.junit.model;

import dev.synod.engine.value.Value;
import dev.synod.tlc.UnusableInputException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** The constructor and the action methods of a driver class. */
@NullMarked
final class DriverType {
    private final Class<? extends ModelDriver> type;
    private final JavaValues values;
    private final Constructor<?> constructor;
    private final Map<String, Optional<Method>> methods = new HashMap<>();

    DriverType(Class<? extends ModelDriver> type, JavaValues values) {
        this.type = type;
        this.values = values;
        List<Constructor<?>> all = Arrays.stream(type.getDeclaredConstructors()).filter(each -> !each.isSynthetic()).toList();
        if (all.size() != 1 || Modifier.isAbstract(type.getModifiers())
                || !Arrays.stream(all.get(0).getParameters()).allMatch(parameter -> parameter.isAnnotationPresent(From.class))) {
            throw new UnusableInputException(name(), "a class that cannot be instantiated",
                    "a top-level or static class with one constructor", "annotate each parameter of the constructor with @From");
        }
        constructor = all.get(0);
        constructor.setAccessible(true);
    }

    String name() {
        return type.getSimpleName();
    }

    Constructor<?> constructor() {
        return constructor;
    }

    /** Returns the method for an action, if there is one. */
    Optional<Method> method(String action) {
        return methods.computeIfAbsent(action, this::find);
    }

    private Optional<Method> find(String action) {
        List<Method> found = ReflectionSupport.findMethods(type, method -> !Modifier.isPrivate(method.getModifiers()) && !method.isBridge()
                && (method.getName().equals(action) || method.getName().equals(methodName(action))) && !isLifecycle(method),
                HierarchyTraversalMode.TOP_DOWN);
        if (found.size() > 1) {
            throw new UnusableInputException(name(), found.size() + " methods for the action " + action, "one",
                    "rename the others, or make them private");
        }
        found.forEach(method -> method.setAccessible(true));
        return found.stream().findFirst();
    }

    private boolean isLifecycle(Method method) {
        return method.getParameterCount() == 0
                && (method.getName().equals("state") || method.getName().equals("close") && AutoCloseable.class.isAssignableFrom(type));
    }

    static String methodName(String action) {
        return action.isEmpty() ? action : Character.toLowerCase(action.charAt(0)) + action.substring(1);
    }

    ModelDriver create(Call call) throws InvocationTargetException {
        try {
            return type.cast(constructor.newInstance(arguments(constructor, call)));
        } catch (InstantiationException | IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    @Nullable Object invoke(ModelDriver driver, Call call) throws InvocationTargetException {
        Method method = method(call.action()).orElseThrow();
        try {
            return method.invoke(driver, arguments(method, call));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private @Nullable Object[] arguments(Executable executable, Call call) {
        List<Value> given = call.arguments();
        @Nullable Object[] arguments = new Object[given.size()];
        for (int i = 0; i < arguments.length; i++) {
            try {
                arguments[i] = values.convert(given.get(i), executable.getGenericParameterTypes()[i]);
            } catch (IllegalArgumentException e) {
                throw new UnusableInputException(name() + ", argument " + (i + 1) + " of " + call,
                        "that " + Objects.requireNonNull(e.getMessage()), "a type that can hold the value", "change the parameter's type");
            }
        }
        return arguments;
    }
}
