package dev.synod.maven;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.NullMarked;

/** While it is open, the current thread finds the algorithms and mutants on the project's test class path. */
@NullMarked
final class ProjectClasses implements AutoCloseable {

    private final ClassLoader before = Thread.currentThread().getContextClassLoader();
    private final URLClassLoader loader;

    ProjectClasses(MavenProject project) throws IOException {
        List<URL> urls = new ArrayList<>();
        try {
            for (String element : project.getTestClasspathElements()) {
                // Outside a project there are no output directories.
                if (element != null) {
                    urls.add(Path.of(element).toUri().toURL());
                }
            }
        } catch (DependencyResolutionRequiredException e) {
            throw new IllegalStateException("The goal must require the resolution of test dependencies.", e);
        }
        loader = new URLClassLoader(urls.toArray(URL[]::new), ProjectClasses.class.getClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
    }

    @Override
    public void close() throws IOException {
        Thread.currentThread().setContextClassLoader(before);
        loader.close();
    }
}
