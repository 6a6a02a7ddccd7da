import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides what a run of CI checks, prints that, and writes it as lists into a directory. The arguments are that directory, followed by
 * those of {@code .ci/run}.
 */
final class Round {
    /** A generated test takes consecutive seeds, so the first seeds of two rounds lie far apart. */
    private static final int SEEDS_PER_ROUND = 100_000;
    private static final int MOST_COMMITS = 60;

    private final Checkout checkout;
    private final Inventory inventory;
    private final List<Integer> shards;
    /** Whether the core and what has changed run too. */
    private final boolean isWhole;

    Round(Checkout checkout, List<String> arguments) {
        this.checkout = checkout;
        inventory = new Inventory(checkout);
        isWhole = arguments.isEmpty() || arguments.equals(List.of("all"));
        if (arguments.isEmpty()) {
            shards = List.of((checkout.round() - 1) % Check.SHARDS + 1);
        } else if (isWhole) {
            shards = IntStream.rangeClosed(1, Check.SHARDS).boxed().toList();
        } else if (arguments.stream().allMatch(argument -> argument.matches("[1-" + Check.SHARDS + "]"))) {
            shards = arguments.stream().map(Integer::valueOf).toList();
        } else {
            throw new IllegalArgumentException("expected no argument, \"all\", or shards from 1 to 4; found " + arguments);
        }
    }

    public static void main(String[] arguments) throws IOException {
        try {
            Round round = new Round(new Checkout(Path.of(".")), List.of(arguments).subList(1, arguments.length));
            round.write(Path.of(arguments[0]));
        } catch (IllegalArgumentException e) {
            System.err.println("ci: " + e.getMessage());
            System.exit(2);
        }
    }

    int seed() {
        return checkout.round() * SEEDS_PER_ROUND;
    }

    List<Check> selected() {
        Set<String> changedFiles = isWhole ? checkout.changedFiles() : Set.of();
        Set<String> proofs = Set.copyOf(ChangedProofs.of(checkout, changedFiles));
        // A module changes with those that it imports. A changed proof does not select its algorithm.
        Set<String> others = new HashSet<>(changedFiles);
        others.addAll(ChangedProofs.importing(checkout, changedFiles));
        others.removeIf(file -> file.matches("specs/.*_proof\\.tla"));
        return inventory.checks().stream()
                .filter(check -> isDue(check) || inventory.isChanged(check, check.kind() == Check.Kind.PROOF ? proofs : others))
                .toList();
    }

    List<DeepList.Turn> deepTurns() {
        return new DeepList(checkout.rows(DeepList.FILE), inventory).turns(checkout.round());
    }

    /** Returns patterns for Surefire. It runs all other classes, also one whose tags the inventory does not see. */
    List<String> excludes() {
        List<Check> others = new ArrayList<>(inventory.checks());
        others.removeAll(selected());
        // Surefire excludes nested classes by default, but not once it is given patterns.
        List<String> patterns = new ArrayList<>(List.of("**/*$*"));
        names(others, Check.Kind.CLASS).forEach(name -> patterns.add(name.replace('.', '/') + ".java"));
        return patterns;
    }

    private boolean isDue(Check check) {
        if (inventory.isSampling(check)) {
            return true;
        }
        return inventory.isCore(check) ? isWhole : shards.contains(check.shard());
    }

    static List<String> names(List<Check> checks, Check.Kind kind) {
        return checks.stream().filter(check -> check.kind() == kind).map(Check::name).toList();
    }

    private void write(Path directory) throws IOException {
        Files.createDirectories(directory);
        System.out.printf("ci: round %d, seed %d, shards %s%n", checkout.round(), seed(), shards);
        List<Check> selected = selected();
        for (Check.Kind kind : Check.Kind.values()) {
            List<String> names = names(selected, kind);
            Files.write(directory.resolve(kind.word()), names);
            String shortNames = String.join(" ", names).replace(".tla", "").replaceAll("\\S*[./]", "");
            System.out.printf("ci: %s (%d): %s%n", kind.word(), names.size(), shortNames);
        }
        Files.writeString(directory.resolve("seed"), seed() + "\n");
        Files.write(directory.resolve("excludes"), excludes());
        Files.write(directory.resolve("deep"), deepTurns().stream()
                .map(turn -> turn.module() + " " + turn.type() + " " + turn.first() + " " + turn.count()).toList());

        int commits = checkout.git("rev-list", checkout.previousRound() + "..HEAD").size();
        System.out.println("ci: the round has " + commits + " commits, after " + checkout.previousRound());
        if (commits > MOST_COMMITS) {
            System.out.println("ci: warning: the round is " + commits + " commits old; raise " + Checkout.ROUND + " for the next change");
        }
    }
}
