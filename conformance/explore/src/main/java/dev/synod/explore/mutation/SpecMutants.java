package dev.synod.explore.mutation;

import dev.synod.files.OutputFile;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Formula.Apply;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.Operator;
import dev.synod.spec.Origin;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import dev.synod.spec.sany.SpecificationReader;
import dev.synod.tlc.Folders;
import dev.synod.tlc.SharedModules;
import dev.synod.tlc.UnusableInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes mutants of a specification: all that one small edit gives in what {@code Init} and {@code Next} use. Those of its
 * fairness and of what it promises are made by {@link LivenessMutants}.
 *
 * <p>The parser's tree says what stands where; an edit replaces the text there. The edits:
 * <ul>
 *   <li>a guard is dropped (a conjunct without primes), an action is never taken (a disjunct of the relation)
 *   <li>a comparison is weakened, strengthened or negated
 *   <li>a variable keeps its value instead of the new one, or is forgotten in an UNCHANGED
 *   <li>a union or difference loses one side, an implication its premise
 *   <li>a quantifier is swapped for the other one, a condition negated, a number moved by one, a sum and a difference
 *       exchanged
 * </ul>
 * What no longer parses is left out. Properties, assumptions and extended modules are left as they are. A module that is
 * instantiated in the place of definitions, such as what elections on a ring have in common, is mutated where {@code Init} and
 * {@code Next} use it.
 */
public final class SpecMutants {
    private static final Set<String> ORDER = Set.of("<", ">", "\\leq", "\\geq");
    private static final Set<Operator> SETS = Set.of(Builtin.CUP, Builtin.CAP, Builtin.DIFFERENCE);
    /** A symbol between its two arguments, which can stand in parentheses. */
    private static final Pattern SYMBOL = Pattern.compile("[\\s)]*(\\S+?)[\\s(]*");

    private final Path module;
    /** Where other modules are looked for: first beside this one. */
    private final List<Path> library;
    private final Specification specification;
    private final Map<String, Optional<ModuleText>> texts = new HashMap<>();
    private final Set<Used> definitions = new LinkedHashSet<>();
    private final Set<String> ordered = new HashSet<>();
    private final Map<String, Edit> edits = new LinkedHashMap<>();
    private final List<Origin> enclosing = new ArrayList<>();
    private Used current;
    /** The text in which the current definition stands. */
    private ModuleText source;
    private boolean initial;

    /**
     * A definition that {@code Init} or {@code Next} uses.
     *
     * @param name what this module calls it
     * @param text where it stands
     * @param unit what it says
     */
    private record Used(String name, ModuleText text, Unit.Definition unit) {
        Stream<Formula> formulas() {
            return unit.parts().stream().flatMap(Formula::all);
        }
    }

    private record Edit(String definition, String what, ModuleText module, int from, String text) {}

    private SpecMutants(Path module, List<Path> library) {
        this.module = module.toAbsolutePath().normalize();
        this.library = Stream.concat(Stream.of(this.module.getParent()), library.stream()).toList();
        specification = SpecificationReader.read(this.module, library);
        texts.put(specification.root(), Optional.of(ModuleText.read(this.module)));
    }

    /**
     * Returns all mutants of a module, in the order of the text.
     *
     * @param module  the module, which defines {@code Init} and {@code Next}
     * @param library folders with modules that it extends, besides its own
     * @param earlier which of them parsed before, which are not parsed again
     * @throws UnusableInputException if the module cannot be read or does not parse, or has no such definitions
     */
    public static List<SpecMutant> of(Path module, List<Path> library, EarlierFindings earlier) {
        List<Path> shared = SharedModules.library(module, library);
        SpecMutants mutants = new SpecMutants(module, shared);
        mutants.collect();
        return mutants.parsing(earlier);
    }

    private void collect() {
        for (String needed : List.of("Init", "Next")) {
            if (specification.find(specification.root(), needed).isEmpty()) {
                throw new UnusableInputException(module.toString(), "no definition of " + needed, "Init and Next",
                        "name the module of the algorithm");
            }
        }
        reach("Init");
        Set<Used> ofInit = Set.copyOf(definitions);
        reach("Next");
        for (Used definition : definitions) {
            source = definition.text();
            definition.formulas().forEach(this::noteOrdered);
        }
        for (Used definition : definitions) {
            current = definition;
            source = definition.text();
            initial = definition.name().equals("Init") || ofInit.contains(definition) && !definition.name().equals("Next")
                    && definition.unit().origin().level() != Origin.Level.CONSTANT;
            definition.unit().parts().forEach(this::visit);
        }
    }

