package dev.synod.replay.linearize;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the specification of some operations in one of many equivalent forms. {@code STEP(a; b;)} gives M and N their next values. WITH
 * and WITHOUT are the set with and without k; {@code PUT<v>} and DROP are the same for the map.
 */
final class Wording {
    private final Random random;
    private final boolean record;

    Wording(Random random) {
        this.random = random;
        record = random.nextBoolean();
    }

    private String any(String... forms) {
        return forms[random.nextInt(forms.length)];
    }

    String module(List<Operation> operations) {
        String empty = operations.stream().anyMatch(operation -> operation.action.contains("WITH")) ? "{}" : "<<>>";
        List<Operation> distinct = operations.stream().distinct().toList();
        return "---- MODULE M ----\nEXTENDS Integers, FiniteSets, TLC\n"
                + (record ? "VARIABLE s\nInit == s = [m |-> %s, n |-> 0]\n" : "VARIABLES m, n\nInit == m = %s /\\ n = 0\n").formatted(empty)
                + "Assign(x, y) == x' = y\nUpdated(f, x, y) == (x :> y) @@ f\n"
                + distinct.stream().map(this::definition).collect(Collectors.joining()) + "Next == " + next(distinct) + "\n====\n";
    }

    private String definition(Operation operation) {
        String body = operation.action.replace("STEP(M; N;)", any("STEP(M; N;)", record ? "UNCHANGED s" : "UNCHANGED <<m, n>>"))
                .replaceAll("STEP\\((.*?); (.*?);\\)", record ? any("s' = [s EXCEPT !.m = $1, !.n = $2]", "s' = [m |-> $1, n |-> $2]")
                        : any("m' = ($1) /\\\\ n' = $2", "Assign(n, $2) /\\\\ Assign(m, $1)"))
                .replace("WITHOUT", any("M \\ {k}", "{x \\in M : x # k}"))
                .replace("WITH", any("M \\cup {k}", "{k} \\cup M", "IF k \\in M THEN M ELSE M \\cup {k}"))
                .replace("DROP", any("[x \\in DOMAIN M \\ {k} |-> M[x]]", "[x \\in {y \\in DOMAIN M : y # k} |-> M[x]]"))
                .replaceAll("PUT<(.*?[^-])>", any("(k :> $1) @@ M", "Updated(M, k, $1)",
                        "[x \\\\in DOMAIN M \\\\cup {k} |-> IF x = k THEN $1 ELSE M[x]]",
                        "IF k \\\\in DOMAIN M THEN [M EXCEPT ![k] = $1] ELSE M @@ (k :> $1)"))
                .replaceAll("\\bM\\b", record ? "s.m" : "m").replaceAll("\\bN\\b", record ? "s.n" : "n");
        return any("%1$s == %2$s\n", "Do%1$s == %2$s\n%1$s == Do%1$s\n").formatted(call(operation), body);
    }

    private static String call(Operation operation) {
        return operation.title() + "(" + String.join(", ", operation.parameters) + ")";
    }

    private String next(List<Operation> operations) {
        List<String> shared = Stream.of("p", "k", "e", "v").filter(name -> random.nextBoolean())
                .filter(name -> operations.stream().anyMatch(operation -> operation.parameters.contains(name))).toList();
        return quantifiers(shared.stream(), "") + operations.stream().map(operation -> "("
                + quantifiers(operation.parameters.stream().filter(name -> !shared.contains(name)), operation.results)
                + call(operation) + ")").collect(Collectors.joining(" \\/ "));
    }

    private static String quantifiers(Stream<String> names, String results) {
        return names.map(name -> "\\E " + name + " \\in " + (name.equals("r") ? results : "Nat") + " : ").collect(Collectors.joining());
    }
}
