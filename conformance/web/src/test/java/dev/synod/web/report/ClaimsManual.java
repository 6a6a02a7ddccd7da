package dev.synod.web.report;

import dev.synod.audit.claims.Claims;
import dev.synod.audit.claims.Claims.Claim;
import dev.synod.check.engine.ModelScope;
import dev.synod.files.Json;
import dev.synod.runtime.Algorithms;
import dev.synod.spec.manifest.Model;
import dev.synod.web.report.Evidence.Source;
import dev.synod.web.report.Evidence.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/** Writes the generated part of algorithms.md. */
final class ClaimsManual {
    private static final ObjectMapper JSON = Json.MAPPER;
    /** A longer theorem is left to its module. */
    private static final int LONGEST_FORMULA = 130;

    private final Path root;
    private final Path specs;
    private final Function<Model, Optional<ModelScope>> search;

    private record Entry(Path folder, String name, String family, String summary, int order) {
    }

    ClaimsManual(Path root, Function<Model, Optional<ModelScope>> search) {
        this.search = search;
        this.root = root.toAbsolutePath().normalize();
        specs = this.root.resolve("specs");
    }

    /** Returns an index and a section for each file of claims. Fails on a claim without its evidence. */
    String text() throws IOException {
        Map<String, List<String>> families = new LinkedHashMap<>();
        Map<String, String> sections = new LinkedHashMap<>();
        for (Entry entry : entries()) {
            families.computeIfAbsent(entry.family, family -> new ArrayList<>()).add("[%1$s](#%1$s)".formatted(entry.name));
            sections.merge(entry.family, section(entry), String::concat);
        }
        StringBuilder index = new StringBuilder("\n| Family | Claims of |\n|---|---|\n");
        families.forEach((family, links) -> index.append(row(family, String.join(", ", links))));
        return index + String.join("", sections.values()) + "\n";
    }

    private List<Entry> entries() throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (Path file : files(specs, Claims.FILE_NAME)) {
            Path folder = file.getParent();
            Path aboutFile = folder.resolve("about.json");
            JsonNode about = Files.exists(aboutFile) ? JSON.readTree(aboutFile.toFile()) : JSON.missingNode();
            entries.add(new Entry(folder, folder.getFileName().toString(), specs.relativize(folder).getName(0).toString(),
                    about.path("summary").asString(), about.path("order").asInt(Integer.MAX_VALUE)));
        }
        entries.sort(Comparator.comparingInt(Entry::order).thenComparing(Entry::family).thenComparing(Entry::name));
        return entries;
    }

    private String section(Entry entry) throws IOException {
        Claims claims = Claims.read(entry.folder);
        StringBuilder text = new StringBuilder("\n### " + entry.name + "\n\n");
        if (!entry.summary.isEmpty()) {
            text.append(Character.toUpperCase(entry.summary.charAt(0))).append(entry.summary.substring(1)).append(". ");
        }
        text.append("System model: ").append(claims.system()).append(". ").append(link("Specification", entry.folder));
        Optional<Path> code = providerSource(entry.name);
        code.ifPresent(file -> text.append(", ").append(link("code", file.getParent())));
        code.map(file -> Path.of(file.getParent().toString().replaceFirst("src.main(?=.java.dev)", "src/test"))).filter(Files::isDirectory)
                .ifPresent(tests -> text.append(", ").append(link("tests", tests)));
        Path traces = root.resolve("traces").resolve(specs.relativize(entry.folder));
        if (Files.isDirectory(traces)) {
            text.append(", ").append(link("traces", traces));
        }
        text.append(".\n\n| Kind | Claim | Status | Evidence and command |\n|---|---|---|---|\n");

        EvidenceFinder finder = new EvidenceFinder(claims, entry.folder, traces, search);
        List<Path> uncited = new ArrayList<>(files(entry.folder, "_proof.tla"));
        for (Claim claim : claims.claims()) {
            Evidence evidence = finder.of(claim);
            if (evidence.status() == Status.UNSUPPORTED) {
                throw new AssertionError(entry.folder.resolve(Claims.FILE_NAME) + ": \"" + claim.claim() + "\": " + evidence.detail());
            }
            evidence.sources().forEach(source -> uncited.remove(source.file()));
            text.append(claimRow(claim, evidence, code));
        }
        if (!uncited.isEmpty()) {
            text.append(uncited.stream().map(file -> link(file.getFileName().toString().replace(".tla", ""), file))
                    .collect(Collectors.joining(", ", "\nLemmas and further proofs: ", ".\n")));
        }
        return text.toString();
    }

    private String claimRow(Claim claim, Evidence evidence, Optional<Path> code) {
        String status = "**" + evidence.status().label() + "**";
        List<String> lines = new ArrayList<>();
        switch (evidence.status()) {
            case ABSENT -> lines.add(evidence.detail());
            case MEASURED -> lines.add(link("Bounds", code.orElseThrow()) + ": " + evidence.detail());
            default -> status = (status + " " + evidence.detail()).strip();
        }
        for (int i = 0; i < evidence.sources().size(); i++) {
            Source source = evidence.sources().get(i);
            String formula = source.formula();
            if (evidence.status() == Status.PROVED && formula.length() > LONGEST_FORMULA) {
                formula = claim.theorems().get(i).split(": ", 2)[1];
            }
            lines.add(link(source.name(), source.file()) + (formula.isEmpty() ? "" : ": `" + formula + "`"));
        }
        if (!evidence.command().isEmpty()) {
            lines.add("`" + evidence.command() + "`");
        }
        return row(claim.kind(), claim.claim(), status, String.join("<br>", lines));
    }

    private Optional<Path> providerSource(String name) {
        return Algorithms.all().stream().filter(provider -> provider.name().equals(name)).findFirst()
                .map(provider -> provider.getClass().getNestHost().getName().replace('.', '/') + ".java")
                .map(root.resolve("impl/algorithms/src/main/java")::resolve);
    }

    private List<Path> files(Path folder, String ending) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> children = Files.list(folder)) {
            for (Path child : children.sorted(Comparator.comparing(Path::toString)).toList()) {
                if (child.toString().endsWith(ending)) {
                    found.add(child);
                } else if (Files.isDirectory(child) && !child.endsWith("target")) {
                    found.addAll(files(child, ending));
                }
            }
        }
        return found;
    }

    private String link(String text, Path file) {
        return "[" + text + "](../../" + root.relativize(file.toAbsolutePath().normalize()).toString().replace('\\', '/') + ")";
    }

    private static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
