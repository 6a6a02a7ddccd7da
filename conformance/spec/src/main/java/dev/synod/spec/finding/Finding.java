package dev.synod.spec.finding;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Something that a user should know about a specification, a configuration or a check. Code tests its kind, and never its text.
 *
 * @param message what was found, without a full stop
 * @param remedy  what to do, as a sentence without a full stop; may be empty
 * @param names   by which it is accepted: in a trace its variables, actions or properties, and in a model a definition and perhaps a
 *                quotation; none if that takes the module's name
 */
@NullMarked
public record Finding(FindingKind kind, Severity severity, Place place, String message, String remedy, List<String> names) {
    /** Copies the names, which a finding from an earlier release's cache lacks. */
    public Finding(FindingKind kind, Severity severity, Place place, String message, String remedy, @Nullable List<String> names) {
        this.kind = kind;
        this.severity = severity;
        this.place = place;
        this.message = message;
        this.remedy = remedy;
        this.names = names == null ? List.of() : List.copyOf(names);
    }

    /** Creates a finding that names nothing. */
    public Finding(FindingKind kind, Severity severity, Place place, String message, String remedy) {
        this(kind, severity, place, message, remedy, List.of());
    }

    /** Returns this finding with the names by which it is accepted. */
    public Finding about(List<String> subjects) {
        return new Finding(kind, severity, place, message, remedy, subjects);
    }

    /** Returns this finding with a name that stands for some text of the user's, and that any acceptance can hold. */
    public Finding aboutText(String text) {
        return about(List.of(text.replaceAll("[^\\p{L}\\p{N}_]+", "_")));
    }

    /** Returns a finding with the usual severity of its kind. */
    public static Finding of(FindingKind kind, Place place, String message, String remedy) {
        return new Finding(kind, kind.severity(), place, message, remedy);
    }

    /** Returns a finding without a place or a remedy. */
    public static Finding of(FindingKind kind, String message) {
        return of(kind, Place.NONE, message, "");
    }

    /** Returns a finding of one kind for each message. */
    public static List<Finding> each(FindingKind kind, List<String> messages) {
        return messages.stream().map(message -> of(kind, message)).toList();
    }

    /** Returns the texts of some findings. */
    public static List<String> texts(List<Finding> findings) {
        return findings.stream().map(Finding::toString).toList();
    }

    /** Returns this finding in a file, unless it names one. */
    public Finding orIn(String file) {
        return hasFile() ? this : new Finding(kind, severity, new Place(file, place.line(), 0), message, remedy, names);
    }

    /** Returns this finding at a line of the trace that it is about, which {@link #orIn} names later. */
    public Finding atLine(long line) {
        return new Finding(kind, severity, new Place(place.file(), (int) Math.min(line, Integer.MAX_VALUE), 0), message, remedy, names);
    }

    boolean hasFile() {
        return !place.file().isEmpty();
    }

    /** Returns this finding with another severity. */
    public Finding as(Severity other) {
        return new Finding(kind, other, place, message, remedy, names);
    }

    /** Returns whether no result may be given. */
    public boolean refuses() {
        return severity == Severity.ERROR;
    }

    /** Returns a line of a report, which always has the severity and the id. */
    public String labelled() {
        return severity.label() + ": " + withId();
    }

    /** Returns the same as a row under a verdict. */
    public String row() {
        return String.format("  %-9s %s", severity.label(), withId());
    }

    private String withId() {
        return this + (hasFile() ? "" : " [" + kind.id() + "]");
    }

    /** Returns the keys and values in a JSON report. Those without a value are left out. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", kind.id());
        fields.put("severity", severity.label());
        fields.put("file", place.file());
        fields.put("line", place.line());
        fields.put("column", place.column());
        Place.End end = place.end();
        if (end != null) {
            fields.put("endLine", end.line());
            fields.put("endColumn", end.column());
        }
        PlusCalPlace source = place.pluscal();
        if (source != null) {
            fields.put("pluscal", source.fields());
        }
        fields.put("message", message);
        fields.put("remedy", remedy);
        fields.values().removeAll(List.of("", 0));
        return fields;
    }

    /** The text begins with the place in PlusCal, but may quote the translation. */
    private String translated() {
        PlusCalPlace source = place.pluscal();
        if (source == null) {
            return "";
        }
        String context = source.context().isEmpty() ? "" : source.context() + ", ";
        return " (" + context + "translated at " + place.line() + ":" + place.column() + ")";
    }

    /** Returns the text. That of a finding with a place has the id, as in {@code M.cfg:2:1: the value ... [ignored-value]. Correct it}. */
    @Override
    public String toString() {
        return (hasFile() ? place + ": " + message + translated() + " [" + kind.id() + "]" : message)
                + (remedy.isEmpty() ? "" : ". " + remedy);
    }
}
