package dev.synod.spec.sany;

import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.resolved.Symbol;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.st.TreeNode;

/** Reads modules into the resolved form. Modules are text only: no class that lies beside them is loaded. */
@NullMarked
public final class ResolvedReader {
    private ResolvedReader() {
    }

    /**
     * Reads a module with all modules that it uses.
     *
     * @param module  the module's file
     * @param folders the folders and jars with other modules, besides its own folder
     * @param proofs  whether to read theorems and proofs too
     * @throws ResolutionException if it does not parse, or the overrides do not fit it
     */
    public static ResolvedSpec read(Path module, List<Path> folders, Overrides overrides, boolean proofs) {
        List<Path> all = new ArrayList<>(List.of(Objects.requireNonNull(module.toAbsolutePath().normalize().getParent())));
        folders.stream().filter(Files::isDirectory).forEach(all::add);
        try (ModuleFiles files = ModuleFiles.unpacking(all, new JarModules(folders)::read)) {
            return read(module.getFileName().toString().replaceFirst("\\.tla$", ""), files, overrides, proofs);
        }
    }

    /** Reads a module by its name. */
    public static ResolvedSpec read(String name, ModuleFiles files, Overrides overrides, boolean proofs) {
        return SanyParser.parse(name, files, parsed -> resolve(parsed, files, overrides, proofs));
    }

    /** Resolves modules that were just parsed. */
    public static ResolvedSpec resolve(SanyParser.Parsed parsed, ModuleFiles files, Overrides overrides, boolean proofs) {
        return resolver(parsed, files, proofs).apply(overrides);
    }

    /** Parses a module, and returns a function that resolves it for any overrides, also after the files are closed. */
    public static Function<Overrides, ResolvedSpec> parse(String name, ModuleFiles files) {
        return SanyParser.parse(name, files, parsed -> resolver(parsed, files, false));
    }

    private static Function<Overrides, ResolvedSpec> resolver(SanyParser.Parsed parsed, ModuleFiles files, boolean proofs) {
        ModuleNode root = parsed.root();
        if (root == null) {
            String errors = files.written(parsed.errors());
            List<Finding> found = parsed.syntax().map(List::of).orElseGet(() -> ParserErrors.semantic(errors));
            String message = parsed.syntax().map(error -> ParserErrors.text(error, files) + ". " + error.remedy()).orElse(errors);
            List<Finding> own = ofUser(found, files);
            if (own.stream().anyMatch(error -> error.place().pluscal() != null)) {
                // The parser's own text has the positions of the translation.
                message = String.join("\n", Finding.texts(own));
            }
            throw RefusedException.explained(new ResolutionException(message, true), own);
        }
        Map<String, List<String>> sources = new LinkedHashMap<>();
        files.contents().forEach((file, content) -> sources.put(file.replaceFirst("\\.tla$", ""),
                new String(content, StandardCharsets.UTF_8).lines().toList()));
        Set<String> bundled = sources.keySet().stream().filter(files::isBundled).collect(Collectors.toSet());
        WrittenPositions positions = files.positions();
        return overrides -> SanyParser.exclusively(() -> resolve(root, parsed, sources, new Modules(root, parsed.modules(),
                module -> module.isStandard() || bundled.contains(Nodes.position(module).module()), overrides, positions), positions,
                proofs));
    }

    /** Returns the errors in the user's files, and the faulty translations that may cause them. */
    private static List<Finding> ofUser(List<Finding> found, ModuleFiles files) {
        Stream<Finding> own = found.stream().flatMap(error -> files.sources().stream()
                .filter(file -> file.endsWith(error.place().file())).limit(1).map(file -> Remedies.added(error, file)));
        return Stream.concat(SanyParser.translations(files).stream(), own.map(files.positions().algorithms()::mapped)).toList();
    }

    private static ResolvedSpec resolve(ModuleNode root, SanyParser.Parsed parsed, Map<String, List<String>> sources, Modules modules,
            WrittenPositions positions, boolean proofs) {
        Resolver resolver = new Resolver(modules, proofs);
        Map<String, Symbol> names = new LinkedHashMap<>();
        SymbolNode[] visible = Stream.of(root.getConstantDecls(), root.getVariableDecls(), root.getOpDefs(),
                proofs ? root.getThmOrAssDefs() : new SymbolNode[0]).flatMap(Arrays::stream).toArray(SymbolNode[]::new);
        Modules.inOrder(visible).filter(symbol -> symbol.getKind() != ASTConstants.ModuleInstanceKind)
                .forEach(symbol -> names.put(symbol.getName().toString(), resolver.visible(symbol)));
        List<Step> statements = new ProofResolver(resolver).statements(root, proofs);
        resolver.finish();
        if (!proofs) {
            resolver.assumeForInstances();
        }
        return new ResolvedSpec(root.getName().toString(), modules.constants(), modules.variables(), Collections.unmodifiableMap(names),
                statements, Collections.unmodifiableMap(sources), words(parsed.modules(), sources.keySet()),
                Stream.concat(Stream.of(root), root.getExtendedModuleSet().stream()).map(module -> module.getName().toString())
                        .collect(Collectors.toUnmodifiableSet()),
                parsed.warnings().stream().map(each -> new ResolvedSpec.Warning(positions.of(each.position()), each.text()))
                        .toList());
    }

    /** TLC numbers every token when it parses the files, root first, and then each string literal when it checks them, root last. */
    private static List<String> words(List<ModuleNode> modules, Set<String> parsingOrder) {
        Map<String, List<String>> tokens = new HashMap<>();
        for (ModuleNode module : modules) {
            tokens(module.getTreeNode(), tokens.computeIfAbsent(module.getName().toString(), name -> new ArrayList<>()));
        }
        Set<String> words = new LinkedHashSet<>();
        for (String module : parsingOrder) {
            tokens.getOrDefault(module, List.of()).stream().filter(token -> !token.startsWith("\"")).forEach(words::add);
        }
        for (ModuleNode module : modules) {
            tokens.getOrDefault(module.getName().toString(), List.of()).stream().filter(token -> token.startsWith("\""))
                    .forEach(token -> words.add(token.substring(1, token.length() - 1)));
        }
        return List.copyOf(words);
    }

    private static void tokens(TreeNode node, List<String> found) {
        TreeNode[] heirs = node.heirs();
        if (heirs.length == 0) {
            found.add(node.getImage());
        }
        for (TreeNode heir : heirs) {
            tokens(heir, found);
        }
    }
}