    /** Notes a definition that this module has of its own or by an instance, and all that its own ones use. */
    private void reach(String name) {
        specification.find(specification.root(), name).ifPresent(meaning -> {
            boolean own = meaning.module().equals(specification.root());
            boolean instantiated = !meaning.instances().isEmpty()
                    && meaning.instances().get(0).module().equals(specification.root());
            if (meaning.unit() instanceof Unit.Definition unit && (own || instantiated)) {
                text(meaning.module()).map(text -> new Used(name, text, unit)).filter(definitions::add).filter(u -> own)
                        .ifPresent(used -> used.formulas().forEach(this::reachFrom));
            }
        });
    }

    private void reachFrom(Formula formula) {
        if (formula instanceof Apply application) {
            reach(application.operator().symbol());
        } else if (formula instanceof Formula.OperatorArgument argument) {
            reach(argument.operator().symbol());
        }
    }

    /** Returns the text of a module; empty for a standard one. */
    private Optional<ModuleText> text(String name) {
        return texts.computeIfAbsent(name, n -> library.stream().map(place -> place.resolve(n + ".tla"))
                .filter(Files::isRegularFile).findFirst().map(ModuleText::read));
    }

    /**
     * Notes the expressions that are compared by their order. They are numbers, so an equation on them can be weakened to an
     * inequality.
     */
    private void noteOrdered(Formula formula) {
        if (formula instanceof Apply application && ORDER.contains(application.operator().symbol())) {
            application.arguments().forEach(argument -> ordered.add(line(argument)));
        }
    }

    private void visit(Formula formula) {
        if (formula instanceof Formula.Numeral number && number.value().bitLength() < Integer.SIZE) {
            for (int change : number.value().signum() > 0 ? new int[] {1, -1} : new int[] {1}) {
                String other = number.value().add(BigInteger.valueOf(change)).toString();
                edit(formula, other, line(formula) + " to " + other + whole(formula));
            }
        } else if (formula instanceof Apply application) {
            apply(application);
        } else if (formula instanceof Formula.Bind bind) {
            exchangeQuantifier(bind);
        }
        enclosing.add(formula.origin());
        if (formula instanceof Formula.RecordValue made) {
            made.fields().forEach(field -> visit(field.origin(), Stream.of(field.value())));
        } else if (formula instanceof Formula.RecordSet set) {
            set.fields().forEach(field -> visit(field.origin(), Stream.of(field.value())));
        } else if (formula instanceof Formula.Case choice) {
            choice.arms().forEach(arm -> visit(arm.origin(), Stream.concat(arm.condition().stream(), Stream.of(arm.value()))));
        } else if (formula instanceof Formula.Except except) {
            visit(except.function());
            except.updates().forEach(update -> visit(update.origin(),
                    Stream.concat(update.path().stream(), Stream.of(update.value()))));
        } else {
            formula.parts().forEach(this::visit);
        }
        enclosing.remove(enclosing.size() - 1);
    }

    private void visit(Origin around, Stream<Formula> formulas) {
        enclosing.add(around);
        formulas.forEach(this::visit);
        enclosing.remove(enclosing.size() - 1);
    }

    /** Says where a number stands, since many are alike. */
    private String whole(Formula number) {
        for (int i = enclosing.size() - 1; i >= 0; i--) {
            String outer = source.line(enclosing.get(i));
            if (outer.length() > line(number).length() + 1) {
                return " in " + outer;
            }
        }
        return "";
    }

    private void exchangeQuantifier(Formula.Bind bind) {
        boolean forall = bind.binder() == Binder.FOR_ALL;
        int from = source.from(bind.origin());
        if ((forall || bind.binder() == Binder.EXISTS) && bind.bindings().get(0).set().isPresent() && isOfOneState(bind)
                && source.source().startsWith(forall ? "\\A" : "\\E", from)) {
            edit(from, from + 2, forall ? "\\E" : "\\A", (forall ? "\\A to \\E" : "\\E to \\A") + " in " + line(bind));
        }
    }

    private void apply(Apply application) {
        List<Formula> args = application.arguments();
        if (application.operator() instanceof Builtin builtin) {
            switch (builtin) {
                case AND -> args.stream().filter(conjunct -> !initial && isOfOneState(conjunct))
                        .forEach(conjunct -> edit(conjunct, "TRUE", "drop " + line(conjunct)));
                case OR -> args.stream().filter(disjunct -> !isOfOneState(disjunct))
                        .forEach(disjunct -> edit(disjunct, "FALSE", "never " + line(disjunct)));
                case EQUAL -> {
                    if (args.get(0) instanceof Apply primed && primed.operator() == Builtin.PRIME
                            && primed.arguments().get(0) instanceof Apply variable
                            && variable.operator() instanceof Operator.Declared) {
                        edit(args.get(1), line(variable), "keep " + line(variable));
                    }
                }
                case UNCHANGED -> forget(args.get(0));
                case IMPLIES -> edit(args.get(0), "TRUE", "without the premise of " + line(application));
                case IF -> {
                    if (isOfOneState(args.get(0))) {
                        edit(args.get(0), "~(" + text(args.get(0)) + ")", "negate the condition " + line(args.get(0)));
                    }
                }
                default -> { }
            }
        }
        if (args.size() == 2) {
            infix(application, args.get(0), args.get(1));
        }
    }

