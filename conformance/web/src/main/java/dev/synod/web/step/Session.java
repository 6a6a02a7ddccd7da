package dev.synod.web.step;

import dev.synod.engine.State;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.Ways;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.simulation.ManualRun;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.trace.TraceFormatException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Executes the commands of the page. Each is a JSON object with a {@code command}; the answer has the new view, or an {@code error}. */
@NullMarked
public final class Session {
    private static final Duration OPENING = Duration.ofMinutes(10);
    private static final int MOST_RANDOM = 10_000;

    /** A run of a lecture that was left at its end, for the run that follows it. */
    private record Left(StepTarget target, Display display, RunTree.Node end, Subject subject, TakenSteps taken) {
    }

    private final Deque<Left> earlier = new ArrayDeque<>();
    private StepTarget target;
    private Display display;
    private Slides slides;
    private Cursor cursor;
    private TakenSteps taken = new TakenSteps();
    private Watches watches;
    private SearchForm form;
    private List<String> stamps;
    /** Counts the loads, so that the page knows when the sources have changed. */
    private int loads;
    /** Why the files as they are now cannot be loaded. */
    private @Nullable String broken;
    private @Nullable PathSearch search;

    /** Opens a target. */
    public Session(StepTarget target) {
        this(target, Display.DEFAULT);
    }

    /** Opens a target, of which the page shows what the user has asked for. */
    public Session(StepTarget target, Display display) {
        Subject subject = Limits.call(OPENING, () -> Subjects.open(target));
        show(target, display, subject, subject.start(), new Watches(subject));
    }

    private void show(StepTarget opened, Display asked, Subject subject, RunTree.Node node, Watches watched) {
        slides = Limits.call(Limits.REQUEST, () -> new Slides(subject, watched, asked));
        form = Limits.call(Limits.REQUEST, () -> SearchForm.of(subject));
        subject.sources().showMethods(asked.code());
        target = opened;
        display = asked;
        watches = watched;
        stamps = stamps(subject);
        cursor = Cursor.at(subject, node);
        loads++;
    }

    /** Returns the current run as one HTML page with the lecture view. */
    public synchronized String export() {
        RunTree.Node end = endOfRun();
        return Limits.call(OPENING, () -> LectureFile.of(target, cursor.subject, slides, end));
    }

    /** Executes a command. Any command but {@code poll} first ends a running search. */
    public synchronized ObjectNode execute(JsonNode request) {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        String command = request.path("command").asString("");
        try {
            long before = cursor.list;
            if (search != null && (search.isDone() || !command.equals("poll"))) {
                endSearch(search, answer);
            }
            if (search == null) {
                reloadIfChanged(answer);
            }
            execute(command, request, answer);
            if (!command.equals("poll") || cursor.list != before || request.path("list").asLong(0) != before) {
                answer.set("view", Limits.call(Limits.REQUEST, () -> view(request, answer)));
            }
            if (command.equals("find")) {
                // Only now, because the search and the view cannot evaluate at the same time.
                search = find(request);
            }
        } catch (StepException | SpecException | FailedMachineException | UnusableInputException e) {
            answer.put("error", e.getMessage());
        }
        if (search != null) {
            answer.putObject("search").put("states", search.states()).put("limit", search.most());
        }
        if (request.path("loads").asInt(0) != loads) {
            answer.set("sources", cursor.subject.sources().json());
        }
        return answer.put("loads", loads).put("broken", broken);
    }

    private PathSearch find(JsonNode request) {
        Expressions.Parsed goal = watches.parse(request.path("text").asString(""));
        String bounds = request.path("bounds").asString(form.bounds());
        BoundedQuestion question;
        try {
            question = Limits.call(Limits.REQUEST, () -> new BoundedQuestion(cursor.subject, goal, bounds));
        } catch (StepException e) {
            throw new StepException("Correct the bounds. " + e.getMessage());
        }
        Duration time = Duration.ofSeconds(Math.max(1, request.path("seconds").asInt(Integer.MAX_VALUE)));
        return new PathSearch(cursor.subject, cursor.node, goal, question,
                new PathSearch.Effort(Math.max(1, request.path("limit").asInt(0)), time));
    }

    private ObjectNode view(JsonNode request, ObjectNode answer) {
        ObjectNode view = new SessionView(cursor, watches).json(request.path("filter").asString(""), request.path("offset").asInt(0))
                .put("hasEarlier", !earlier.isEmpty()).put("bounds", form.bounds());
        ArrayNode invalid = view.putArray("invalid");
        taken.invalid().forEach(step -> invalid.addObject().put("id", step.from().id).put("text", step.text()));
        form.goals().forEach(view.putArray("goals")::add);
        if (!request.path("lecture").asBoolean(false) || cursor.node.isRoot()) {
            return view.set("picture", slides.picture(cursor.node));
        }
        try {
            view.set("slide", slides.at(cursor.node));
        } catch (StepException e) {
            answer.put("error", e.getMessage());
        }
        return view;
    }

