package dev.synod.replay;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.replay.result.Attempt}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Attempt {
    String action();

    Map<String, String> bindings();

    String conjunct();

    dev.synod.replay.result.SourceLocation location();

    String reason();

    List<dev.synod.replay.result.Operand> operands();

    List<dev.synod.replay.result.VariableDifference> differences();

    int passed();
}
