package dev.synod.algorithms.oralmessages;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.algorithms.agreement.oralmessages.OralMessagesProvider}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class OralMessagesProvider extends dev.synod.algorithms.agreement.oralmessages.OralMessagesProvider {
}