    private void execute(String command, JsonNode request, ObjectNode answer) {
        String text = request.path("text").asString("");
        RunTree.Node node = cursor.node;
        switch (command) {
            case "view", "poll", "cancel", "find" -> { }
            case "go" -> go(request.has("step") ? atStep(request.get("step").asInt(0)) : tree().node(request.path("id").asInt(-1)));
            case "back" -> move(request, () -> back(request.path("lecture").asBoolean(false)));
            case "forward" -> move(request, this::forward);
            case "take" -> take(item(cursor.listed.moves(), request));
            case "all" -> cursor = cursor.restricted(cursor.all, "");
            case "try" -> attempt(request.path("action").asString(""), request.path("values"), answer);
            case "evaluate" -> {
                Expressions.Parsed parsed = watches.parse(text);
                BoundedExpression.Result result = Limits.call(Limits.EXPRESSION, () -> new BoundedExpression(parsed).at(node));
                answer.put("value", Limits.call(Limits.EXPRESSION, () -> ValueText.of(result.value()))).put("bounded", result.bound());
            }
            case "watch" -> watches.add(text);
            case "unwatch" -> watches.remove(text);
            case "random" -> random(request, answer);
            case "deliver", "drop", "duplicate" -> message(command, item(machines().messages(), request).letter());
            case "crash", "restart" -> node(command, machines().ensemble().position(item(machines().ensemble().nodes(), request)));
            case "save" -> answer.put("file", Limits.call(Limits.REQUEST, () -> RunFile.of(cursor.subject, endOfRun())));
            case "export" -> answer.put("file", export());
            default -> throw new StepException("There is no command \"" + command + "\".");
        }
    }

    /** The lecture view stops at the initial state, and the other one goes back to the choice among them. */
    private void back(boolean lecture) {
        if (cursor.node.depth <= 0 && !earlier.isEmpty()) {
            Left left = earlier.pop();
            show(left.target(), left.display(), left.subject(), left.end(), new Watches(left.subject()));
            taken = left.taken();
        } else {
            go(cursor.node.depth < (lecture ? 1 : 0) ? cursor.node : cursor.node.parent());
        }
    }

    private void move(JsonNode request, Runnable oneStep) {
        do {
            oneStep.run();
        } while (request.path("lecture").asBoolean(false) && slides.skips(cursor.node));
    }

    private void forward() {
        Optional<StepTarget> sequel = cursor.subject.sequel(cursor.node).map(target::sequel);
        if (sequel.isPresent()) {
            Subject subject = Limits.call(OPENING, () -> Subjects.open(sequel.get()));
            earlier.push(new Left(target, display, cursor.node, cursor.subject, taken));
            show(sequel.get(), Display.DEFAULT, subject, subject.start(), new Watches(subject));
            taken = new TakenSteps();
        } else {
            go(cursor.subject.next(cursor.node).orElse(cursor.node));
        }
    }

    private RunTree tree() {
        return cursor.subject.tree();
    }

    private RunTree.Node endOfRun() {
        if (cursor.node.last().isRoot()) {
            throw new StepException("Choose an initial state first.");
        }
        return cursor.node.last();
    }

    private RunTree.Node atStep(int step) {
        List<RunTree.Node> run = endOfRun().path();
        return run.get(Math.max(0, Math.min(step, run.size() - 1)));
    }

    private ManualRun<?, ?> machines() {
        ManualRun<?, ?> machines = cursor.node.position().machines();
        if (machines == null) {
            throw new StepException("Only an algorithm has messages and nodes.");
        }
        return machines;
    }

    private <T> T item(List<T> items, JsonNode request) {
        int index = request.path("index").asInt(-1);
        if (request.path("list").asLong(0) != cursor.list || index < 0 || index >= items.size()) {
            throw new StepException("The run has changed since this was shown. Choose again.");
        }
        return items.get(index);
    }

    private void go(RunTree.Node node) {
        tree().visit(node);
        cursor = Cursor.at(cursor.subject, node);
    }

    private void take(Move move) {
        take(List.of(move));
    }

    private void take(List<Move> moves) {
        RunTree.Node node = cursor.node;
        for (Move move : moves) {
            node = tree().take(node, move);
        }
        go(node);
    }

    /** Takes the only one of some moves, or lists them. */
    private void offer(Choices choices, String what, String none) {
        if (choices.moves().isEmpty()) {
            throw new StepException(none);
        } else if (choices.moves().size() == 1) {
            take(choices.moves().get(0));
        } else {
            cursor = cursor.restricted(choices, what);
        }
    }

    private void message(String command, Letter letter) {
        if (command.equals("deliver")) {
            offer(cursor.all.only(move -> move.code() != null && move.code().received().contains(letter)), "receiving the message",
                    "The message cannot arrive now: its receiver is down, has no action that accepts it, or must receive another first.");
        } else {
            take(cursor.subject.code().fault(cursor.node.position(), command.equals("drop") ? Move.Kind.DROP : Move.Kind.DUPLICATE, letter)
                    .orElseThrow(() -> new StepException("This network does not " + command + " the message.")));
        }
    }

