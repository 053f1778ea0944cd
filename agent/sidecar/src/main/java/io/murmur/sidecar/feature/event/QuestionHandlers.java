package io.murmur.sidecar.feature.event;

import io.murmur.config.HandlerSpec;
import io.murmur.config.HandlerTrigger;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.event.QuestionSource.Unanswered;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.proof.Question;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handlers {@code on: question}, and casts their exit codes as votes. Each handler runs one command at a time.
 * It reads its next question from the sources instead of a queue, so it drops none, and skips those that have closed.
 */
public final class QuestionHandlers implements Feature {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.event.QuestionHandlers");

    private final Supplier<List<HandlerSpec>> configured;
    private final HandlerRuns runs;
    private final Supplier<FeatureSignals> signals;
    private final InstantSource clock;
    private final List<QuestionSource> sources = new ArrayList<>();

    /** The threads of the handlers that have work. */
    private final Map<HandlerSpec, Thread> workers = new HashMap<>();

    /** The unanswered questions for which a command has started. */
    private final Set<Task> started = new HashSet<>();

    /** The choices whose ballots could not be persisted. They are cast again, without another run. */
    private final Map<Task, Integer> unsaved = new HashMap<>();

    private boolean closed;

    private record Task(QuestionSource source, Unanswered open) {
        String shortId() {
            return open.id().hex().substring(0, 12);
        }
    }

    QuestionHandlers(
            Supplier<List<HandlerSpec>> configured,
            HandlerRuns runs,
            Supplier<FeatureSignals> signals,
            InstantSource clock) {
        this.configured = configured;
        this.runs = runs;
        this.signals = signals;
        this.clock = clock;
    }

    /** Adds a source. Its questions follow those of earlier sources. */
    public synchronized void add(QuestionSource source) {
        sources.add(source);
    }

    @Override
    public synchronized void tick() {
        List<HandlerSpec> handlers = handlers();
        workers.forEach((handler, worker) -> {
            if (!handlers.contains(handler)) { // the configuration was reloaded
                worker.interrupt();
            }
        });
        if (closed || handlers.isEmpty()) {
            return;
        }
        Set<Task> open = new HashSet<>(tasks());
        started.retainAll(open);
        unsaved.keySet().retainAll(open);
        for (Task task : open) {
            HandlerSpec handler = handlerOf(task, handlers);
            if (handler != null && (!started.contains(task) || unsaved.containsKey(task))) {
                workers.computeIfAbsent(
                        handler,
                        _ -> Thread.ofPlatform().name("murmur-handler").daemon().start(() -> work(handler)));
            }
        }
    }

    private List<HandlerSpec> handlers() {
        return configured.get().stream()
                .filter(handler -> handler.on() == HandlerTrigger.QUESTION)
                .toList();
    }

    private List<Task> tasks() {
        long nowMillis = clock.millis();
        return sources.stream()
                .flatMap(source -> source.unanswered().stream().map(open -> new Task(source, open)))
                .filter(task -> task.open().question().endMillis() > nowMillis)
                .toList();
    }

    /** Returns the first handler that matches, since an agent has one vote. */
    private static @Nullable HandlerSpec handlerOf(Task task, List<HandlerSpec> handlers) {
        return handlers.stream()
                .filter(handler -> task.open().question().text().startsWith(handler.name()))
                .findFirst()
                .orElse(null);
    }

    private void work(HandlerSpec handler) {
        try {
            takeUnsaved().forEach((task, choice) -> cast(handler, task, choice, true));
            for (Task task = next(handler); task != null; task = next(handler)) {
                run(handler, task);
            }
        } finally {
            retire(handler);
        }
    }

    private synchronized Map<Task, Integer> takeUnsaved() {
        Map<Task, Integer> taken = Map.copyOf(unsaved);
        unsaved.clear();
        return taken;
    }

    private synchronized @Nullable Task next(HandlerSpec handler) {
        List<HandlerSpec> handlers = Thread.currentThread().isInterrupted() ? List.of() : handlers();
        for (Task task : tasks()) {
            if (handler.equals(handlerOf(task, handlers)) && started.add(task)) {
                return task;
            }
        }
        return null;
    }

    private synchronized void retire(HandlerSpec handler) {
        workers.remove(handler);
    }

    synchronized boolean isIdle() {
        return workers.isEmpty();
    }

    private void run(HandlerSpec handler, Task task) {
        List<String> choices = task.open().question().choices();
        List<String> byCode = byExitCode(choices);
        String consequence = ", so it casts no vote on question " + task.shortId();
        CommandRun.Result result =
                runs.run(handler, occurrence(task, byCode), signals.get(), byCode.size() - 1, consequence);
        if (result != null) {
            cast(handler, task, choices.indexOf(byCode.get(result.code())) + 1, false);
        } else if (Thread.currentThread().isInterrupted()) {
            release(task);
        }
    }

    /** Leaves a question to the handler that replaces an interrupted one. */
    private synchronized void release(Task task) {
        started.remove(task);
    }

    /** The default choices come first. Otherwise an author could reorder them, and a failed check would accept. */
    private static List<String> byExitCode(List<String> choices) {
        return Stream.concat(Question.YES_OR_NO.stream().filter(choices::contains), choices.stream())
                .distinct()
                .toList();
    }

    private static Occurrence occurrence(Task task, List<String> byCode) {
        Unanswered open = task.open();
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("question", open.id().hex());
        fields.put("electorate", task.source().electorate());
        fields.put("author", Encodings.hex(open.author()));
        fields.put("endMillis", Long.toString(open.question().endMillis()));
        fields.put("text", open.question().text());
        for (int code = 0; code < byCode.size(); code++) {
            fields.put("choice" + code, byCode.get(code));
        }
        return Occurrence.of(HandlerTrigger.QUESTION, fields);
    }

    private void cast(HandlerSpec handler, Task task, int choice, boolean isRetry) {
        VoteOutcome outcome = task.source().vote(task.open().id(), choice);
        if (outcome == VoteOutcome.NOT_SAVED) {
            retain(task, choice);
            if (isRetry) {
                return;
            }
        }
        String end = switch (outcome) {
            case CAST -> "";
            case NO_SUCH_QUESTION, NO_SUCH_CHOICE -> ", but the question has closed";
            case NOT_A_VOTER, BARRED -> ", but this agent has no vote";
            case ANSWERED -> ", but this agent has already given a different answer";
            case NOT_SAVED -> ", but the ballot could not be persisted; retrying";
        };
        LOG.log(
                outcome == VoteOutcome.NOT_SAVED ? Level.WARNING : Level.INFO,
                "{0} chose {1} for question {2}{3}",
                HandlerRuns.title(handler),
                task.open().question().choices().get(choice - 1).replaceAll("\\R", " "),
                task.shortId(),
                end);
    }

    private synchronized void retain(Task task, int choice) {
        unsaved.put(task, choice);
    }

    /** Kills the running commands. */
    @Override
    public synchronized void close() {
        closed = true;
        workers.values().forEach(Thread::interrupt);
    }
}
