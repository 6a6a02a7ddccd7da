package dev.synod.replay;

import dev.synod.engine.model.Plan;
import dev.synod.engine.vacuity.WrittenSlips;
import dev.synod.replay.analysis.CoveragePoints;
import dev.synod.replay.analysis.Footprints;
import dev.synod.replay.analysis.Independence;
import dev.synod.replay.analysis.Property;
import dev.synod.replay.analysis.Separability;
import dev.synod.replay.result.StepCounts;
import dev.synod.replay.search.Assignment;
import dev.synod.replay.search.SecondJudge;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecSource;
import dev.synod.replay.specification.LoadRequests;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.specification.MappedNames;
import dev.synod.replay.specification.SpecLoader;
import dev.synod.replay.specification.VariantShapes;
import dev.synod.replay.stepping.Stepper;
import dev.synod.spec.analysis.ModuleComments;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Level;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.MappedName;
import dev.synod.trace.reader.syntax.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** A loaded specification with the constants of a trace. Not safe for use by several threads at once. */
final class SpecEngine {
    private final LoadedSpecification specification;
    private final PropertyChoice choice;
    private final ReplayLimits limits;
    private final List<Property> properties;
    private final List<Finding> notes;
    /** The places of the next-state relation to be counted, or null. */
    private final CoveragePoints places;
    private final Map<List<Object>, Optional<Footprints>> footprints = new HashMap<>();
    /** The number of evaluations before the trace that was opened last. */
    private long questionsBefore;
    /** What was concluded for the logs that were merged last; null if nothing was. */
    private Independence independence;
    /** Who else judges each step; null for nobody. */
    private StepJudge second;
    private VariantShapes variants;
    /** The names that were checked last. All runs of a log have the same. */
    private List<MappedName> checkedNames = List.of();

    /**
     * Loads a specification.
     *
     * @param choice    the properties to be judged
     * @param coverage  whether to count which places of the next-state relation are taken
     * @throws SpecException if it does not parse or does not fit the constants, or if a bound or property names what the
     *                       module does not define
     */
    SpecEngine(SpecSource source, ReplayLimits limits,  PropertyChoice choice, boolean coverage) {
        this(new LoadedSpecification(source, choice.module()), limits, choice, coverage);
    }

    SpecEngine(LoadedSpecification specification, ReplayLimits limits, PropertyChoice choice, boolean coverage) {
        this.specification = specification;
        this.limits = limits;
        this.choice = choice;
        this.properties = properties(choice);
        this.notes = Stream.of(LoadRequests.notHonoured(specification.configuration()), specification.notes(), unjudged(), slips())
                .flatMap(List::stream).toList();
        this.places = coverage ? new CoveragePoints(specification) : null;
    }

    LoadedSpecification specification() {
        return specification;
    }

    /** Returns the comment of each property that is judged. */
    Map<String, String> comments() {
        Map<String, String> comments = new HashMap<>();
        for (Property judged : properties) {
            Definition definition = property(choice, judged.name(), "property");
            comments.put(judged.name(), ModuleComments.of(specification.engine().spec(), definition.position()));
        }
        return comments;
    }

    private List<Property> properties(PropertyChoice choice) {
        List<Property> found = new ArrayList<>();
        for (String name : choice.invariants()) {
            Definition operator = property(choice, name, "invariant");
            if (!operator.level().atMost(Level.STATE)) {
                throw new SpecException("the invariant " + name + " is not a state predicate. Name it as a property "
                        + "(--property " + name + ")");
            }
            found.add(Property.invariant(specification, name, operator));
        }
        for (String name : choice.properties()) {
            found.add(Property.temporal(specification, name, property(choice, name, "property")));
        }
        return found;
    }

    private Definition property(PropertyChoice choice, String name, String kind) {
        Definition operator = choice.module() == null ? null : specification.definition(SpecLoader.MODEL + name);
        if (operator == null) {
            operator = specification.definition(name);
        }
        if (operator == null ) {
            throw new SpecException("the " + kind + " " + name + " is not defined in "
                    + (choice.module() == null ? "" : choice.module() + " or ") + specification.module()
                    + ". Correct the name" + (choice.module() == null ? ", or name the model that defines it (--model)" : ""));
        }
        if (operator.arity() > 0) {
            throw new SpecException("the " + kind + " " + name + " has parameters. Define it with values for them");
        }
        return operator;
    }

