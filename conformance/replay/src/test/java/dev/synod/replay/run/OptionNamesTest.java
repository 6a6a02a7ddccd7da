package dev.synod.replay.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.ReplayLimits;
import org.junit.jupiter.api.Test;

class OptionNamesTest {
    @Test
    void namesTheOptionsOfTheFrontEnd() {
        assertThat(OptionNames.CONFORMS.in(ReplayLimits.limit("hidden-steps", 8)))
                .isEqualTo("(the limit is 8; raise the attribute hiddenSteps)");
        assertThat(OptionNames.MAVEN.in("name it (--spec FILE), or use --library (in Maven, -Dsynod.libraryPath)"))
                .isEqualTo("name it (synod.spec), or use synod.libraryPath");
        assertThat(OptionNames.MAVEN.in("use --cfg (in Maven, synod.config), not --cfg")).isEqualTo("use synod.config, not synod.cfg");
        assertThat(OptionNames.MAVEN.in("raise --time-limit (in Maven, synod.timeout), or")).isEqualTo("raise synod.timeout, or");
        assertThat(OptionNames.MODEL_CHECK.in("with --allow exec (in Maven, -Dsynod.allow=exec)")).isEqualTo("with -Dsynod.allow=exec");
    }

    @Test
    void leavesValuesAndCommandsAlone() {
        String text = "event Run(\"ls --merge\")\nagain synod replay a$b --cfg M.cfg\n(* --algorithm x--next";
        assertThat(OptionNames.MAVEN.in(text)).isEqualTo(text);
    }
}
