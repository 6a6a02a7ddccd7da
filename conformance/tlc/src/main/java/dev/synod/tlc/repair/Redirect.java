package dev.synod.tlc.repair;

import org.jspecify.annotations.NullMarked;

/**
 * Calls inside a method of TLC that go to a static method of ours instead.
 *
 * @param type       the class that makes the calls, as named in a class file
 * @param method     the method that makes them, or {@link #ANY_METHOD}; all overloads are edited
 * @param callee     the name of the called method
 * @param descriptor the descriptor of the called method
 * @param receiver   the type by which our method takes the receiver, as its first parameter; empty for a static callee
 * @param ours       the class of our method
 * @param handler    the name of our method
 * @param withCaller whether our method takes the calling object as its last parameter
 */
@NullMarked
record Redirect(String type, String method, String callee, String descriptor, String receiver, String ours, String handler,
        boolean withCaller) implements Change {
    static final String ANY_METHOD = "*";

    Redirect(String type, String method, String callee, String descriptor, String receiver, String ours, String handler) {
        this(type, method, callee, descriptor, receiver, ours, handler, false);
    }

    boolean edits(String caller) {
        return method.equals(ANY_METHOD) || method.equals(caller);
    }

    boolean matches(String name, String parameters) {
        return callee.equals(name) && descriptor.equals(parameters);
    }

    String handlerDescriptor() {
        String called = receiver.isEmpty() ? descriptor : "(L" + receiver + ";" + descriptor.substring(1);
        return withCaller ? called.replace(")", "L" + type + ";)") : called;
    }
}
