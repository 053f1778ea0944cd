package io.murmur.sidecar.feature.event;

import io.murmur.config.HandlerSpec;
import io.murmur.config.HandlerTrigger;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TopEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.protocol.event.EventInbox;
import io.murmur.protocol.event.QueryHeader;
import io.murmur.protocol.event.SwarmEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.schema.MurmurAttributes.QueryResponder;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.telemetry.FeatureSignals;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Triggers the configured handlers and responds to queries. Starts no thread unless a handler is configured. Commands
 * come only from the configuration, never from the API or other agents.
 */
public final class Handlers implements Observer, AutoCloseable {
    /**
     * Members that appear this soon after the agent becomes ready were already in the swarm, and do not count as joins.
     */
    private static final long INITIAL_SYNC_NANOS = 1_000_000_000;

    /** The age of a query is measured across two clocks, which may differ by this much. */
    private static final long SKEW_MILLIS = 2_000;

    private final Map<QueueKey, HandlerQueue> queues = new HashMap<>();
    private @Nullable Long readyNanos;
    private long leader;
    private @Nullable ElectionEvent earlyElection;
    private final HandlerRuns runs = new HandlerRuns();
    private final BuiltInQueries builtIn = new BuiltInQueries();
    private final QueryPrograms programs = new QueryPrograms(System::nanoTime);
    private volatile @Nullable Node node;
    private volatile @Nullable EventInbox inbox;
    private volatile FeatureSignals signals = FeatureSignals.NONE;
    private boolean closed;

    /**
     * Identifies a queue. Handlers of swarm changes share a queue if they have the same command, so that a script never
     * sees a member's return before its death.
     *
     * @param exclusive an event or query handler, which has its own queue; otherwise null
     */
    private record QueueKey(List<String> run, @Nullable HandlerSpec exclusive) {
        static QueueKey of(HandlerSpec handler) {
            return new QueueKey(handler.run(), handler.on().named() ? handler : null);
        }
    }

    /**
     * Starts triggering handlers.
     *
     * @param events selects the events that are addressed to this agent
     */
    public synchronized void start(Node started, EventInbox events, FeatureSignals recorder) {
        signals = recorder;
        inbox = events;
        node = started;
        started.patterns().addListener(this::pattern);
        // the agent is already running, so replay its current troubles and leader
        List<Troubles.Report> early = List.copyOf(started.troubles().active());
        started.troubles().listen(this::trouble);
        early.forEach(report -> trouble(report, true));
        if (earlyElection != null) {
            elected(earlyElection);
        }
    }

    /** Returns the number of runs by outcome, or an empty map if no handlers are configured. */
    public Map<HandlerOutcome, Long> runs() {
        return configured().isEmpty() ? Map.of() : runs.counts();
    }

    /** Creates the feature that runs the handlers of questions. Its runs count as those of other handlers do. */
    public QuestionHandlers questions() {
        return new QuestionHandlers(this::configured, runs, () -> signals, InstantSource.system());
    }

    HandlerRuns runner() {
        return runs;
    }

    /** Returns the programs that answer queries. They take precedence over handlers and built-in queries. */
    public QueryPrograms programs() {
        return programs;
    }

    List<HandlerSpec> configured() {
        Node running = node;
        return running == null ? List.of() : running.config().events().handlers();
    }

    @Override
    public void event(Event event) {
        if (event instanceof Event.LifecycleChanged(Lifecycle stage)) {
            readyNanos = stage == Lifecycle.READY ? Long.valueOf(System.nanoTime()) : null;
        }
        switch (event) {
            case Event.EntryWritten written -> entry(written.entry());
            case Event.EntryApplied applied -> entry(applied.entry());
            case Event.MemberChanged changed when !configured().isEmpty() -> member(changed);
            case TreeEvent.Elected(int level, long _, ElectionEvent election) when level == 0 -> elected(election);
            case TopEvent.GroupLost(MissingGroup group) -> groupLost(group);
            case TopEvent.GroupResolved(long group, boolean forgotten) -> groupResolved(group, forgotten);
            default -> {}
        }
    }

    private void member(Event.MemberChanged changed) {
        Status before = changed.before();
        HandlerTrigger on = before == null ? firstSeen(changed.member()) : changed(before, changed.member());
        if (on != null) {
            trigger(Occurrence.of(on, changed.member()));
        }
    }

    /** Returns null for a member that was in the swarm before this agent. */
    private @Nullable HandlerTrigger firstSeen(Member member) {
        boolean joined = readyNanos != null && System.nanoTime() - readyNanos > INITIAL_SYNC_NANOS;
        return joined && member.status() == Status.ALIVE ? HandlerTrigger.MEMBER_JOINED : null;
    }

    private static @Nullable HandlerTrigger changed(Status before, Member member) {
        return switch (member.status()) {
            case SUSPECT -> null;
            case DEAD -> before == Status.DEAD ? null : HandlerTrigger.MEMBER_DEAD;
            case LEFT -> before == Status.LEFT ? null : HandlerTrigger.MEMBER_LEFT;
            case ALIVE -> before.live() ? null : HandlerTrigger.MEMBER_RETURNED;
        };
    }

