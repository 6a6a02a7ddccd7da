package dev.synod.tlc.repair;

import org.jspecify.annotations.NullMarked;

/**
 * A call of a static method of ours at the start of a method of TLC, which adds no frame to the stack. If ours returns null, TLC's
 * code goes on. Otherwise TLC's method returns that result, or null for {@link Boolean#FALSE}.
 *
 * @param type       the class, as named in a class file
 * @param method     the method's name
 * @param descriptor its parameters and its result, which is an object or void
 * @param passed     how many of the receiver and the parameters our method takes, from the first
 * @param ours       the class of our method
 * @param handler    the name of our method
 */
@NullMarked
record Prologue(String type, String method, String descriptor, int passed, String ours, String handler) implements Change {
}
