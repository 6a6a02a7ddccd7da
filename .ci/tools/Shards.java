import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The table {@code .ci/shards}, which says when each check runs and what it costs. */
final class Shards {
    static final String FILE = ".ci/shards";
    static final List<String> NUMBERS = List.of("1", "2", "3", "4");
    /** The group that every round runs beside its shard. */
    static final String CORE = "core";
    /** The group that is a part of every shard. It has each check that the table does not list. */
    static final String EACH = "each";
    private static final Pattern ROW = Pattern.compile("([1-4]|core|each)\\s+(\\d{1,6})\\s+(class|algorithm|lab|script)\\s+(\\S+)");

    private record Row(String group, int seconds) {
    }

    private static final Row UNLISTED = new Row(EACH, 0);

    private final Map<Check, Row> rows = new LinkedHashMap<>();

    Shards(List<String> lines, Inventory inventory) {
        for (String line : lines) {
            Matcher columns = ROW.matcher(line);
            require(columns.matches(), line, "expected GROUP SECONDS KIND NAME");
            Check check = new Check(Check.Kind.valueOf(columns.group(3).toUpperCase(Locale.ROOT)), columns.group(4));
            Row row = new Row(columns.group(1), Integer.parseInt(columns.group(2)));
            require(inventory.checks().contains(check), line, "the sweep has no such check; correct or delete the line");
            require(!rows.containsKey(check), line, "it is listed twice");
            require(!inventory.isSampling(check) || row.group().equals(EACH), line,
                    "the class takes the algorithms or labs of a shard, so its group must be " + EACH);
            rows.put(check, row);
        }
    }

    String group(Check check) {
        return rows.getOrDefault(check, UNLISTED).group();
    }

    /** Returns the recorded CPU seconds of some checks. */
    int seconds(Collection<Check> checks) {
        return checks.stream().mapToInt(check -> rows.getOrDefault(check, UNLISTED).seconds()).sum();
    }

    /** Returns the recorded CPU seconds of a group. */
    int seconds(String group) {
        return rows.values().stream().filter(row -> row.group().equals(group)).mapToInt(Row::seconds).sum();
    }

    private static void require(boolean condition, String line, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(FILE + ": \"" + line + "\": " + problem);
        }
    }
}
