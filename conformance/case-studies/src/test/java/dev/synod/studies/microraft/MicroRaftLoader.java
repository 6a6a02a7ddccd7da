package dev.synod.studies.microraft;

import dev.synod.junit.simulation.SimulatedNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.UnaryOperator;

/** Loads a separate copy of MicroRaft and its adapter, with assertions disabled as in production. */
final class MicroRaftLoader extends ClassLoader {
    private final UnaryOperator<byte[]> change;

    MicroRaftLoader(UnaryOperator<byte[]> change) {
        super(MicroRaftLoader.class.getClassLoader());
        this.change = change;
        clearAssertionStatus();
    }

    @SuppressWarnings("unchecked")
    SimulatedNode<Object> node(Class<?> adapter, Object... arguments) {
        try {
            return (SimulatedNode<Object>) loadClass(adapter.getName()).getConstructors()[0].newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null || !name.startsWith("io.microraft.") && !name.startsWith(getClass().getPackageName())) {
            return loaded != null ? loaded : super.loadClass(name, resolve);
        }
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = change.apply(file.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
