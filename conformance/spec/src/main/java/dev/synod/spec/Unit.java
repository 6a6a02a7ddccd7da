package dev.synod.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One statement of a module, of a LET or of a step that defines something. */
public sealed interface Unit {

    /** Returns the place of the unit in its module's text. */
    Origin origin();

    /** Returns the formulas immediately below it, in the order of the text, without those of a proof; never null. */
    List<Formula> parts();

    /** Returns the name that gets its meaning here, if there is one. */
    default Optional<String> named() {
        return Optional.empty();
    }

    /**
     * A constant or a variable.
     *
     * @param declaration its kind
     * @param parameter   its name, and its arity if it is a constant operator
     * @param origin      where it stands
     */
    record Declaration(Operator.Declaration declaration, Parameter parameter, Origin origin) implements Unit {
        @Override
        public Optional<String> named() {
            return Optional.of(parameter.name());
        }

        @Override
        public List<Formula> parts() {
            return List.of();
        }
    }

    /**
     * {@code RECURSIVE F(_)}: an operator that may be used before it is defined.
     *
     * @param operator its name and arity
     * @param origin   where it stands
     */
    record Recursive(Parameter operator, Origin origin) implements Unit {
        @Override
        public List<Formula> parts() {
            return List.of();
        }
    }

    /** A definition, which gives a name its meaning. */
    sealed interface Definition extends Unit {
        /** Returns the name, or the symbol of an operator. */
        String name();

        /** Returns the parameters; none for a function. */
        List<Parameter> parameters();

        /** Returns whether modules that extend this one do not know it. */
        boolean local();
    }

    /**
     * {@code Op(x, y) == e}.
     *
     * @param name       the operator's name, or its symbol
     * @param parameters its parameters
     * @param body       what it is equal to
     * @param local      whether only this module knows it
     * @param origin     where it stands
     */
    record OperatorDefinition(String name, List<Parameter> parameters, Formula body, boolean local, Origin origin)
            implements Definition {
        /** Copies the parameters. */
        public OperatorDefinition {
            parameters = List.copyOf(parameters);
        }

        @Override
        public Optional<String> named() {
            return Optional.of(name);
        }

        @Override
        public List<Formula> parts() {
            return List.of(body);
        }
    }

    /**
     * {@code f[x \in S] == e}, in which e may use f.
     *
     * @param name     the function's name
     * @param bindings its arguments and their domains
     * @param body     its value
     * @param local    whether only this module knows it
     * @param origin   where it stands
     */
    record FunctionDefinition(String name, List<Binding> bindings, Formula body, boolean local, Origin origin)
            implements Definition {
        /** Copies the bindings. */
        public FunctionDefinition {
            bindings = List.copyOf(bindings);
        }

        @Override
        public List<Parameter> parameters() {
            return List.of();
        }

        @Override
        public Optional<String> named() {
            return Optional.of(name);
        }

        @Override
        public List<Formula> parts() {
            return Stream.concat(bindings.stream().flatMap(b -> b.set().stream()), Stream.of(body)).toList();
        }
    }

    /**
     * {@code x <- e} in an instance.
     *
     * @param name  a constant or variable of the module
     * @param value what takes its place
     */
    record Substitution(String name, Formula value) {}

    /**
     * {@code I(x) == INSTANCE M WITH c <- e}, or without a name {@code INSTANCE M}.
     *
     * @param name          what its definitions are called by; empty if they keep their names
     * @param parameters    its parameters
     * @param module        the name of the module
     * @param substitutions those that are written; a name without one stands for the same name here
     * @param local         whether only this module knows its definitions
     * @param origin        where it stands
     */
    record Instance(Optional<String> name, List<Parameter> parameters, String module, List<Substitution> substitutions,
            boolean local, Origin origin) implements Unit {
        /** Copies the parameters and substitutions. */
        public Instance {
            parameters = List.copyOf(parameters);
            substitutions = List.copyOf(substitutions);
        }

        @Override
        public Optional<String> named() {
            return name;
        }

        @Override
        public List<Formula> parts() {
            return substitutions.stream().map(Substitution::value).toList();
        }
    }

    /**
     * {@code ASSUME Name == F}, also written AXIOM or ASSUMPTION.
     *
     * @param name    its name, if it has one
     * @param formula what is assumed
     * @param origin  where it stands
     */
    record Assumption(Optional<String> name, Formula formula, Origin origin) implements Unit {
        @Override
        public Optional<String> named() {
            return name;
        }

        @Override
        public List<Formula> parts() {
            return List.of(formula);
        }
    }

    /**
     * {@code THEOREM Name == F}, also written LEMMA, PROPOSITION or COROLLARY.
     *
     * @param name      its name, if it has one
     * @param statement what it states
     * @param proof     its proof, if it has one
     * @param origin    where it stands
     */
    record Theorem(Optional<String> name, Statement statement, Optional<Proof> proof, Origin origin) implements Unit {
        @Override
        public Optional<String> named() {
            return name;
        }

        @Override
        public List<Formula> parts() {
            List<Formula> parts = new ArrayList<>();
            if (statement instanceof Formula formula) {
                parts.add(formula);
            } else {
                parts.addAll(statement.parts());
            }
            return parts;
        }
    }

    /**
     * {@code USE F DEF D} or {@code HIDE F DEF D}: from here on proofs know these facts and definitions, or no longer.
     *
     * @param hide     whether they are taken back
     * @param evidence the facts and definitions
     * @param origin   where it stands
     */
    record Use(boolean hide, Proof.Evidence evidence, Origin origin) implements Unit {
        @Override
        public List<Formula> parts() {
            return evidence.parts();
        }
    }

    /**
     * A module within a module.
     *
     * @param module the module
     */
    record Nested(Module module) implements Unit {
        /** Returns the theorems of the module and of the modules within it, in the order of the text. */
        public Stream<Theorem> theorems() {
            return module.units().stream().flatMap(u -> u instanceof Nested inner ? inner.theorems()
                    : u instanceof Theorem theorem ? Stream.of(theorem) : Stream.empty());
        }

        @Override
        public Origin origin() {
            return module.origin();
        }

        @Override
        public List<Formula> parts() {
            return List.of();
        }
    }
}
