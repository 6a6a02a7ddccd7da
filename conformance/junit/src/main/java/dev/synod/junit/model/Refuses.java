package dev.synod.junit.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Says how a driver refuses a call whose action is disabled. A test then also makes such calls. Each must be refused and must leave the
 * state as it is, and no enabled call may be refused.
 *
 * <p>On a driver class, it applies to each method that has no annotation of its own and is not {@link Blocking}. A method with
 * {@code @Refuses({})} is called only when its action is enabled.
 */
@Documented
@Inherited
@NullMarked
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Refuses {
    /** The exceptions that mean a refusal, including their subclasses. */
    Class<? extends Throwable>[] value() default {};

    /**
     * The results that mean a refusal, as {@link String#valueOf(Object)} writes them, such as {@code "false"}, {@code "null"} or
     * {@code "Optional.empty"}. The action then needs no parameter for the result.
     */
    String[] returning() default {};
}
