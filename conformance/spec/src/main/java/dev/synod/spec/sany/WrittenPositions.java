package dev.synod.spec.sany;

import dev.synod.spec.pluscal.PlusCalModule;
import dev.synod.spec.pluscal.PlusCalModules;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.source.WrittenColumns;
import org.jspecify.annotations.NullMarked;

/** Gives the parser's positions the columns of the user's files, and their sources in PlusCal. */
@NullMarked
record WrittenPositions(WrittenColumns columns, PlusCalModules algorithms) {
    Position of(Position at) {
        PlusCalModule algorithm = algorithms.named(at.module());
        return new Position(at.module(), at.line(), at.column(), at.endLine(), at.endColumn(),
                columns.of(at.module(), at.line(), at.column()), columns.of(at.module(), at.endLine(), at.endColumn()),
                algorithm != null && algorithm.isTranslation(at.line()) ? algorithm : null);
    }
}
