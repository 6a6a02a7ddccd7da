package dev.synod.studies.microraft;

import io.microraft.statemachine.StateMachine;
import java.util.List;
import java.util.function.Consumer;

/** The specification is about the log, so commands have no effect. A new leader appends the command 0. */
final class NoOpStateMachine implements StateMachine {
    @Override public Object runOperation(long index, Object operation) { return operation; }
    @Override public Object getNewTermOperation() { return 0; }
    @Override public void takeSnapshot(long index, Consumer<Object> chunks) { throw new UnsupportedOperationException(); }
    @Override public void installSnapshot(long index, List<Object> chunks) { throw new UnsupportedOperationException(); }
}
