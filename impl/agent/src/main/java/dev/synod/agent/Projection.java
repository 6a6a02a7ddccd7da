package dev.synod.agent;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A static method of the user's, {@code com.example.Views::votedFor}, that makes a value of the specification from objects. */
@NullMarked
final class Projection {
    private final String type;
    private final String name;
    private volatile @Nullable Method method;

    Projection(String type, String name) {
        this.type = type;
        this.name = name;
    }

    /**
     * Calls the method.
     *
     * @param near an object of the program, whose class loader finds the class; null for the system's
     * @throws IllegalStateException if there is no such method, or it throws
     */
    @Nullable Object apply(@Nullable Object near, @Nullable Object[] arguments) {
        try {
            Method found = method;
            if (found == null) {
                found = find(near == null ? ClassLoader.getSystemClassLoader() : near.getClass().getClassLoader(), arguments.length);
                method = found;
            }
            return found.invoke(null, arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(type + "::" + name + " threw " + e.getCause(), e);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalStateException(type + "::" + name + " cannot be called (" + e + ")", e);
        }
    }

    private Method find(@Nullable ClassLoader loader, int parameters) throws ReflectiveOperationException {
        List<Method> methods = Arrays.stream(Class.forName(type, true, loader == null ? ClassLoader.getSystemClassLoader() : loader)
                .getDeclaredMethods()).filter(each -> each.getName().equals(name) && Modifier.isStatic(each.getModifiers())
                && each.getParameterCount() == parameters).toList();
        if (methods.size() != 1) {
            throw new NoSuchMethodException(methods.size() + " static methods of that name have " + parameters + " parameters");
        }
        methods.get(0).setAccessible(true);
        return methods.get(0);
    }
}
