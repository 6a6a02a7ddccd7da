import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.zip.CRC32;

/** Something that a round of CI runs or leaves out as a whole. */
record Check(Kind kind, String name) {
    static final int SHARDS = 4;

    enum Kind {
        /** The tests of a class that are tagged {@code sweep} or {@code environment}. */
        CLASS,
        /** A specification's quick models, its audit, and its cases in the test classes that use {@code AlgorithmSample}. */
        ALGORITHM,
        /** The grading of a lab's sample solutions. */
        LAB,
        /** A bundled proof, by its path. */
        PROOF,
        /** A script that {@code .ci/run} calls. */
        SCRIPT;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns a number from 1 to {@link #SHARDS}. The proofs of a directory cite each other, so they stay together. */
    int shard() {
        String key = kind == Kind.PROOF ? ChangedProofs.directory(name) : name;
        CRC32 hash = new CRC32();
        hash.update(key.getBytes(StandardCharsets.UTF_8));
        return (int) (hash.getValue() % SHARDS) + 1;
    }
}
