package dev.synod.spec.config;

import org.jspecify.annotations.NullMarked;

/**
 * An error in a configuration.
 *
 * @param at       where it is
 * @param found    what is there
 * @param expected what should be there
 */
@NullMarked
public record Problem(Token at, String found, String expected) {
}
