import io.github.cvc5.Command;
import io.github.cvc5.Context;
import io.github.cvc5.InputParser;
import io.github.cvc5.Solver;
import io.github.cvc5.TermManager;
import io.github.cvc5.modes.InputLanguage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Prints cvc5's answer to each SMT-LIB script in a folder, followed by the script's name. SecondSolverTest runs this from its source,
 * because cvc5 is on the class path only in the deep profile.
 */
class Cvc5 {
    public static void main(String[] arguments) throws IOException {
        try (Stream<Path> scripts = Files.list(Path.of(arguments[0]))) {
            scripts.sorted().forEach(script -> System.out.println(answer(script) + " " + script.getFileName()));
        }
    }

    private static String answer(Path script) {
        try {
            Solver solver = new Solver(new TermManager());
            solver.setOption("tlimit-per", "1000");
            InputParser parser = new InputParser(solver);
            parser.setFileInput(InputLanguage.SMT_LIB_2_6, script.toString());
            StringBuilder answer = new StringBuilder();
            for (Command command = parser.nextCommand(); !command.isNull(); command = parser.nextCommand()) {
                answer.append(command.invoke(solver, parser.getSymbolManager()));
            }
            return answer.toString().strip();
        } catch (Exception e) {
            return "error: " + e.getMessage();
        } finally {
            Context.deletePointers();
        }
    }
}
