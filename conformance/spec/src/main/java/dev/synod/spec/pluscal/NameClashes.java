package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.tlc.TlaSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reports the names that an algorithm declares more than once. The translator renames all but one declaration, and the
 * uses within their own process or procedure. Any other use silently means the one that kept its name.
 */
@NullMarked
final class NameClashes {
    private static final String LABEL = "label";
    private static final String VARIABLE = "variable";
    private static final String STRING_TOKEN = String.valueOf(pcal.TLAToken.STRING);
    private static final Map<String, String> DECLARING =
            Map.of("LabeledStmt", LABEL, "VarDecl", VARIABLE, "PVarDecl", VARIABLE);
    /** Strings and the fields of records, in which a word is no name. */
    private static final Pattern NO_NAME =
            Pattern.compile(PlainStrings.STRING + "|(?<!\\.)\\.\\s*\\w+|[\\[,]\\s*\\w+\\s*(?:\\|->|:(?![>:]))");
    /** The start of a comparison of pc with a string, or with a set of them. */
    private static final String PC_IS = "\\bpc'?\\s*(?:\\[(?:[^\\[\\]]|\\[[^\\[\\]]*])*+])?'?\\s*"
            + "(?:=|#|/=|\\\\in|\\\\notin)\\s*(?:\\{[^{}]*)?";
    /** A comparison of a process's pc with a name, through which any string may reach it. */
    private static final Pattern PC_IS_NAMED = Pattern.compile("\\bpc'?\\s*\\[[^\\[\\]]*]'?\\s*"
            + "(?:=|#|/=|\\\\in\\b|\\\\notin\\b)\\s*+(?!pc\\b)[A-Za-z]");

    /** A declaration in a part, which is a process, a procedure or the algorithm itself. */
    private record Declaration(String kind, String name, String translated, PlusCalTree part, int line) {
        boolean isRenamed() {
            return !name.equals(translated);
        }
    }

    /** Text that the user wrote, with blanks for all else, and the offset from which it can name local variables. */
    private record Code(String file, String text, int namesFrom) {
    }

    private final String file;
    private final PlusCalModule module;
    private final List<PlusCalTree> parts;
    private final Map<String, List<Declaration>> declarations = new LinkedHashMap<>();
    private final List<Code> code = new ArrayList<>();

    /** Takes the texts of the modules that extend this one, by their files. */
    NameClashes(String file, PlusCalModule module, Translator.Details details, Map<String, String> extending) {
        this.file = file;
        this.module = module;
        parts = Outline.parts(details.tree());
        List<PlusCalTree> renamed = Outline.parts(details.renamed());
        for (int index = 0; index < parts.size(); index++) {
            declare(parts.get(index), renamed.get(index));
        }
        String algorithm = module.source.algorithm();
        code.add(new Code(file, "\n".repeat(module.firstLine() - 1) + algorithm, Integer.MAX_VALUE));
        Span stored = module.translation.orElse(new Span(module.start, module.start));
        StringBuilder own = new StringBuilder(TlaSource.ofModule(module.ascii.text));
        own.replace(stored.from(), stored.to(), blank(own.substring(stored.from(), stored.to())));
        code.add(new Code(file, own.toString(), stored.to()));
        extending.forEach((other, text) -> code.add(new Code(other, TlaSource.ofModule(new AsciiText(text).text), 0)));
    }

    private void declare(PlusCalTree part, PlusCalTree renamed) {
        if (!part.equals(parts.get(0))) {
            add(new Declaration(kind(part), part.text("name"), renamed.text("name"), parts.get(0), line(part)));
        }
        List<PlusCalTree> before = content(part).toList();
        List<PlusCalTree> after = content(renamed).toList();
        for (int index = 0; index < Math.min(before.size(), after.size()); index++) {
            PlusCalTree node = before.get(index);
            String kind = DECLARING.get(node.kind());
            if (kind != null) {
                String field = kind.equals(LABEL) ? "label" : "var";
                add(new Declaration(kind, node.text(field), after.get(index).text(field), part, line(node)));
            }
        }
    }

    private void add(Declaration declaration) {
        declarations.computeIfAbsent(declaration.name, name -> new ArrayList<>()).add(declaration);
    }

    /** Returns an error for each renamed name that is used ambiguously, and a warning for each other. */
    List<Finding> findings() {
        return declarations.values().stream().filter(all -> all.stream().anyMatch(Declaration::isRenamed))
                .map(this::finding).toList();
    }

    private Finding finding(List<Declaration> clash) {
        String name = clash.get(0).name;
        String renaming = clash.stream().map(this::described).collect(Collectors.joining(", and "));
        return inOtherPart(clash).or(() -> inText(clash))
                .map(use -> Finding.of(FindingKind.AMBIGUOUS_NAME, use,
                        name + " is ambiguous here: in the PlusCal translation, " + renaming,
                        "Give each its own name"))
                .orElseGet(() -> Finding.of(FindingKind.TRANSLATOR_WARNING, new Place(file, clash.get(0).line, 0),
                        name + " is declared more than once: in the PlusCal translation, " + renaming, ""));
    }

