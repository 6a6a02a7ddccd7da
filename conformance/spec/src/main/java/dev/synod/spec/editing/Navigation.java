package dev.synod.spec.editing;

import dev.synod.spec.index.Declaration;
import dev.synod.spec.index.Declaration.Kind;
import dev.synod.spec.index.Declaration.Span;
import dev.synod.spec.index.ModuleIndex;
import dev.synod.spec.index.Tokens;
import dev.synod.spec.pluscal.PlusCalSource;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Resolves the names of one file across EXTENDS and INSTANCE, for one request. */
@NullMarked
public final class Navigation {
    private final Sources sources;
    private final Path file;
    private final ModuleIndex index;
    private final Tokens tokens;
    private final List<Path> folders;
    private final Map<Path, List<Declaration>> exports = new HashMap<>();
    private final List<Declaration> globals;

    /** Takes a file, and the module whose names it uses: the file itself, unless it is a configuration. */
    public Navigation(Sources sources, Path file, Path module) {
        this.sources = sources;
        this.file = file;
        index = sources.index(file);
        tokens = index.tokens();
        folders = sources.folders(module);
        globals = names(module, true);
    }

    private Navigation(Navigation module, ModuleIndex algorithm) {
        sources = module.sources;
        file = module.file;
        index = algorithm;
        tokens = algorithm.tokens();
        folders = module.folders;
        globals = module.globals;
    }

    private Optional<Navigation> algorithm() {
        PlusCalSource source = new PlusCalSource(index.text());
        // The blanks keep the offsets of the module.
        return source.start().map(start -> ModuleIndex.ofAlgorithm(index.file(), " ".repeat(start) + source.algorithm()))
                .map(algorithm -> new Navigation(this, algorithm));
    }

    /** Returns the navigation of the PlusCal algorithm if an offset is in it, and otherwise this one. */
    private Navigation around(int offset) {
        return algorithm().filter(inner -> inner.index.span(0, inner.tokens.size()).touches(offset)).orElse(this);
    }

    private List<Declaration> names(Path module, boolean withLocal) {
        ModuleIndex read = sources.index(module);
        Stream<Declaration> own = read.declarations().stream()
                .filter(name -> name.scope() == null && name.kind() != Kind.MODULE && (withLocal || name.exported()));
        Stream<Declaration> imported = read.imports().stream().filter(used -> !used.named() && (withLocal || used.exported()))
                .flatMap(used -> exported(used.module()).stream().filter(name -> !used.instance() || !isParameter(name)));
        return Stream.concat(own, imported).distinct().toList();
    }

    private List<Declaration> exported(String module) {
        Path found = module(module).map(Declaration::file).orElse(null);
        // The empty entry ends a cycle of imports.
        if (found != null && exports.putIfAbsent(found, List.of()) == null) {
            exports.put(found, names(found, false));
        }
        return exports.getOrDefault(found, List.of());
    }

    private Optional<Declaration> module(String name) {
        return sources.find(name, folders).map(sources::index).orElse(index).declarations().stream()
                .filter(each -> each.kind() == Kind.MODULE && each.name().equals(name)).findFirst();
    }

    private static boolean isParameter(Declaration name) {
        return name.kind() == Kind.CONSTANT || name.kind() == Kind.VARIABLE;
    }

    /** Returns the declaration of the name at an offset. */
    public Optional<Declaration> definition(int offset) {
        Navigation part = around(offset);
        int token = part.tokens.at(offset);
        return token >= 0 && offset <= part.tokens.end(token) ? part.resolve(token) : Optional.empty();
    }

    private Optional<Declaration> resolve(int token) {
        String name = tokens.text(token);
        if (token < 0 || tokens.is(token - 1, "[", ",") && tokens.is(token + 1, "|->", ":") && declaredAt(token).isEmpty()) {
            return Optional.empty();
        } else if (index.imports().stream().anyMatch(used -> used.token() == token)) {
            return module(name);
        }
        Stream<Declaration> candidates = !tokens.is(token + 1, "<-") || index.imports().isEmpty() ? visible(token - 1, tokens.start(token))
                : index.imports().stream().filter(used -> used.token() < token).reduce((earlier, later) -> later).stream()
                        .flatMap(used -> exported(used.module()).stream());
        return declaredAt(token).or(() -> candidates.filter(each -> each.name().equals(name)).findFirst());
    }

    private Optional<Declaration> declaredAt(int token) {
        return index.declarations().stream().filter(each -> each.at().start() == tokens.start(token)).findFirst();
    }

    /** Returns what a name after a token can be, the innermost first. */
    private Stream<Declaration> visible(int previous, int offset) {
        if (tokens.is(previous, ".") && !tokens.isLabel(previous - 1)) {
            return Stream.empty();
        } else if (tokens.is(previous, "!")) {
            return resolve(tokens.is(previous - 1, ")") ? tokens.partner(previous - 1) - 1 : previous - 1).stream()
                    .flatMap(instance -> exported(instance.instantiated()).stream()).filter(name -> !isParameter(name));
        }
        Stream<Declaration> local = index.declarations().stream().filter(each -> each.scope() != null && each.scope().touches(offset))
                .sorted(Comparator.comparingInt(each -> -Objects.requireNonNull(each.scope()).start()));
        return Stream.concat(local, globals.stream());
    }

    /** Returns the declarations whose names can be written at an offset. */
    public List<Declaration> completions(int offset) {
        Map<String, Declaration> byName = new LinkedHashMap<>();
        Navigation part = around(offset);
        part.visible(part.before(offset), offset).forEach(each -> byName.putIfAbsent(each.name(), each));
        return List.copyOf(byName.values());
    }

    /** Returns the keywords, unless a field or a member of an instance is expected at an offset. */
    public List<String> keywords(int offset) {
        Navigation part = around(offset);
        return file.toString().endsWith(".cfg") || part.tokens.is(part.before(offset), "!", ".") ? List.of()
                : Tokens.KEYWORDS.stream().sorted().toList();
    }

    /** Returns the token before the word that is being typed. */
    private int before(int offset) {
        int token = (int) IntStream.range(0, tokens.size()).takeWhile(i -> tokens.start(i) < offset).count() - 1;
        return tokens.isName(token) && offset <= tokens.end(token) ? token - 1 : token;
    }

    /** Returns all occurrences of a name in the open modules, and in the folders of this module and of the declaration. */
    public Map<Path, List<Span>> references(Declaration target) {
        Stream<Path> modules = target.scope() != null ? Stream.of(file)
                : Stream.of(file, target.file()).distinct().flatMap(each -> sources.around(each).stream()).distinct();
        Map<Path, List<Span>> found = new LinkedHashMap<>();
        modules.forEach(module -> found.put(module, new Navigation(sources, module, module).occurrences(target)));
        return found;
    }

    private List<Span> occurrences(Declaration target) {
        return Stream.concat(algorithm().stream(), Stream.of(this)).flatMap(part -> part.uses(target))
                .sorted(Comparator.comparingInt(Span::start)).toList();
    }

    private Stream<Span> uses(Declaration target) {
        return IntStream.range(0, tokens.size()).filter(i -> tokens.is(i, target.name()) && resolve(i).equals(Optional.of(target)))
                .mapToObj(i -> index.span(i, i));
    }
}
