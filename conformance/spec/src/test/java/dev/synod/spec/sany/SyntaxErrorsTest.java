package dev.synod.spec.sany;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spec.finding.Finding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A syntax error marks the mistake, and says what is missing. */
class SyntaxErrorsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiterString = "¦", quoteCharacter = '$', textBlock = """
            A == IF x THEN 1;;;B == 2            ¦ 2:6  ¦ this `IF` has no `ELSE`
            A == IF x 1 ELSE 2                   ¦ 2:6  ¦ this `IF` has no `THEN`
            A == (1 + f[2];;;B == (2)            ¦ 2:6  ¦ this `(` has no `)`
            A == /\\ x = {1;     /\\ y           ¦ 2:13 ¦ this `{` has no `}`
            A == <<1, 2]                         ¦ 2:12 ¦ `<<` in line 2 still needs its `>>`
            A == 1)                              ¦ 2:7  ¦ has no `(` before it
            A == LET k == 1;B == 2;C == 3        ¦ 2:6  ¦ this `LET` has no `IN`
            A == x /\\ y \\/ z                   ¦ 2:8  ¦ add parentheses, or write a list
            A == 1;Init = x = 0                  ¦ 3:6  ¦ write == after its name
            A == 1;Up(p) = x' = p                ¦ 3:7  ¦ write == after its name
            P == LET k = 5 IN x < k              ¦ 2:12 ¦ write == after its name
            Init == x == 0                       ¦ 2:11 ¦ write =.
            Next == x < 3;  /\\ x' == 1          ¦ 3:9  ¦ write =.
            Inv ==;  x == 3                      ¦ 3:5  ¦ write =.
            Init == x = 0 /\\;;;Next == x        ¦ 2:15 ¦ an expression missing after `/\\`
            Init == x =;Next == x                ¦ 2:11 ¦ an expression missing after `=`
            A ==;B == 1                          ¦ 2:3  ¦ an expression missing after `==`
            A == 1;B(p) p + 1                    ¦ 3:4  ¦ Is `==` missing
            A == 1;;;  == 2                      ¦ 5:3  ¦ this definition has no name
            A == \\E p \\in S p > 1              ¦ 2:15 ¦ Is `:` missing
            A == \\E p in S : p > 1              ¦ 2:11 ¦ Is `\\in` meant instead of `in`?
            A == CASE x -> TRUE; \\/ y -> FALSE  ¦ 3:7  ¦ meant instead of `->`?
            A == {1, 2 3};B == (                 ¦ 2:12 ¦ Is a comma or an operator missing
            A == x != 3                          ¦ 2:8  ¦ write # or /=
            A == x = 'a'                         ¦ 2:10 ¦ double quotes
            A == if x = 0 then 1 else 2          ¦ 2:6  ¦ capitals
            A == UNCHANGED q, x                  ¦ 2:6  ¦ UNCHANGED <<x, y>>
            A == /\\ x;     y = 0;     /\\ z     ¦ 3:6  ¦ begin it with /\\
            A == f[ ]                            ¦ 2:7  ¦ an expression missing after `[`
            A == [f EXCEPT [1] = 2]              ¦ 2:9  ¦ Is `!` missing
            A == x = = 1                         ¦ 2:10 ¦ is written twice
            A == "text;B == 1                    ¦ 2:6  ¦ this string is not closed
            A == 1 (* a (* b *);B == 1           ¦ 2:8  ¦ this comment is never closed
            A == 1 ? 2                           ¦ 2:8  ¦ the character `?`
            A ==\tx ∈ (S                         ¦ 2:10 ¦ this `(` has no `)`
            """)
    void aMistakeIsMarkedAndNamed(String lines, String place, String said) throws IOException {
        String text = module(lines);
        Finding error = SpecificationReader.syntaxError(Files.writeString(folder.resolve("M.tla"), text)).orElseThrow();

        assertThat(error.toString()).startsWith("M.tla:" + place + ": ").contains(said);
        Path windows = Files.writeString(folder.resolve("M.tla"), text.replace("\n", "\r\n"), StandardCharsets.UTF_16);
        assertThat(SpecificationReader.syntaxError(windows)).contains(error);
    }

    @Test
    void whatOnlyTlapsAcceptsDoesNotHideALaterMistakeOfAProof() throws IOException {
        Path proof = Files.writeString(folder.resolve("M.tla"), module("A == TRUE => TRUE => TRUE;B == (1"));

        assertThatThrownBy(() -> ProofReader.read(proof, List.of())).hasMessageContaining("line 3, column 6: this `(` has no `)`");
    }

    private static String module(String lines) {
        return "---- MODULE M ----\n" + lines.replace(';', '\n') + "\n====\n";
    }
}