    private void infix(Apply application, Formula left, Formula right) {
        boolean sets = SETS.contains(application.operator());
        if (!isOfOneState(application) && !sets || initial && application.operator() == Builtin.EQUAL
                || source.to(left.origin()) > source.from(right.origin())) {
            return;
        }
        Matcher between = SYMBOL.matcher(source.withoutComments()).region(source.to(left.origin()), source.from(right.origin()));
        if (!between.matches()) {
            return;
        }
        String symbol = between.group(1);
        boolean numbers = ordered.contains(line(left)) || ordered.contains(line(right));
        List<String> others = switch (symbol) {
            case "<" -> List.of("=<", ">=");
            case "=<", "<=", "\\leq" -> List.of("<", ">");
            case ">" -> List.of(">=", "=<");
            case ">=", "\\geq" -> List.of(">", "<");
            case "=" -> numbers ? List.of("#", ">=", "=<") : List.of("#");
            case "#", "/=" -> List.of("=");
            case "\\in" -> List.of("\\notin");
            case "\\notin" -> List.of("\\in");
            case "+" -> List.of("-");
            case "-" -> List.of("+");
            default -> List.of();
        };
        for (String other : others) {
            edit(between.start(1), between.end(1), other, symbol + " to " + other + " in " + line(application));
        }
        if (sets) {
            edit(application, text(left), "only the left of " + line(application));
            if (application.operator() != Builtin.DIFFERENCE) {
                edit(application, text(right), "only the right of " + line(application));
            }
        }
    }

    /** Takes each variable out of what an UNCHANGED names. */
    private void forget(Formula unchanged) {
        if (unchanged instanceof Apply tuple && tuple.operator() == Builtin.TUPLE) {
            for (Formula element : tuple.arguments()) {
                String rest = tuple.arguments().stream().filter(e -> e != element).map(this::text)
                        .collect(Collectors.joining(", ", "<<", ">>"));
                edit(unchanged, rest, "forget " + line(element));
            }
        } else if (unchanged instanceof Apply) {
            edit(unchanged, "<<>>", "forget " + line(unchanged));
        }
    }

    private static boolean isOfOneState(Formula formula) {
        return formula.origin().level().compareTo(Origin.Level.STATE) <= 0;
    }

    private void edit(Formula formula, String replacement, String what) {
        edit(source.from(formula.origin()), source.to(formula.origin()), replacement, what);
    }

    private void edit(int from, int to, String replacement, String what) {
        String text = source.with(from, to, replacement);
        if (!text.equals(source.source())) {
            edits.putIfAbsent(text, new Edit(current.name(), what, source, from, text));
        }
    }

    private String text(Formula formula) {
        return source.text(formula.origin());
    }

    private String line(Formula formula) {
        return source.line(formula.origin());
    }

    private List<SpecMutant> parsing(EarlierFindings earlier) {
        List<SpecMutant> mutants = new ArrayList<>();
        Map<String, Integer> seen = new HashMap<>();
        List<Edit> inOrder = new ArrayList<>(edits.values());
        inOrder.sort(Comparator.comparing((Edit edit) -> !edit.module().file().equals(module))
                .thenComparing(edit -> edit.module().file()).thenComparingInt(Edit::from));
        Path folder = null;
        try {
            folder = Files.createTempDirectory("synod-mutants");
            Path own = folder.resolve(module.getFileName());
            for (Edit edit : inOrder) {
                String key = edit.definition() + ": " + edit.what();
                int count = seen.merge(key, 1, Integer::sum);
                // What lies beside a module goes before the library.
                OutputFile.copy(module, own);
                Path copy = folder.resolve(edit.module().file().getFileName());
                OutputFile.writeString(copy, edit.text());
                if (parses(own, earlier)) {
                    mutants.add(new SpecMutant(count == 1 ? key : key + " (" + count + ")", edit.module().file(),
                            edit.module().line(edit.from()), edit.module().column(edit.from()), edit.text()));
                }
                Files.delete(copy);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Folders.delete(folder);
        }
        return mutants;
    }

    private boolean parses(Path changed, EarlierFindings earlier) {
        String question = "parses " + EarlierFindings.digest(changed, library);
        if (earlier.of(question).isEmpty()) {
            earlier.keep(question, SpecificationReader.parses(changed, library) ? Detector.Finding.NOTHING
                    : Detector.Finding.noticed("does not parse"));
        }
        return earlier.of(question).orElseThrow().equals(Detector.Finding.NOTHING);
    }

    /** @deprecated pass the earlier findings */
    @Deprecated
    public static List<SpecMutant> of(Path module, List<Path> library) {
        return of(module, library, EarlierFindings.none());
    }
}