    /** Loading has reported those of the configuration. */
    private List<Finding> ineffective(Keyword keyword, List<String> chosen, List<String> configured) {
        return chosen.stream().filter(name -> !configured.contains(name)).flatMap(name -> specification.formulas()
                .ineffective(keyword, name, property(choice, name, "property").body(), "name it as an invariant").stream()).toList();
    }

    private List<Finding> slips() {
        PropertyChoice configured = specification.configuration().properties();
        List<Finding> found = new ArrayList<>(ineffective(Keyword.INVARIANT, choice.invariants(), configured.invariants()));
        found.addAll(ineffective(Keyword.PROPERTY, choice.properties(), configured.properties()));
        WrittenSlips slips = specification.slips();
        properties.forEach(judged -> found.addAll(
                slips.inProperty(judged.name(), property(choice, judged.name(), "property").body(), specification::isInConstants)));
        found.addAll(slips.inActions(specification::isInHeader));
        return found;
    }

    private List<Finding> unjudged() {
        return properties.stream().filter(property -> !property.unjudged().isEmpty())
                .map(property -> specification.formulas().unchecked(property.name(), property.parts().isEmpty(), property.unjudged()))
                .toList();
    }

    /** Returns which hidden actions need not be tried in traces of this kind; null if that is not known. */
    private Footprints footprints(TraceHeader of) {
        return footprints.computeIfAbsent(List.of(String.valueOf(of.self()), of.hidden(), of.observed(), of.shared()),
                k -> Optional.ofNullable(Footprints.of(specification, of))).orElse(null);
    }

    /** Announces TLA+ expressions that events may log, so that they can be parsed together. */
    void expect(List<String> expressions) {
        specification.expect(expressions);
    }

    /** Returns whether a choice was made since loading that depends on the release of TLC. */
    boolean dependsOnRelease() {
        return specification.engine().atoms().release().hasMattered();
    }

    /** Returns whether the specification represents the variant with a tag as a function from the tag, and not as a record. */
    boolean isFunctionVariant(String tag) {
        variants = variants != null ? variants : new VariantShapes(specification);
        return variants.isFunction(tag);
    }

    /** Returns a number that grows with each event that a session tries. May be called by any thread. */
    long progress() {
        return specification.progress().get();
    }

    /** Returns who judged the steps of the trace that was opened last. */
    StepCounts steps() {
        return new StepCounts(specification.questions() - questionsBefore);
    }

    /**
     * Sets another judge that also judges each step, from the next trace on.
     *
     * @param judge the other judge; null for none
     */
    void judgedBesides(StepJudge judge) {
        second = judge;
    }

    /**
     * Checks that the specification has the names that a mapping uses.
     *
     * @throws TraceFormatException if it does not; says where in the mapping
     */
    void checkNames(List<MappedName> names) {
        if (!names.equals(checkedNames)) {
            new MappedNames(specification).check(names);
            checkedNames = List.copyOf(names);
        }
    }

    /**
     * Begins the logs of several processes, which leave the order of events open. The session is one that tells where it
     * does not matter, {@link SpecSession#mayComeFirst}; for the sake of one behaviour that explains the logs, not of all.
     *
     * @param trace what errors call it
     * @throws SpecException as {@link #open}
     */
    SpecSession openMerged(String trace, TraceHeader header) {
        checkHeader(header);
        // Whoever puts states of several orders together asks how many they are: so nothing may be left out.
        boolean everyOrder = specification.isConstrained() || hasRevokedOrders();
        independence = everyOrder ? independence : Independence.of(specification, header);
        forgetLastTrace();
        return session(trace, header, everyOrder ? null : independence, null);
    }

    /** Returns whether the logs that were merged last have events for which no order may be left out. The next merge leaves out none. */
    boolean hasRevokedOrders() {
        return independence != null && independence.isRevoked();
    }

    /**
     * Begins a trace.
     *
     * @param trace what errors call it
     * @throws SpecException if the header names variables or actions that the specification does not have
     */
    SpecSession open(String trace, TraceHeader header) {
        checkHeader(header);
        forgetLastTrace();
        return openAgain(trace, header);
    }

    /** Begins another search of the trace that was opened last. The sessions that it already has can go on afterwards. */
    SpecSession openAgain(String trace, TraceHeader header) {
        boolean all = !properties.isEmpty() || places != null || specification.isConstrained() || second != null
                || limits.reduceFrom() == Integer.MAX_VALUE || header.options().midRun() || !Row.variables(header).isEmpty();
        return session(trace, header, null, all ? null : footprints(header));
    }

    private void forgetLastTrace() {
        questionsBefore = specification.questions();
        specification.values().forgetNamesakes();
    }

