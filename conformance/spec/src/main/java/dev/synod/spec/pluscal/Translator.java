package dev.synod.spec.pluscal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import org.jspecify.annotations.NullMarked;

/** Runs the translator of tla2tools in memory. It keeps its state in static fields, so it gets a class loader of its own. */
@NullMarked
final class Translator {
    static final URL BUNDLED = pcal.Translator.class.getProtectionDomain().getCodeSource().getLocation();

    private static final String WARNING = "Warning:";
    /** Loading takes longer than translating. A loader is used again only after a success, because an error leaves state behind. */
    private static final Map<String, URLClassLoader> IDLE = new ConcurrentHashMap<>();

    private Translator() {
    }

    /** What the translator makes of an algorithm. */
    sealed interface Result {
    }

    /** An error in the translator's own words, which include its place. */
    record Refused(String error) implements Result {
    }

    /**
     * A fresh translation.
     *
     * @param header  the line that begins it, with new checksums
     * @param line    the number of that line
     * @param details empty if this release of the translator does not give them
     */
    record Translated(String header, int line, AsciiText text, List<Token> tokens, Optional<Details> details,
            List<String> warnings) implements Result {
    }

    /** The mapping, and the algorithm's tree before and after the translator has made its names unique. */
    record Details(Origins origins, PlusCalTree tree, PlusCalTree renamed) {
    }

    /** Translates the algorithm that begins at an offset. */
    static Result translate(AsciiText module, int start, URL tools) {
        URLClassLoader idle = IDLE.remove(tools.toString());
        URLClassLoader loader = idle != null ? idle : new URLClassLoader(new URL[] {tools}, ClassLoader.getPlatformClassLoader());
        Result result;
        try {
            result = run(loader, module, start);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof OutOfMemoryError full) {
                throw full;
            }
            result = new Refused("the translator fails with " + Objects.requireNonNullElse(e.getCause(), e).getClass().getSimpleName());
        }
        boolean clean = result instanceof Translated translated && translated.details().isPresent();
        if (!clean || IDLE.putIfAbsent(tools.toString(), loader) != null) {
            close(loader);
        }
        return result;
    }

    private static void close(URLClassLoader loader) {
        try {
            loader.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Result run(ClassLoader loader, AsciiText module, int start) throws ReflectiveOperationException {
        PlusCalSource source = new PlusCalSource(module.text);
        PlainStrings strings = new PlainStrings();
        String input = strings.hide(source.forTranslator());
        String[] arguments = source.hasAddedLabels() ? new String[] {"-nocfg", "-label", "M.tla"} : new String[] {"-nocfg", "M.tla"};
        Class<?> type = loader.loadClass("pcal.Translator");
        Object translator = type.getConstructor(String.class, String[].class).newInstance(input, arguments);
        Method translate = Arrays.stream(type.getMethods()).filter(method -> method.getName().equals("translate"))
                .min(Comparator.comparingInt(Method::getParameterCount)).orElseThrow(NoSuchMethodException::new);
        Object[] callbacks = translate.getParameterCount() == 0 ? new Object[0]
                : new Object[] {loader.loadClass("pcal.ValidationCallBack$Noop").getConstructor().newInstance()};
        translate.invoke(translator, callbacks);
        if (!(Origins.get(translator, "getOutput") instanceof String output)) {
            // The list has all that the translator has printed, and ends with the error.
            List<?> printed = (List<?>) Origins.get(translator, "getErrors");
            return new Refused(printed.isEmpty() ? "the translator gives no reason" : printed.get(printed.size() - 1).toString());
        }
        String[] messages = (String[]) loader.loadClass("util.ToolIO").getMethod("getAllMessages").invoke(null);
        List<String> warnings = Arrays.stream(messages).map(String::strip).filter(each -> each.startsWith(WARNING))
                .map(each -> each.substring(WARNING.length()).strip()).toList();
        PlusCalSource fresh = new PlusCalSource(strings.restore(output.replace("\r\n", "\n")));
        AsciiText text = new AsciiText(fresh.translation().map(part -> fresh.text().substring(part.from(), part.to())).orElse(""));
        Optional<Details> details;
        try {
            Origins origins = new Origins(Origins.get(translator, "getMapping"), module, text);
            details = Optional.of(details(loader, origins, PlusCalTree.parse(loader, input, module, start)));
        } catch (ReflectiveOperationException e) {
            details = Optional.empty();
        }
        Optional<MatchResult> header = fresh.begin();
        int line = (int) fresh.text().substring(0, header.map(MatchResult::end).orElse(0)).lines().count();
        return new Translated(header.map(MatchResult::group).orElse(""), line, text, Token.in(text, new Span(0, text.text.length())),
                details, warnings);
    }

    private static Details details(ClassLoader loader, Origins origins, Object algorithm) throws ReflectiveOperationException {
        PlusCalTree tree = PlusCalTree.of(algorithm);
        Class<?> type = loader.loadClass("pcal.PCalTLAGenerator");
        type.getMethod("removeNameConflicts").invoke(type.getConstructor(loader.loadClass("pcal.AST")).newInstance(algorithm));
        return new Details(origins, tree, PlusCalTree.of(algorithm));
    }
}
