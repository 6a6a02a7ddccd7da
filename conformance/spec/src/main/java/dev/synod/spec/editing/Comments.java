package dev.synod.spec.editing;

import dev.synod.spec.index.Declaration;
import dev.synod.spec.index.ModuleIndex;
import dev.synod.spec.index.Tokens;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the comment of a declaration: above it, right after its {@code ==}, or at the end of its line. */
@NullMarked
public final class Comments {
    private Comments() {
    }

    /** Returns the comment without its delimiters; empty if there is none. */
    public static String of(ModuleIndex index, Declaration declared) {
        Tokens tokens = index.tokens();
        int first = tokens.at(declared.whole().start());
        if (first < 0 || tokens.start(first) != declared.whole().start()) {
            // It stands in a PlusCal algorithm, which is itself a comment.
            return "";
        }
        int last = tokens.at(declared.whole().end() - 1);
        int sign = IntStream.range(first, last).filter(i -> tokens.is(i, "==")).findFirst().orElse(-1);
        int lead = !tokens.startsLine(first) && Tokens.KEYWORDS.contains(tokens.text(first - 1)) ? first - 1 : first;
        // The rest of the previous token's line is about that token.
        String[] above = gap(index, lead - 1).replaceFirst(".*", "").split("\\n\\h*\\n(?=\\h*(?:\\(\\*|\\\\\\*|$))", -1);
        String[] after = gap(index, tokens.is(last + 1, ",") ? last + 1 : last).split("\\n(?!\\h+\\S)", -1);
        return Stream.of(sign < 0 ? "" : gap(index, sign), sign < 0 ? after[0].lines().findFirst().orElse("") : "",
                above[above.length - 1], after[0]).map(Comments::plain).filter(comment -> !comment.isEmpty()).findFirst().orElse("");
    }

    private static String gap(ModuleIndex index, int token) {
        return index.text().substring(index.tokens().end(token), index.tokens().start(token + 1)).replace("\r", "");
    }

    private static String plain(String comment) {
        return comment.lines().map(line -> line.replaceAll("\\(\\*+\\)?|\\*+\\)|^\\s*\\\\\\*+", "").strip())
                .collect(Collectors.joining("\n")).strip();
    }
}