    private String described(Declaration one) {
        String owner = one.part.equals(parts.get(0)) ? "" : " of " + kind(one.part) + " " + one.part.text("name");
        return "the " + one.kind + owner + " (line " + one.line + ") is " + one.translated;
    }

    /** Finds a process or procedure that uses a variable which only others declare. */
    private Optional<Place> inOtherPart(List<Declaration> clash) {
        List<Declaration> variables = ofKind(clash, VARIABLE);
        Pattern name = word(clash.get(0).name);
        return parts.stream().filter(part -> variables.size() > 1)
                .filter(part -> variables.stream().noneMatch(variable -> variable.part.equals(part)))
                .filter(part -> name.matcher(names(expressions(part))).find() && !knows(expressions(part), clash))
                .findFirst().map(part -> new Place(file, line(part), 0));
    }

    /** Finds a use of a label as a value of pc, or of a variable or an action outside the algorithm. */
    private Optional<Place> inText(List<Declaration> clash) {
        if (code.stream().anyMatch(each -> knows(each.text, clash))) {
            return Optional.empty();
        }
        String name = clash.get(0).name;
        List<Declaration> labels = ofKind(clash, LABEL);
        Optional<Place> use = Optional.empty();
        if (labels.stream().anyMatch(Declaration::isRenamed)) {
            // The string may reach pc through a definition. It is harmless if the algorithm has it as data, as in a
            // message's type, or if nothing reads pc.
            String string = '"' + name + '"';
            boolean isData = parts.stream().anyMatch(part -> expressions(part).contains(string));
            boolean readsPc = code.stream().anyMatch(each -> word("pc").matcher(names(each.text)).find());
            String compared = PC_IS + string + "|" + string + "\\s*[=#]\\s*pc\\b";
            use = first(Pattern.compile(readsPc && !isData ? string : compared), code.stream());
            if (use.isEmpty() && code.stream().skip(1).anyMatch(each -> PC_IS_NAMED.matcher(each.text).find())) {
                // As an index, the string is a process.
                use = first(Pattern.compile("(?<!\\[)" + string), code.stream().skip(1));
            }
        }
        // Among declarations of different kinds, a variable or a process keeps the name, and is what a formula means.
        boolean sameKind = ofKind(clash, VARIABLE).size() > 1 || labels.size() == clash.size();
        return use.or(() -> first(word(name), code.stream().filter(each -> sameKind).map(NameClashes::visibleNames)));
    }

    /** Whoever writes one of the new names has seen the translation, and knows what the old one means. */
    private static boolean knows(String text, List<Declaration> clash) {
        return clash.stream().filter(Declaration::isRenamed).anyMatch(one -> word(one.translated).matcher(text).find());
    }

    private static Optional<Place> first(Pattern pattern, Stream<Code> texts) {
        return texts.flatMap(each -> pattern.matcher(each.text).results()
                .map(found -> new Place(each.file, (int) each.text.substring(0, found.end()).lines().count(), 0)))
                .findFirst();
    }

    private static Code visibleNames(Code code) {
        int from = Math.min(code.namesFrom, code.text.length());
        return new Code(code.file, blank(code.text.substring(0, from)) + names(code.text.substring(from)), 0);
    }

    private static String names(String text) {
        return NO_NAME.matcher(text).replaceAll(found -> blank(found.group()));
    }

    private static String blank(String text) {
        return text.replaceAll("[^\\n]", " ");
    }

    /** Returns the tokens of a part's expressions and the variables that it assigns, with its macros expanded. */
    private static String expressions(PlusCalTree part) {
        return content(part).map(node -> switch (node.kind()) {
            case "TLAToken" -> node.text("type").equals(STRING_TOKEN) ? '"' + node.text("string") + '"'
                    : node.text("string");
            case "Lhs" -> "; " + node.text("var");
            default -> ";";
        }).collect(Collectors.joining(" "));
    }

    private static Stream<PlusCalTree> content(PlusCalTree part) {
        return Stream.of("id", "params", "decls", "body").flatMap(part::nodes).flatMap(PlusCalTree::all);
    }

    private static List<Declaration> ofKind(List<Declaration> clash, String kind) {
        return clash.stream().filter(one -> one.kind.equals(kind)).toList();
    }

    private static String kind(PlusCalTree part) {
        return part.kind().equals("Process") ? "process" : "procedure";
    }

    private int line(PlusCalTree node) {
        return module.ascii.line(Math.max(module.start, node.start(module.ascii)));
    }

    private static Pattern word(String name) {
        return Pattern.compile("(?<![\\w\\\\])" + Pattern.quote(name) + "\\b");
    }
}
