package dev.synod.studies.sofajraft;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import org.jspecify.annotations.NullMarked;

/** The state machine, which counts its commands. The library applies entries on one thread. */
@NullMarked
final class Counter extends StateMachineAdapter {
    private final Steps steps;
    private long applied;
    private volatile int count;

    Counter(Steps steps) {
        this.steps = steps;
    }

    int count() {
        return count;
    }

    @Override
    public void onApply(Iterator entries) {
        for (; entries.hasNext(); entries.next()) {
            // The library passes over configurations. If it skipped a command, the rules would reject this value.
            while (applied + 1 < entries.getIndex()) {
                apply(applied + 1, Steps.CONFIGURATION);
            }
            String command = Steps.text(entries.getData());
            apply(entries.getIndex(), command);
            steps.logOwn("Execute", step -> step.arg("c", command));
            count++;
            if (entries.done() != null) {
                entries.done().run(Status.OK());
            }
        }
    }

    private void apply(long index, String value) {
        applied = index;
        steps.logOwn("Apply", step -> step.arg("i", index).arg("v", value));
    }
}
