package dev.synod.tlc;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.result.CheckResult}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface CheckResult {
    dev.synod.tlc.result.RunDetails details();

    /** The former name of {@link dev.synod.tlc.result.CheckResult.AssumptionFailed}. */
    interface AssumptionFailed extends CheckResult {
        Optional<dev.synod.tlc.result.Location> location();

        String message();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.ConfigError}. */
    interface ConfigError extends CheckResult {
        Path config();

        OptionalInt line();

        String message();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.Deadlock}. */
    interface Deadlock extends CheckResult {
        List<dev.synod.tlc.result.State> behaviour();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.Limit}. */
    interface Limit {
        dev.synod.tlc.result.CheckResult.Limit TIME = dev.synod.tlc.result.CheckResult.Limit.TIME;

        dev.synod.tlc.result.CheckResult.Limit MEMORY = dev.synod.tlc.result.CheckResult.Limit.MEMORY;

        dev.synod.tlc.result.CheckResult.Limit DISK = dev.synod.tlc.result.CheckResult.Limit.DISK;

        static dev.synod.tlc.result.CheckResult.Limit[] values() {
            return dev.synod.tlc.result.CheckResult.Limit.values();
        }

        static dev.synod.tlc.result.CheckResult.Limit valueOf(String name) {
            return dev.synod.tlc.result.CheckResult.Limit.valueOf(name);
        }

        String name();

        int ordinal();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.LimitReached}. */
    interface LimitReached extends CheckResult {
        dev.synod.tlc.result.CheckResult.Limit limit();

        String message();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.LivenessViolation}. */
    interface LivenessViolation extends CheckResult {
        List<String> candidates();

        dev.synod.tlc.result.Lasso lasso();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.NoViolationFound}. */
    interface NoViolationFound extends CheckResult {
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.PropertyKind}. */
    interface PropertyKind {
        dev.synod.tlc.result.CheckResult.PropertyKind INVARIANT = dev.synod.tlc.result.CheckResult.PropertyKind.INVARIANT;

        dev.synod.tlc.result.CheckResult.PropertyKind INITIAL_PREDICATE = dev.synod.tlc.result.CheckResult.PropertyKind.INITIAL_PREDICATE;

        dev.synod.tlc.result.CheckResult.PropertyKind ACTION_PROPERTY = dev.synod.tlc.result.CheckResult.PropertyKind.ACTION_PROPERTY;

        dev.synod.tlc.result.CheckResult.PropertyKind ASSERTION = dev.synod.tlc.result.CheckResult.PropertyKind.ASSERTION;

        static dev.synod.tlc.result.CheckResult.PropertyKind[] values() {
            return dev.synod.tlc.result.CheckResult.PropertyKind.values();
        }

        static dev.synod.tlc.result.CheckResult.PropertyKind valueOf(String name) {
            return dev.synod.tlc.result.CheckResult.PropertyKind.valueOf(name);
        }

        String name();

        int ordinal();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.SafetyViolation}. */
    interface SafetyViolation extends CheckResult {
        dev.synod.tlc.result.CheckResult.PropertyKind kind();

        String property();

        List<dev.synod.tlc.result.State> behaviour();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.SpecError}. */
    interface SpecError extends CheckResult {
        dev.synod.tlc.result.CheckResult.Stage stage();

        Optional<dev.synod.tlc.result.Location> location();

        String message();

        List<dev.synod.tlc.result.State> behaviour();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.Stage}. */
    interface Stage {
        dev.synod.tlc.result.CheckResult.Stage PARSING = dev.synod.tlc.result.CheckResult.Stage.PARSING;

        dev.synod.tlc.result.CheckResult.Stage SEMANTICS = dev.synod.tlc.result.CheckResult.Stage.SEMANTICS;

        dev.synod.tlc.result.CheckResult.Stage EVALUATION = dev.synod.tlc.result.CheckResult.Stage.EVALUATION;

        static dev.synod.tlc.result.CheckResult.Stage[] values() {
            return dev.synod.tlc.result.CheckResult.Stage.values();
        }

        static dev.synod.tlc.result.CheckResult.Stage valueOf(String name) {
            return dev.synod.tlc.result.CheckResult.Stage.valueOf(name);
        }

        String name();

        int ordinal();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.Success}. */
    interface Success extends CheckResult {
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.ToolCrash}. */
    interface ToolCrash extends CheckResult {
        String reason();

        List<String> tail();
    }

    /** The former name of {@link dev.synod.tlc.result.CheckResult.Unsupported}. */
    interface Unsupported extends CheckResult {
        String reason();
    }
}
