package dev.synod.web.report;

import static dev.synod.web.report.Html.element;
import static dev.synod.web.report.Html.text;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/** Writes one module of a {@link ProofPage}, from the JSON of its {@code ProofSheet}. */
@NullMarked
final class ProofHtml {
    private static final String TRUSTED = "A theorem counts as proved only if Synod's kernel has derived its very statement. "
            + "The result rests on that kernel, the parser, the solver Z3, and the library theorems that the proofs cite.";

    private final JsonNode sheet;
    /** Begins the names of anchors, which must differ from those of the other modules. */
    private final String prefix;

    ProofHtml(JsonNode sheet, String prefix) {
        this.sheet = sheet;
        this.prefix = prefix;
    }

    static String document(String title, String style, List<Html> articles) {
        String version = Objects.requireNonNullElse(ProofHtml.class.getPackage().getImplementationVersion(), "");
        Html footer = element("footer", ("Checked on " + LocalDate.now(ZoneId.systemDefault()) + " by Synod " + version).strip()
                + ". To check it again, run synod prove on the modules.");
        return """
                <!DOCTYPE html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
                %s
                <style>
                %s</style>
                </head>
                <body>
                %s
                %s
                </body>
                </html>
                """.formatted(element("title", title), style, element("main", articles), footer);
    }

    static Html invalid(String module, String error) {
        return element("article", element("h1", text(module + " "), element("span.badge.bad", "invalid")), element("pre", error));
    }

    Html article() {
        String verdict = sheet.path("verdict").asString("");
        Html badge = ProofStatus.ofTheorem(verdict.equals("REFUTED") ? "WRONG" : verdict);
        GridHtml grid = new GridHtml(sheet.path("grid"), prefix);
        return element("article", element("h1", text(sheet.path("module").asString("") + " "), badge),
                section("Theorems", each(sheet.path("theorems"), ProofHtml::theorem)),
                section("Assumptions", List.of(assumptions())),
                section("The invariant", grid.conjuncts()),
                section("The induction", grid.table()),
                section("Why the invariant suffices", grid.properties()),
                section("What is not proved", problems()),
                section("The structured proofs", sheet.path("steps").isEmpty() ? List.of() : List.of(steps(sheet.path("steps")))),
                section("Notes", sheet.path("notes").isEmpty() ? List.of() : List.of(lines("pre.plain", sheet.path("notes")))),
                section("What is trusted", List.of(element("p", TRUSTED), trusted())),
                section("The module", List.of(element("pre.source", sheet.path("text").asString("")))));
    }

    private static Html section(String heading, List<Html> content) {
        return content.isEmpty() ? Html.NOTHING : element("section", element("h2", heading), Html.all(content));
    }

    private static List<Html> each(JsonNode list, Function<JsonNode, Html> writer) {
        List<Html> parts = new ArrayList<>();
        list.forEach(item -> parts.add(writer.apply(item)));
        return parts;
    }

    private static String joined(JsonNode list, String separator) {
        List<String> texts = new ArrayList<>();
        list.forEach(item -> texts.add(item.asString("")));
        return String.join(separator, texts);
    }

    private static Html lines(String tag, JsonNode list) {
        return element(tag, joined(list, "\n"));
    }

    private static Html comment(JsonNode node) {
        String comment = node.path("comment").asString("");
        return comment.isEmpty() ? Html.NOTHING : element("p.comment", comment);
    }

    private static Html theorem(JsonNode theorem) {
        String name = theorem.path("name").asString("");
        return element("div.item", element("h3", text((name.isEmpty() ? "Theorem" : name) + " "),
                ProofStatus.ofTheorem(theorem.path("status").asString("")), element("small", theorem.path("place").asString(""))),
                comment(theorem), element("pre", theorem.path("statement").asString("")));
    }

    private Html assumptions() {
        JsonNode stated = sheet.path("assumptions");
        List<Html> parts = new ArrayList<>();
        if (!sheet.path("constants").isEmpty()) {
            parts.add(element("p", text("The theorems are about all values of "), element("code", joined(sheet.path("constants"), ", ")),
                    text(stated.isEmpty() ? "." : " that satisfy these assumptions.")));
        }
        if (stated.isEmpty()) {
            parts.add(element("p", "The modules have no ASSUME."));
        }
        parts.addAll(each(stated, assumption -> element("div.item", element("p.place", text(assumption.path("place").asString("") + " "),
                assumption.path("added").asBoolean(false) ? element("span.badge.open", "added by the proof") : Html.NOTHING),
                element("pre", assumption.path("text").asString("")))));
        if (!sheet.path("provisos").isEmpty()) {
            parts.add(element("p.proviso", "The proofs hold only provided that " + joined(sheet.path("provisos"), " and ")
                    + ". No assumption states that."));
        }
        return Html.all(parts);
    }

    private Html trusted() {
        return sheet.path("trusted").isEmpty() ? Html.NOTHING
                : element("p", "These proofs rely on: " + joined(sheet.path("trusted"), "; ") + ".");
    }

    private List<Html> problems() {
        List<Html> parts = new ArrayList<>();
        for (JsonNode problem : sheet.path("problems")) {
            int number = parts.size() + 1;
            parts.add(element("div.item", "id", GridHtml.anchor(prefix, number),
                    element("h3", text("#" + number + " " + problem.path("title").asString("") + " "),
                            ProofStatus.badge(problem.path("status").asString(""))), lines("pre", problem.path("details"))));
        }
        return parts;
    }

    private static Html steps(JsonNode steps) {
        return element("ol.steps", each(steps, step -> {
            String status = step.path("status").asString("");
            // A proved step's obligation only repeats what it cites.
            boolean explains = !status.equals("PROVED") && !step.path("details").isEmpty();
            return element("li", comment(step), element("div.step", element("pre", step.path("text").asString("")),
                    ProofStatus.badge(status)),
                    explains ? lines("pre.failure", step.path("details")) : Html.NOTHING,
                    step.path("steps").isEmpty() ? Html.NOTHING : steps(step.path("steps")));
        }));
    }
}
