package dev.synod.junit.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Marks a method that converts objects of the type of its one parameter to something that the specification has a value for. It is a static
 * method of the driver, or a method of the test instance.
 */
@Documented
@NullMarked
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ToSpec {
}
