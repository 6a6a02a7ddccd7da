package dev.synod.spec.editing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.index.Declaration;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the texts, » marks a use, « its declaration, and ; a line break. */
class NavigationTest {
    private final Sources sources;
    private final Path file;

    NavigationTest(@TempDir Path folder) {
        file = folder.resolve("M.tla");
        sources = new Sources(folder.resolve("unpacked"));
        sources.put(folder.resolve("Other.tla"), module("Other", "EXTENDS M;CONSTANT N;LOCAL Hidden == 1;Shown == 2"));
    }

    private static String module(String name, String body) {
        return "---- MODULE " + name + " ----\n" + body.replace(';', '\n') + "\n====\n";
    }

    private Optional<Declaration> definition(String body) {
        String text = module("M", body).replace("«", "");
        sources.put(file, text.replace("»", ""));
        return new Navigation(sources, file, file).definition(text.indexOf('»'));
    }

    @ParameterizedTest
    @ValueSource(strings = {"A(p) == p;B(q, «p) == »p", "A == (\\E x \\in S : x) /\\ \\A y, «x \\in S : »x", "A == {»x : «x \\in S}",
        "A == [<<a, «b>> \\in S |-> »b]", "A == LET y == 1 IN y;B == LET «y == 1 z == 2 IN »y", "a «++ b == a;B == 1 »++ 2",
        "VARIABLES u, «v;S == WF_»v(A)", "VARIABLE «v;S ≜ □[A]_»v", "RECURSIVE F(_);G == »F(1);«F(n) == G", "CONSTANT F(_, _), «G;A == »G",
        "A == LET (;«B == 1;C == LET d == 1 IN »B", "THEOREM A;<1>1. B;<1> QED;THEOREM B;«<1>1. C;<1> QED BY;»<1>1",
        "THEOREM T == ASSUME NEW «n PROVE A;<1> DEFINE D == 1;E == 2;<1> QED BY »n", "VARIABLE «x;A == {y \\in S : »x \\in y}",
        "CONSTANT «N;I == INSTANCE Other WITH N <- »N", "A == \\E «m \\in S : [f |-> »m.m]", "VARIABLE «x;A == {\\E y \\in S : »x \\in y}",
        "THEOREM A;<1> DEFINE «D == 1;<1>1. »D", "«f[n \\in S] == »f[n]", "A == LET RECURSIVE F(_);G == »F(1);«F(n) == G IN G",
        "R «^+ == R;B == S»^+", "A == 1;«R ^# == »R", "R«⁺ ≜ R;B == S »^+", "a - b == a;«-. a == a;B == 1 - »-2", "A == B;-. «a == »a",
        "-. a == a;a «- b == a;B == x' »- 2", "\\* old line ends\r«A == 1\rB == »A",
        "CONSTANT «N;(* --algorithm A { variable x = »N { skip } } *)", "(* --algorithm A { { L: »x := 1 } } *);VARIABLE «x",
        "(* --algorithm A { { L: goto »L } } *);«L == 1", "(* --algorithm A { define { »D == 1 } { skip } } *);«D == 1",
        "(* --algorithm A { macro «Put(v) { x := v } { »Put(1) } } *)", "(* --algorithm A macro Put(«v) begin x := »v end macro *)",
        "(* --algorithm A macro Put(x) begin skip end macro begin »x := 1 *);VARIABLE «x",
        "(* --algorithm A { { with (a \\in S, «b = 1) x := »b } } *)", "(* --algorithm A begin with «a \\in S do x := »a end with *)",
        "(* --algorithm A { { x := {»y : «y \\in S} } } *)"})
    void aNameLeadsToItsDeclaration(String body) {
        assertThat(definition(body).map(found -> found.at().start())).contains(module("M", body).replace("»", "").indexOf('«'));
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXTENDS Other;A == »N", "INSTANCE Other;A == »Shown", "Shown == 1;I(x) == INSTANCE Other;A == I(1)!»Shown",
        "CONSTANT N;I == INSTANCE Other WITH »N <- N", "EXTENDS Naturals, »Other"})
    void aNameLeadsToAnotherModule(String body) {
        assertThat(definition(body).map(Declaration::file)).contains(file.resolveSibling("Other.tla"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXTENDS Other;A == »Hidden", "I == INSTANCE Other;A == »Shown", "VARIABLE x;A == r.»x", "A(p) == 1;B == »p",
        "VARIABLE x;A == [»x |-> 1]", "VARIABLE x;A == \"»x\"", "VARIABLE x;\\* »x",
        "VARIABLE x;(* --algorithm A { { skip (* »x *) } } *)"})
    void otherWordsLeadNowhere(String body) {
        assertThat(definition(body)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"A == 1 \\* no;(*******);(* yes *);(*******);»B == 2", "\\* no;»B ==;  (* yes *);  2",
        "VARIABLES a, \\* no;  »b, \\* yes;  c", "\\* no;;\\* yes;THEOREM »T == 1", "»B == 2;  (* yes *);;\\* no;C == 1",
        "A == 1;  (* no *);;»B == 2;  (* yes *)"})
    void aDeclarationHasItsOwnComment(String body) {
        Declaration found = definition(body).orElseThrow();
        assertThat(Comments.of(sources.index(file), found)).isEqualTo("yes");
    }
}
