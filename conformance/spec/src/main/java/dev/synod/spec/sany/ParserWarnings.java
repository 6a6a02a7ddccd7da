package dev.synod.spec.sany;

import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec.Warning;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.semantic.Errors;

/** Reads SANY's warnings, which it gives only as text. */
@NullMarked
final class ParserWarnings {
    private static final Pattern PLACE = Pattern.compile("line (\\d+), col (\\d+) to line (\\d+), col (\\d+) of module (\\w+)");

    private ParserWarnings() {
    }

    static List<Warning> of(SpecObj spec) {
        return Stream.of(spec.parseErrors, spec.semanticErrors, ofContext(spec)).map(Errors::getWarnings).flatMap(Arrays::stream)
                .map(ParserWarnings::read).distinct().toList();
    }

    /** The bundled release keeps the conflicts between extended modules apart; later ones have them among the semantic errors. */
    private static Errors ofContext(SpecObj spec) {
        try {
            return (Errors) SpecObj.class.getMethod("getGlobalContextErrors").invoke(spec);
        } catch (ReflectiveOperationException e) {
            return spec.semanticErrors;
        }
    }

    private static Warning read(String text) {
        Matcher at = PLACE.matcher(text);
        boolean placed = at.lookingAt();
        Position position = !placed ? Position.NONE : new Position(at.group(5), Integer.parseInt(at.group(1)),
                Integer.parseInt(at.group(2)), Integer.parseInt(at.group(3)), Integer.parseInt(at.group(4)));
        return new Warning(position, PLACE.matcher(text.substring(placed ? at.end() : 0)).replaceAll("$5.tla:$1:$2").strip()
                .replaceAll("\\s+", " ").replaceAll("^(Unknown location )?(Warning: )?|\\.$", ""));
    }
}
