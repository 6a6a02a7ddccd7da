package dev.synod.web.report;

import static dev.synod.web.report.Html.element;
import static dev.synod.web.report.Html.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/** Writes the conjuncts of an invariant, and the grid that says what each case of its induction needs. */
@NullMarked
final class GridHtml {
    /** So many columns fit on a printed page. Further actions get another table. */
    private static final int COLUMNS = 12;
    /** With more columns than this, their names stand upright. */
    private static final int WIDE_COLUMNS = 6;
    private static final String LEGEND = "Each cell says that the initial states satisfy the conjunct, or that the action preserves it. "
            + "The kernel has proved a cell from the specification, the stated and inferred assumptions, the cited theorems, "
            + "the conjunct itself before the step, and the conjuncts whose numbers it shows. A short search found no proof "
            + "without any one of those conjuncts; another choice may do too. \u2713 needs no other conjunct.";

    private final JsonNode grid;
    private final String prefix;
    /** The short name of each conjunct and property. */
    private final Map<String, String> labels = new HashMap<>();

    GridHtml(JsonNode grid, String prefix) {
        this.grid = grid;
        this.prefix = prefix;
        for (int i = 0; i < grid.path("conjuncts").size(); i++) {
            labels.put(grid.path("conjuncts").get(i).path("name").asString(""), String.valueOf(i + 1));
        }
        for (int i = 0; i < grid.path("properties").size(); i++) {
            labels.put(grid.path("properties").get(i).path("name").asString(""), "P" + (i + 1));
        }
    }

    static String anchor(String prefix, int problem) {
        return prefix + "-problem-" + problem;
    }

    List<Html> conjuncts() {
        List<Html> items = new ArrayList<>();
        grid.path("conjuncts").forEach(row -> items.add(item(row, Html.NOTHING)));
        return items;
    }

    List<Html> properties() {
        List<Html> items = new ArrayList<>();
        for (JsonNode row : grid.path("properties")) {
            JsonNode cell = row.path("cells").path(0);
            List<String> needs = new ArrayList<>();
            cell.path("needs").forEach(name -> needs.add(labels.containsKey(name.asString(""))
                    ? name.asString("") + " (" + labels.get(name.asString("")) + ")" : "the " + name.asString("")));
            String premises = needs.isEmpty() ? "It needs no conjunct" : "It follows from " + String.join(", ", needs);
            Html reason = isDerived(cell) ? text(premises + (isConditional(cell) ? ", but may rest on " + unproved() : "") + ".")
                    : Html.all(text("It is not proved from the invariant: "), failure(cell));
            items.add(item(row, element("p", reason)));
        }
        return items;
    }

    private Html item(JsonNode row, Html after) {
        String comment = row.path("comment").asString("");
        String definition = row.path("definition").asString("");
        return element("div.item", element("h3", name(row)), comment.isEmpty() ? Html.NOTHING : element("p.comment", comment),
                definition.isEmpty() ? Html.NOTHING : element("pre", definition), after);
    }

    private Html name(JsonNode row) {
        String name = row.path("name").asString("");
        return Html.all(element("span.number", labels.getOrDefault(name, "")), text(" "), element("code", name));
    }

    List<Html> table() {
        if (grid.path("conjuncts").isEmpty()) {
            return List.of();
        }
        List<Html> parts = new ArrayList<>(List.of(element("p", LEGEND + furtherLegend())));
        int count = grid.path("columns").size();
        int tables = (count + COLUMNS - 1) / COLUMNS;
        for (int table = 0; table < tables; table++) {
            parts.add(element("div.scroll", table(table * count / tables, (table + 1) * count / tables)));
        }
        return Collections.unmodifiableList(parts);
    }

    /** Explains only the signs that occur. */
    private String furtherLegend() {
        List<String> shown = new ArrayList<>();
        List<String> statuses = new ArrayList<>();
        for (JsonNode row : grid.path("conjuncts")) {
            for (JsonNode cell : row.path("cells")) {
                cell.path("needs").forEach(name -> shown.add(label(name.asString(""))));
                statuses.add(cell.path("status").asString(""));
            }
        }
        return (shown.stream().anyMatch(label -> label.endsWith("'")) ? " A number with a prime is that conjunct after the step." : "")
                + (shown.stream().anyMatch(label -> label.startsWith("P")) ? " P with a number is a property below." : "")
                + (shown.contains("T") ? " T stands for types of variables, which Synod has inferred and the kernel has proved." : "")
                + (statuses.contains("CONDITIONAL") ? " A cell in parentheses may rest on " + unproved() + "." : "")
                + (statuses.contains("WRONG") ? " \u2717 has a counterexample." : "")
                + (statuses.contains("OPEN") ? " ? means that the kernel found no proof of this cell by itself." : "");
    }

    private String unproved() {
        List<String> names = new ArrayList<>();
        grid.path("unproved").forEach(name -> names.add(name.asString("")));
        return String.join(", ", names) + (names.size() == 1 ? ", which is" : ", which are") + " not proved";
    }

    private Html table(int from, int to) {
        List<Html> head = new ArrayList<>(List.of(element("td")));
        for (int column = from; column < to; column++) {
            head.add(element("th", "scope", "col", element("span", grid.path("columns").get(column).asString(""))));
        }
        List<Html> rows = new ArrayList<>();
        for (JsonNode row : grid.path("conjuncts")) {
            List<Html> cells = new ArrayList<>(List.of(element("th", "scope", "row", name(row))));
            for (int column = from; column < to; column++) {
                cells.add(cell(row.path("cells").get(column)));
            }
            rows.add(element("tr", cells));
        }
        return element(to - from > WIDE_COLUMNS ? "table.grid.narrow" : "table.grid", element("thead", element("tr", head)),
                element("tbody", rows));
    }

    private Html cell(JsonNode cell) {
        if (!isDerived(cell)) {
            return element(cell.path("status").asString("").equals("WRONG") ? "td.bad" : "td.open", failure(cell));
        }
        List<String> names = new ArrayList<>();
        cell.path("needs").forEach(name -> names.add(name.asString("")));
        List<String> shown = names.stream().map(this::label).sorted(Comparator.comparingInt(String::length).thenComparing(label -> label))
                .toList();
        if (isConditional(cell)) {
            return element("td.open", "(" + (shown.isEmpty() ? "\u2713" : String.join(", ", shown)) + ")");
        } else if (shown.isEmpty()) {
            return element("td.alone", "\u2713");
        }
        return element("td.needs", "title", String.join(", ", names), text(String.join(", ", shown)));
    }

    private String label(String name) {
        if (labels.containsKey(name)) {
            return labels.get(name);
        }
        return name.endsWith("'") ? label(name.substring(0, name.length() - 1)) + "'" : "T";
    }

    private static boolean isDerived(JsonNode cell) {
        return cell.path("status").asString("").equals("PROVED") || isConditional(cell);
    }

    private static boolean isConditional(JsonNode cell) {
        return cell.path("status").asString("").equals("CONDITIONAL");
    }

    private Html failure(JsonNode cell) {
        String sign = cell.path("status").asString("").equals("WRONG") ? "\u2717" : "?";
        int problem = cell.path("problem").asInt(0);
        return problem == 0 ? text(sign) : element("a", "href", "#" + anchor(prefix, problem), text(sign + " #" + problem));
    }
}
