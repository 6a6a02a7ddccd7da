package dev.synod.tlc.repair;

import org.jspecify.annotations.NullMarked;

/**
 * The {@code instanceof} tests inside a method of TLC that a static method of ours answers instead.
 *
 * @param type    the class that makes the tests, as named in a class file
 * @param method  the method that makes them; all overloads are edited
 * @param tested  the class that is tested for
 * @param ours    the class of our method
 * @param handler the name of our method, which takes an object and may return true only for an instance of the tested class
 */
@NullMarked
record TypeTest(String type, String method, String tested, String ours, String handler) implements Change {
}
