import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides what a run of CI checks, prints that, and writes it as lists into a directory. The arguments are that directory, followed by
 * those of {@code .ci/run}.
 */
final class Round {
    /** A generated test takes consecutive seeds, so the first seeds of two rounds lie far apart. */
    private static final int SEEDS_PER_ROUND = 100_000;
    private static final int MOST_COMMITS = 60;
    /** The CPU minutes that the core and one shard of the sweep may take. Proofs and the other steps come on top. */
    private static final int BUDGET = 47;

    private final Checkout checkout;
    private final Inventory inventory;
    private final Shards shards;
    private final List<String> groups = new ArrayList<>();
    private final Set<String> changedFiles;
    private final boolean everything;

    Round(Checkout checkout, List<String> arguments) {
        this.checkout = checkout;
        inventory = new Inventory(checkout);
        shards = new Shards(checkout.rows(Shards.FILE), inventory);
        everything = arguments.equals(List.of("all"));
        if (arguments.isEmpty()) {
            groups.add(Shards.CORE);
            groups.add(Shards.NUMBERS.get((checkout.round() - 1) % Shards.NUMBERS.size()));
        } else if (everything) {
            groups.add(Shards.CORE);
            groups.addAll(Shards.NUMBERS);
        } else if (Shards.NUMBERS.containsAll(arguments)) {
            groups.addAll(arguments);
        } else {
            throw new IllegalArgumentException("expected no argument, \"all\", or shards from 1 to 4; found " + arguments);
        }
        groups.add(Shards.EACH);
        changedFiles = groups.contains(Shards.CORE) ? checkout.changedFiles() : Set.of();
    }

    public static void main(String[] arguments) throws IOException {
        try {
            Round round = new Round(new Checkout(Path.of(".")), List.of(arguments).subList(1, arguments.length));
            round.write(Path.of(arguments[0]));
            round.print();
        } catch (IllegalArgumentException e) {
            System.err.println("ci: " + e.getMessage());
            System.exit(2);
        }
    }

    int seed() {
        return checkout.round() * SEEDS_PER_ROUND;
    }

    List<Check> selected() {
        // A module changes with those that it imports. Proofs are selected on their own.
        Set<String> affected = new HashSet<>(changedFiles);
        affected.addAll(ChangedProofs.importing(checkout, changedFiles));
        affected.removeIf(file -> file.matches("specs/.*_proof\\.tla"));
        return inventory.checks().stream().filter(check -> isDue(check) || inventory.isChanged(check, affected)).toList();
    }

    List<String> changedProofs() {
        return everything ? ChangedProofs.all(checkout) : ChangedProofs.of(checkout, changedFiles);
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
        return groups.contains(shards.group(check));
    }

    private static List<String> names(List<Check> checks, Check.Kind kind) {
        return checks.stream().filter(check -> check.kind() == kind).map(Check::name).toList();
    }

    private void write(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (Check.Kind kind : Check.Kind.values()) {
            Files.write(directory.resolve(kind.word()), names(selected(), kind));
        }
        Files.writeString(directory.resolve("seed"), seed() + "\n");
        Files.write(directory.resolve("excludes"), excludes());
        Files.write(directory.resolve("proof"), changedProofs());
        Files.write(directory.resolve("deep"), deepTurns().stream()
                .map(turn -> turn.module() + " " + turn.type() + " " + turn.first() + " " + turn.count()).toList());
    }

    private void print() {
        List<Check> selected = selected();
        System.out.printf("ci: round %d, seed %d, groups %s%n", checkout.round(), seed(), String.join(", ", groups));
        for (Check.Kind kind : Check.Kind.values()) {
            List<String> names = names(selected, kind).stream().map(name -> name.substring(name.lastIndexOf('.') + 1)).toList();
            System.out.printf("ci: %s (%d): %s%n", kind.word(), names.size(), String.join(" ", names));
        }
        System.out.println("ci: proofs: " + changedProofs().size());

        int common = shards.seconds(Shards.CORE) + shards.seconds(Shards.EACH);
        List<Long> ofShards = Shards.NUMBERS.stream().map(number -> Math.round(shards.seconds(number) / 60.0)).toList();
        List<Check> onlyChanged = selected.stream().filter(check -> !isDue(check)).toList();
        System.out.printf("ci: recorded CPU minutes of the sweep: %.0f in every round and one of the shards %s, against a budget of %d; "
                + "%.0f more for %d changed checks%n", common / 60.0, ofShards, BUDGET, shards.seconds(onlyChanged) / 60.0,
                onlyChanged.size());

        int commits = checkout.git("rev-list", checkout.previousRound() + "..HEAD").size();
        System.out.println("ci: the round has " + commits + " commits, after " + checkout.previousRound());
        if (commits > MOST_COMMITS) {
            System.out.println("ci: warning: the round is " + commits + " commits old; raise " + Checkout.ROUND + " for the next change");
        }
    }
}
