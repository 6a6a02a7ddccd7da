package dev.synod.agent;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;

/** What is put in at the start and the end of a method that is a step; its code is copied there, and never called here. */
final class StepAdvice {

    private StepAdvice() {
    }

    /** The method's number. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Number {
    }

    @Advice.OnMethodEnter
    static void enter(@Number int step, @Advice.This(optional = true) Object self, @Advice.AllArguments Object[] arguments) {
        LoggedSteps.enter(step, self, arguments);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(@Advice.AllArguments Object[] arguments, @Advice.Return(typing = Assigner.Typing.DYNAMIC) Object result,
            @Advice.Thrown Throwable thrown) {
        LoggedSteps.exit(arguments, result, thrown != null);
    }
}
