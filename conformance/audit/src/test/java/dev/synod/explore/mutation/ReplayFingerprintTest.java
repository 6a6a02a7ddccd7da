package dev.synod.explore.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.Engine;
import dev.synod.evaluate.Evaluator;
import dev.synod.replay.Replayer;
import dev.synod.tlc.ContentHash;
import dev.synod.tlc.TlaTools;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stored verdict on a mutant must not outlive a change in the code that gave it. */
@NullMarked
class ReplayFingerprintTest {
    @ParameterizedTest
    @ValueSource(classes = {Replayer.class, Engine.class, Evaluator.class})
    void theFingerprintCoversEveryClassOfAModuleThatJudges(Class<?> ofModule) {
        List<String> files = new ArrayList<>();
        ContentHash.ofClasses(TlaTools.codeSource(ofModule), name -> !files.add(name));
        List<String> covered = ReplayDetector.PARTS.stream().map(part -> part.getPackageName().replace('.', '/') + "/").toList();

        assertThat(files).filteredOn(name -> name.startsWith("dev/") && name.endsWith(".class")).isNotEmpty()
                .allMatch(name -> covered.stream().anyMatch(name::startsWith));
    }
}
