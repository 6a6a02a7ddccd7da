package dev.synod.replay;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A session that checks the messages of its events. */
@NullMarked
interface UncheckedMessages {
    /** Returns warnings about the messages so far that were logged and not fully checked. */
    List<String> uncheckedMessages();
}
