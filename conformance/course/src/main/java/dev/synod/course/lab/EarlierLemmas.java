package dev.synod.course.lab;

import dev.synod.files.OutputFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A version of a bundled module of lemmas that generated labs name by its path, and that a later release changed.
 * Such a lab does not record its release. But it was cut from that release's proof, and so has a line that the labs of
 * no later release have. New labs contain their modules, and a test compares what older ones get with their release.
 *
 * @param module  the path in the directory of specifications
 * @param release the last release that had this version
 * @param inLab   a text that only the labs made with this version have, in their starter or reference
 * @param later   a name that only the later versions have
 */
@NullMarked
record EarlierLemmas(String module, String release, String inLab, String later) {
    private static final String TREE = "traversal/lib/ParentTree_proof.tla";
    private static final List<EarlierLemmas> ALL = List.of(
            new EarlierLemmas("election/lib/RingDistance_proof.tla", "1235888c", "ASSUME Cycle == IsCycle(Node, Succ)",
                    "Rings_proof"),
            new EarlierLemmas(TREE, "1235888c", "THEOREM BuildsASpanningTree == Spec => []Spans", "NoCrossEdge"),
            new EarlierLemmas(TREE, "8730d86a", "THEOREM BuildsASpanningTree == Spec => []SpanningTree",
                    "NoCrossEdge"));
    /** The one-line definitions that modules have gained since labs last named them. A student's may have that name. */
    private static final Map<String, String> GAINED = Map.of("paxos/multi-paxos/MultiPaxos.tla", "LogsGrow");

    /** Replaces the copies in a directory by the versions that the lab's students were given. */
    static void restore(Lab lab, Path copies) throws IOException {
        for (Map.Entry<String, String> gained : GAINED.entrySet()) {
            Path copy = copies.resolve(gained.getKey());
            if (Files.isRegularFile(copy)) {
                String definition = "(?m)^(\\\\\\*.*\\R)*" + gained.getValue() + " ==.*\\R";
                OutputFile.writeString(copy, Files.readString(copy).replaceFirst(definition, ""));
            }
        }
        for (EarlierLemmas version : ALL) {
            Path copy = copies.resolve(version.module);
            // A teacher's own copy of an earlier version stays.
            boolean isLater = Files.isRegularFile(copy) && Files.readString(copy).contains(version.later);
            if (isLater && version.wasGivenWith(lab)) {
                OutputFile.write(copy, version.text(copy));
            }
        }
    }

    private boolean wasGivenWith(Lab lab) {
        return lab.specifications().contains(module)
                && Stream.of(Lab.texts(lab.starter().resolve("specs")), lab.reference())
                        .flatMap(files -> files.values().stream()).anyMatch(text -> text.contains(inLab));
    }

    private byte[] text(Path copy) throws IOException {
        String resource = "earlier/" + release + "/" + copy.getFileName() + ".txt";
        try (InputStream in = Objects.requireNonNull(EarlierLemmas.class.getResourceAsStream(resource), resource)) {
            return in.readAllBytes();
        }
    }
}
