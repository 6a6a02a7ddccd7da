package dev.synod.replay.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.ReplayLimits;
import org.junit.jupiter.api.Test;

class OptionNamesTest {
    @Test
    void namesTheOptionsOfTheFrontEnd() {
        String limit = ReplayLimits.limit("hidden-steps", 8);
        assertThat(OptionNames.CONFORMS.in(limit)).isEqualTo(limit + "\n  (here, --hidden-steps is the attribute hiddenSteps)");
        assertThat(OptionNames.MAVEN.in("name it (--spec FILE), or use --library."))
                .isEqualTo("name it (--spec FILE), or use --library.\n  (here, --spec is synod.spec; --library is synod.libraryPath)");
        assertThat(OptionNames.MAVEN.in("use --cfg (in Maven, synod.config)")).isEqualTo("use --cfg (in Maven, synod.config)");
    }

    @Test
    void leavesValuesAndCommandsAlone() {
        String text = "event Run(\"ls --merge\")\nagain synod replay a$b --cfg M.cfg\n(* --algorithm x--next";
        assertThat(OptionNames.MAVEN.in(text)).isEqualTo(text);
    }
}
