package dev.synod.junit.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/** Passes a named value of the specification to a parameter of a driver's constructor or action method. */
@Documented
@NullMarked
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface From {
    /**
     * A constant, a variable, a definition without parameters, or an identifier that is bound in or around the action. A constructor
     * receives the value in an initial state. A method receives the value before the step, or after it if the name ends with a prime.
     */
    String value();
}
