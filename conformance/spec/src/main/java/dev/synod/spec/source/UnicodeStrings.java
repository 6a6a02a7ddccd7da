package dev.synod.spec.source;

import java.lang.reflect.Field;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import tla2sany.parser.TLAplusParserTokenManager;

/** Lets the bundled parser read any Unicode text in strings. */
@NullMarked
public final class UnicodeStrings {
    private UnicodeStrings() {
    }

    /**
     * Changes the parser in this class loader. For a character beyond ASCII, its lexer looks up the lower byte in a table that has only
     * the upper half of Latin-1. That table is used for strings alone.
     */
    public static void accept() {
        try {
            // A lexer that knows Unicode has more tables, and other uses for this one.
            if (Arrays.stream(TLAplusParserTokenManager.class.getDeclaredFields()).filter(field -> field.getName().startsWith("jjbitVec"))
                    .count() == 1) {
                Field table = TLAplusParserTokenManager.class.getDeclaredField("jjbitVec0");
                table.setAccessible(true);
                Arrays.fill((long[]) table.get(null), -1L);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the parser's table of characters cannot be changed", e);
        }
    }
}
