package dev.synod.course.submission;

import dev.synod.course.sandbox.Wire;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Remarks;
import dev.synod.trace.Printable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Passes lines of feedback between processes, with the kinds of the findings among them. */
@NullMarked
final class Feedback {
    private Feedback() {
    }

    static void write(DataOutputStream out, List<String> lines) throws IOException {
        out.writeInt(lines.size());
        for (Remarks line : Remarks.copyOf(lines).each().toList()) {
            Wire.text(out, line.findings().stream().map(finding -> finding.kind().name()).findFirst().orElse(""));
            Wire.text(out, line.get(0));
        }
    }

    static Remarks read(DataInputStream in) throws IOException {
        Remarks lines = Remarks.NONE;
        for (int left = in.readInt(); left > 0; left--) {
            String kind = Wire.text(in);
            String text = Printable.line(Wire.text(in));
            lines = kind.isEmpty() ? lines.plus(List.of(text)) : lines.plus(Finding.of(FindingKind.valueOf(kind), text));
        }
        return lines;
    }
}