    private SpecSession session(String trace, TraceHeader header, Independence independence, Footprints footprints) {
        return new ReplaySession(new Assignment(specification, limits.ofSearch(), properties, places,
                new SecondJudge(specification, second == null ? null : new AskedJudge(second)), independence, footprints), trace, header);
    }

    /**
     * Checks that the specification has all that the header names.
     *
     * @throws SpecException if the header names what the specification does not have
     */
    private void checkHeader(TraceHeader header) {
        for (String variable : header.observed()) {
            checkVariable(variable, "observed");
        }
        for (String variable : header.shared()) {
            checkVariable(variable, "shared");
        }
        header.initial().forEach((variable, value) -> {
            checkVariable(variable, "initial");
            if (value instanceof dev.synod.trace.Value.Except e && !e.gone().isEmpty() && !Row.variables(header).contains(variable)
                    || value instanceof dev.synod.trace.Value.Updates) {
                throw SpecException.inHeader(origin -> origin + "'s initial value of " + variable + " is a change of a value. Give the "
                        + "whole value, or entries of it as {\"#except\":[[key,value],...]}");
            }
        });
        for (String action : header.optional()) {
            // One that is defined, and by now no disjunct of Next, never stays undone.
            if (specification.named(action) == null && specification.definition(action) == null) {
                throw SpecException.inHeader(origin -> origin + " lists " + action + " as optional, which is not an action of "
                        + specification.module() + ". Its actions are " + String.join(", ", specification.actions()));
            }
        }
        for (String action : header.hidden()) {
            if (specification.named(action) == null) {
                throw SpecException.inHeader(origin -> origin + " lists " + action + " as hidden, which is not an action of "
                        + specification.module() + ". Its actions are " + String.join(", ", specification.actions()));
            }
        }
        if (header.self() != null && specification.plans().stream().allMatch(p -> p.target(null, header.self()) == null)) {
            Set<String> known = new TreeSet<>();
            specification.plans().forEach(p -> known.addAll(p.arguments(null)));
            throw SpecException.inHeader(origin -> origin + " says that " + header.self() + " is the acting node (\"self\"), but no "
                    + "action of " + specification.module() + " has an argument of this name. Their arguments are "
                    + (known.isEmpty() ? "none" : String.join(", ", known)));
        }
        specification.plans().stream().filter(p -> header.self() != null && p.isAmbiguous(header.self())).findFirst().ifPresent(p -> {
            throw SpecException.inHeader(origin -> origin + " says that " + header.self() + " is the acting node (\"self\"), but in "
                    + p.disjunct().name() + " of " + specification.module() + " two quantifiers bind that name, and one of them may be "
                    + "another node. Name the action's parameter, or rename one of the two in the specification");
        });
    }

    private void checkVariable(String variable, String where) {
        if (!specification.variables().containsKey(variable)) {
            throw SpecException.inHeader(origin -> origin + " lists " + variable + " as " + where + ", which is not a variable of "
                    + specification.module() + ". Its variables are " + String.join(", ", specification.variables().keySet()));
        }
    }

    /**
     * Steps from any state of the specification, for whoever explores states instead of following a trace.
     *
     * @param header says which variables an event gives, as in a trace
     * @throws SpecException as {@link #open}
     */
    Stepper stepper(TraceHeader header) {
        checkHeader(header);
        return new Stepper(specification, header);
    }

    /**
     * Checks that the specification consists of independent parts, one for each value of an argument that all its actions have.
     *
     * @throws SpecException if it does not, or if that cannot be read off its text; says where
     */
    void checkSeparable(String argument) {
        if (specification.isConstrained()) {
            throw new SpecException("the events cannot be partitioned by their argument " + argument + ": "
                    + specification.configuration().file() + " has a constraint, which may tie the parts together. Leave out one "
                    + "of them");
        }
        Separability.check(specification, specification.allPlans(), argument);
    }

    /**
     * Returns notes for the user besides any verdict, a sentence each: properties that are not judged, files that are ignored.
     */
    List<String> notes() {
        return Finding.texts(notes);
    }

    List<Finding> findings() {
        return notes;
    }

    /** Returns the names of the specification's variables and actions. */
    SpecOutline outline() {
        return outline(plan -> plan.disjunct().name());
    }

    SpecOutline outline(Function<Plan, String> name) {
        Map<String, List<String>> actions = new LinkedHashMap<>();
        specification.plans().forEach(p -> actions.putIfAbsent(name.apply(p), p.arguments(name.apply(p))));
        return new SpecOutline(List.copyOf(specification.variables().keySet()), actions);
    }
}
