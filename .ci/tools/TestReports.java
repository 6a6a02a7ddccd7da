import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Prints the slowest classes of the Surefire reports given as arguments, and fails if a test was skipped that is not listed. */
final class TestReports {
    private static final int SLOWEST = 30;
    private static final String SEEDED = """
            <testsuite name="a.SomeTest" time="1">
              <testcase classname="a.SomeTest" name="listed(int)[1]"><skipped message="no tool"/></testcase>
              <testcase classname="a.SomeTest" name="listed(int)[2]"><skipped message="another cause"/></testcase>
              <testcase classname="a.SomeTest" name="unlisted"><skipped>no tool</skipped></testcase>
            </testsuite>""";

    private record Skip(String test, String message) {
    }

    private record Report(String name, double seconds, List<Skip> skips) {
        List<Skip> unexpected(ExpectedSkips expected) {
            return skips.stream().filter(skip -> !expected.allows(skip.test(), skip.message())).toList();
        }
    }

    private TestReports() {
    }

    public static void main(String[] files) throws Exception {
        Report seeded = read(new ByteArrayInputStream(SEEDED.getBytes(StandardCharsets.UTF_8)));
        if (!seeded.unexpected(new ExpectedSkips(List.of("SomeTest#listed | no tool | Seeded."))).equals(seeded.skips().subList(1, 3))) {
            fail("the seeded skips were not found");
        }
        if (files.length == 0) {
            fail("no test ran");
        }
        List<Report> reports = new ArrayList<>();
        for (String file : files) {
            try (InputStream in = Files.newInputStream(Path.of(file))) {
                reports.add(read(in));
            }
        }
        System.out.println("tests: the slowest classes, in elapsed seconds");
        reports.stream().sorted(Comparator.comparingDouble(Report::seconds).reversed()).limit(SLOWEST)
                .forEach(report -> System.out.printf(Locale.ROOT, "%6.0f  %s%n", report.seconds(), report.name()));

        ExpectedSkips expected = ExpectedSkips.read(Path.of(""));
        List<Skip> unexpected = reports.stream().flatMap(report -> report.unexpected(expected).stream()).distinct().toList();
        unexpected.forEach(skip -> System.err.println("skipped: " + skip.test() + ": " + skip.message()));
        if (!unexpected.isEmpty()) {
            fail("these tests were skipped; make them run, or list them with a reason in " + ExpectedSkips.FILE);
        }
        System.out.println("tests: " + reports.stream().mapToInt(report -> report.skips().size()).sum() + " skips, all listed in "
                + ExpectedSkips.FILE);
    }

    private static Report read(InputStream xml) throws Exception {
        Element suite = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(xml).getDocumentElement();
        List<Skip> skips = new ArrayList<>();
        NodeList skipped = suite.getElementsByTagName("skipped");
        for (int index = 0; index < skipped.getLength(); index++) {
            Element skip = (Element) skipped.item(index);
            Element test = (Element) skip.getParentNode();
            String type = test.getAttribute("classname").replaceFirst("[(\\[].*", "").replaceFirst(".*\\.", "");
            String method = test.getAttribute("name").replaceFirst("(?s)[(\\[{].*", "");
            String message = skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
            skips.add(new Skip(type + "#" + method, message.strip().lines().findFirst().orElse("")));
        }
        return new Report(suite.getAttribute("name"), Double.parseDouble(suite.getAttribute("time").replace(",", "")), skips);
    }

    private static void fail(String message) {
        System.err.println("tests: " + message);
        System.exit(1);
    }
}