    private synchronized void elected(ElectionEvent election) {
        if (node == null
                && (election instanceof ElectionEvent.BecameLeader || election instanceof ElectionEvent.Followed)) {
            earlyElection = election;
        }
        switch (election) {
            case ElectionEvent.BecameLeader(long term, long _) -> leader(term, null);
            case ElectionEvent.Followed(long term, long leader) -> leader(term, leader);
            default -> {}
        }
    }

    /** @param id the leader's id; null for this agent */
    private void leader(long term, @Nullable Long id) {
        Node running = node;
        if (running == null) {
            return;
        }
        long now = id == null ? running.self().id() : id;
        if (now == leader) {
            return; // a re-election is not a change of leader
        }
        leader = now;
        Member member = running.view().roster().find(now);
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("leader", member == null ? "" : member.name());
        fields.put("leaderId", Encodings.hex(now));
        fields.put("term", Long.toString(term));
        fields.put("leads", Boolean.toString(id == null));
        trigger(Occurrence.of(HandlerTrigger.LEADER_CHANGED, fields));
    }

    private void groupLost(MissingGroup lost) {
        Contact last = lost.last();
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("group", Encodings.hex(lost.group()));
        fields.put("sinceMillis", Long.toString(lost.sinceMillis()));
        fields.put("leaderId", last == null ? "" : Encodings.hex(last.id()));
        fields.put("leaderAddress", last == null ? "" : Addresses.text(last.address()));
        trigger(Occurrence.of(HandlerTrigger.GROUP_LOST, fields));
    }

    private void groupResolved(long group, boolean forgotten) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("group", Encodings.hex(group));
        fields.put("outcome", forgotten ? "forgotten" : "returned");
        trigger(Occurrence.of(HandlerTrigger.GROUP_RESOLVED, fields));
    }

    private void trouble(Troubles.Report report, boolean raised) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("trouble", Encodings.lower(report.trouble()));
        fields.put("reason", report.reason());
        trigger(Occurrence.of(raised ? HandlerTrigger.TROUBLE : HandlerTrigger.TROUBLE_ENDED, fields));
    }

    private void pattern(Pattern pattern) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("pattern", pattern.kind().word());
        fields.put("subject", pattern.subject());
        fields.put("agents", Integer.toString(pattern.agents()));
        trigger(Occurrence.of(HandlerTrigger.PATTERN, fields));
    }

    private void entry(Entry entry) {
        EventInbox events = inbox;
        SwarmEvent event = events == null ? null : events.read(entry);
        Node running = node;
        if (event == null || running == null) {
            return;
        }
        QueryHeader inquiry = event.query();
        if (inquiry == null) {
            trigger(
                    new Occurrence(HandlerTrigger.EVENT, event.name(), fields(event, entry)),
                    signals.causedBy(entry),
                    output -> {});
        } else if (inquiry.selects(running.self().id())) {
            answer(running, entry, event, inquiry);
        }
    }

    private void answer(Node running, Entry entry, SwarmEvent event, QueryHeader inquiry) {
        long author = entry.owner();
        long expiryMillis = Version.millis(entry.version()) + inquiry.timeoutMillis() + SKEW_MILLIS;
        Occurrence query = new Occurrence(HandlerTrigger.QUERY, event.name(), fields(event, entry), expiryMillis);
        FeatureSignals caused = signals.causedBy(entry);
        long startNanos = System.nanoTime();
        BiConsumer<QueryResponder, byte[]> respond = (responder, text) -> {
            running.queries().respond(running, author, inquiry, text);
            caused.responded(responder, System.nanoTime() - startNanos);
        };
        long timeoutMillis = Math.min(inquiry.timeoutMillis(), expiryMillis - running.wallMillis(running.nowNanos()));
        if (programs.dispatch(
                event, author, timeoutMillis, caused, text -> respond.accept(QueryResponder.PROGRAM, text))) {
            return;
        }
        if (configured().stream().anyMatch(query::matches)) {
            trigger(query, caused, output -> respond.accept(QueryResponder.HANDLER, output));
            return;
        }
        // a built-in response may have to load classes, which must not block the event loop
        TaskThreads.start(() -> {
            String answer = builtIn.respond(query.name());
            if (answer != null) {
                respond.accept(QueryResponder.BUILT_IN, answer.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    private static Map<String, String> fields(SwarmEvent event, Entry entry) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("name", event.name());
        fields.put("owner", Encodings.hex(entry.owner()));
        fields.put(Occurrence.PAYLOAD, event.payload().text());
        return fields;
    }

    private void trigger(Occurrence occurrence) {
        trigger(occurrence, signals, output -> {});
    }

    private synchronized void trigger(Occurrence occurrence, FeatureSignals caused, Consumer<byte[]> answer) {
        List<HandlerSpec> now = configured();
        List<QueueKey> keys = now.stream().map(QueueKey::of).toList();
        if (!keys.containsAll(queues.keySet())) { // the configuration was reloaded
            queues.entrySet().removeIf(queue -> {
                boolean removed = !keys.contains(queue.getKey());
                if (removed) {
                    queue.getValue().close();
                }
                return removed;
            });
        }
        for (HandlerSpec handler : now) {
            if (!closed && occurrence.matches(handler)) {
                queues.computeIfAbsent(QueueKey.of(handler), _ -> new HandlerQueue(runs))
                        .add(handler, occurrence, caused, answer);
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        queues.values().forEach(HandlerQueue::close);
    }
}
