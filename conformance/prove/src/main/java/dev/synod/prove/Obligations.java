package dev.synod.prove;

import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/** Gives Synod's own tools the obligations of a {@link Prover} with all that is known of them, which the released records cannot hold. */
@API(status = API.Status.INTERNAL)
@NullMarked
public final class Obligations {
    private Obligations() {
    }

    /** Does what {@link Prover#prove} does. */
    public static InductionResult prove(Prover prover, Path module, List<Path> library, Consumer<Judgement> each) {
        return prover.proof(module, library, true, each);
    }

    /** Does what {@link Prover#refute} does. */
    public static InductionResult refute(Prover prover, Path module, List<Path> library) {
        return prover.refutation(module, library);
    }

    /** Returns the released form of a result. */
    public static ProofResult released(InductionResult result) {
        return ProofResult.of(result);
    }
}