    private void node(String command, int node) {
        if (command.equals("crash")) {
            offer(cursor.all.only(move -> move.code() != null && move.code().node() == node && move.code().kind() == Ways.Kind.CRASH),
                    "a crash of the node", "This node cannot crash now.");
        } else {
            take(cursor.subject.code().restart(cursor.node.position(), node)
                    .orElseThrow(() -> new StepException("This node cannot restart.")));
        }
    }

    /** Lists the steps of an action with some values given, or says why it has none. */
    private void attempt(String action, JsonNode values, ObjectNode answer) {
        Stepping stepping = cursor.subject.stepping();
        LoadedSpecification specification = stepping.specification();
        RunTree.Node node = cursor.node;
        State state = node.isRoot() ? specification.unknown() : node.position().state();
        Map<String, Value> given = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> value : values.properties()) {
            String name = value.getKey();
            if ((node.isRoot() || name.endsWith("'")) && !specification.variables().containsKey(name.replaceFirst("'$", ""))) {
                throw new StepException("There is no variable " + name + ".");
            }
            given.put(name, Limits.call(Limits.EXPRESSION, () -> watches.expressions().argument(value.getValue().asString(""), state)));
        }
        Choices found = Limits.call(Limits.REQUEST, () -> node.isRoot() ? stepping.initial(given)
                : stepping.moves(node.position(), action, given, false));
        ObjectNode why = answer.putObject("why").put("action", action).put("open", found.open().get(action));
        if (!found.moves().isEmpty()) {
            cursor = cursor.restricted(found, Move.step(action, given, state).label());
        } else if (node.isRoot()) {
            why.put("text", found.open().isEmpty() ? "No initial state has these values." : null);
        } else {
            Limits.call(Limits.EXPRESSION, () -> new ModelEvaluator(specification.loaded())
                    .whyDisabled(state, action, SpecStepping.arguments(given), new SpecStepping(specification).partial(given, "'")))
                    .ifPresentOrElse(obstacle -> why.set("obstacle", SessionView.obstacle(cursor.subject, obstacle)),
                            () -> why.put("text", !found.open().isEmpty() ? null : "The specification allows it, but the code has no such "
                                    + "step now. Its node may be down, or the message may not be in flight."));
        }
    }

    private void random(JsonNode request, ObjectNode answer) {
        int count = Math.max(1, Math.min(MOST_RANDOM, request.path("count").asInt(1)));
        long seed = request.hasNonNull("seed") ? request.get("seed").asLong(0) : new SplittableRandom().nextInt(1_000_000);
        Cursor from = cursor;
        List<Move> moves = Limits.call(Limits.REQUEST, () -> {
            SplittableRandom random = new SplittableRandom(seed);
            List<Move> drawn = new ArrayList<>();
            for (List<Move> next = from.all.moves(); !next.isEmpty();) {
                Move move = RandomPaths.draw(next, random);
                drawn.add(move);
                next = drawn.size() == count ? List.of() : from.subject.stepping().moves(move.to(), null, Map.of(), false).moves();
            }
            return drawn;
        });
        take(moves);
        answer.put("message", "Took " + Words.of(moves.size(), "random step") + " with seed " + seed + ".");
    }

    private void endSearch(PathSearch running, ObjectNode answer) {
        boolean done = running.isDone();
        search = null;
        PathSearch.Result result = running.finish();
        if (done && result.path() != null) {
            take(result.path());
        }
        answer.put("message", done || result.path() == null ? result.text() : "The search was cancelled.").put("goal", running.goal());
    }

    private void reloadIfChanged(ObjectNode answer) {
        List<String> now = stamps(cursor.subject);
        if (now.equals(stamps)) {
            return;
        }
        stamps = now;
        try {
            Subject subject = Limits.call(OPENING, () -> Subjects.open(target));
            TakenSteps.Reloaded kept = Limits.call(OPENING, () -> taken.retake(cursor.subject, cursor.node, subject));
            boolean sameFiles = subject.files().equals(cursor.subject.files());
            show(target, display, subject, kept.at(), watches.in(subject));
            taken = kept.steps();
            if (sameFiles) {
                // A file may have changed again while it was loaded.
                stamps = now;
            }
            broken = null;
            answer.put("message", kept.text());
        } catch (StepException | SpecException | UnusableInputException | TraceFormatException | UncheckedIOException e) {
            broken = e.getMessage();
        }
    }

    private static List<String> stamps(Subject subject) {
        return subject.files().stream().map(file -> {
            try {
                return Files.getLastModifiedTime(file) + " " + Files.size(file);
            } catch (IOException e) {
                // An editor may replace the file in two steps.
                return "";
            }
        }).toList();
    }
}
