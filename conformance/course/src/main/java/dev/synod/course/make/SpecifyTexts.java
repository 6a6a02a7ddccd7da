package dev.synod.course.make;

import dev.synod.course.refinement.MappedSpec;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the reference's mapping, the starter and the handout of a lab that asks for a specification.
 *
 * @param libraries the modules that students get
 */
@NullMarked
record SpecifyTexts(Subject subject, ResolvedSpec spec, Set<String> observed, List<String> invariants, List<String> libraries) {
    static final String MODULE = "Solution";

    /** Returns the definitions that turn the algorithm's specification into a solution. */
    static String mapping(Subject subject, ResolvedSpec extended, Set<String> observed) {
        return new FiniteChoices(subject).overrides(extended) + MappedSpec.MAPPING + " == ["
                + observed.stream().map(name -> name + " |-> " + name).collect(Collectors.joining(", ")) + "]\n";
    }

    String starter(Set<String> constants) {
        List<String> declared = constants.stream().filter(name -> !name.equals("Nat") && !name.equals("Int")).toList();
        StringBuilder text = new StringBuilder("---- MODULE " + MODULE + " ----\nEXTENDS "
                + String.join(", ", Stream.concat(Stream.of("Integers", "Sequences", "FiniteSets"), libraries.stream()).toList()) + "\n");
        for (String name : declared) {
            Symbol symbol = spec.names().get(name);
            if (symbol != null && !(symbol instanceof Definition definition && libraries.contains(definition.source().module()))) {
                text.append("\nCONSTANT ").append(name).append(commented(symbol));
            }
        }
        return text + """


                \\* Replace it by your own variables.
                VARIABLE todo

                Init == todo = 0

                Next == UNCHANGED todo

                Spec == Init /\\ [][Next]_todo

                \\* The observed variables, as expressions of your own.
                Mapping ==
                  [""" + observed.stream().map(name -> name + " |-> todo").collect(Collectors.joining(",\n   ")) + "]\n====\n";
    }

    private String commented(Symbol symbol) {
        String comment = Subject.comment(spec, symbol.position());
        return comment.isEmpty() ? "" : "   \\* " + comment;
    }

    String handout(String file, Set<String> steps) throws IOException {
        String variables = spec.variables().stream().filter(variable -> observed.contains(variable.name()))
                .map(variable -> item(variable.name(), Subject.comment(spec, variable.position()))).collect(Collectors.joining("\n"));
        String actions = spec.names().values().stream().filter(Definition.class::isInstance).map(Definition.class::cast)
                .filter(action -> steps.contains(action.name()))
                .sorted(Comparator.comparing((Definition action) -> action.position().module())
                .thenComparing(action -> action.position().line()))
                .map(action -> item(action.name() + (action.arity() == 0 ? "" : action.parameters().stream().map(Symbol::name)
                        .collect(Collectors.joining(", ", "(", ")"))), Subject.comment(spec, action.position())))
                .collect(Collectors.joining("\n"));
        String definitions = Stream.concat(Stream.of("TypeOK"), invariants.stream()).distinct()
                .flatMap(name -> spec.definition(name).stream())
                .map(definition -> spec.text(definition.position()).indent(4)).collect(Collectors.joining("\n"));
        return """
                # Specify %s

                %s

                ## Your task

                Write `Spec` in `%s`, with variables and actions of your own choice. You may put further modules beside it. Keep the
                constants. Define `Mapping` as a record that gives, in terms of your variables, the value of each observed variable:

                %s

                The traces in `examples` show the constants, the form of these values, and some behaviours. `mvn verify` checks that your
                specification allows them.

                ## The steps of the algorithm

                Each of these changes the observed variables in one step. You may add steps that leave them unchanged, if these reach
                only a few further states.

                %s

                ## Types and properties

                %s
                ## Grading

                With the constants of each example, your specification and the lab's are compared by the values of their mappings. Each
                must allow all behaviours of the other, and yours must keep the properties. Other values of the constants are tried too.
                Fairness is not graded. Where a constant is a finite set in the place of an infinite one, a step that needs a value outside
                of it must be disabled. A specification that allows hardly any of the algorithm's behaviours gets no points for safety.
                """.formatted(subject.moduleName(), subject.description(), file, variables, actions, definitions)
                + new FiniteChoices(subject).section();
    }

    private static String item(String name, String comment) {
        return "- `" + name + "`" + (comment.isEmpty() ? "" : ": " + comment);
    }
}
