package dev.synod.prove.reports;

import dev.synod.spec.resolved.Position;
import org.jspecify.annotations.NullMarked;

/** An edit of a module that an editor offers for an obligation. */
@NullMarked
public interface Fix {
    /** Returns the text to replace, from its first to its last character. */
    Position range();

    /** Returns the replacement for the range as it is written. The parser may have read other operators and line breaks. */
    String textFor(String written);

    /** Returns what the edit does, in one line. */
    String title(String written);

    /** Returns whether the obligation is known to be proved after the edit. */
    boolean isVerified();
}
