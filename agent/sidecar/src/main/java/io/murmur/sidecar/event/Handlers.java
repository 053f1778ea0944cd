package io.murmur.sidecar.event;

import io.murmur.config.HandlerSpec;
import io.murmur.config.Occasion;
import io.murmur.hierarchical.election.ElectionEvent;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.protocol.event.EventInbox;
import io.murmur.protocol.event.Inquiry;
import io.murmur.protocol.event.SwarmEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.sidecar.health.Troubles;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.Observer;
import io.murmur.telemetry.metric.OutcomeCounts;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the handlers of the configuration, and answers queries. Without handlers it has no thread. Commands come from the
 * configuration alone, never from the API or from other agents.
 */
public final class Handlers implements Observer, AutoCloseable {
    /** An agent that joins learns of members for so long that were there before it. */
    private static final long MEETING_NANOS = 1_000_000_000;

    private final Map<Lane, HandlerQueue> queues = new HashMap<>();
    private @Nullable Long readyNanos;
    private long leader;
    private @Nullable ElectionEvent earlyElection;
    private final OutcomeCounts<HandlerOutcome> runs = new OutcomeCounts<>(HandlerOutcome.class);
    private final OwnAnswers answers = new OwnAnswers();
    private volatile @Nullable Node node;
    private volatile @Nullable EventInbox inbox;
    private boolean closed;

    /**
     * Names a queue. Handlers of the swarm's own changes share one if they have the same command, so that a script never hears of a
     * member's return before its death.
     *
     * @param alone a handler of events or queries, which has a queue to itself
     */
    private record Lane(List<String> run, @Nullable HandlerSpec alone) {
        static Lane of(HandlerSpec handler) {
            return new Lane(handler.run(), handler.on().named() ? handler : null);
        }
    }

    /**
     * Begins to wake handlers.
     *
     * @param events tells which events are for the agent
     */
    public synchronized void begin(Node begun, EventInbox events) {
        inbox = events;
        node = begun;
        begun.patterns().follows(this::pattern);
        // the agent runs already, so it may be in trouble or have a leader by now
        List<Troubles.Report> early = List.copyOf(begun.troubles().now());
        begun.troubles().listen(this::trouble);
        early.forEach(report -> trouble(report, true));
        if (earlyElection != null) {
            elected(earlyElection);
        }
    }

    /** Counts how the commands have ended. An agent without handlers has no counts. */
    public Map<HandlerOutcome, Long> runs() {
        return wanted().isEmpty() ? Map.of() : runs.now();
    }

    private List<HandlerSpec> wanted() {
        Node known = node;
        return known == null ? List.of() : known.config().events().handlers();
    }

    @Override
    public void event(Event event) {
        if (event instanceof Event.LifecycleChanged(Lifecycle stage)) {
            readyNanos = stage == Lifecycle.READY ? Long.valueOf(System.nanoTime()) : null;
        }
        switch (event) {
            case Event.EntryWritten written -> entry(written.entry());
            case Event.EntryApplied applied -> entry(applied.entry());
            case Event.MemberChanged changed when !wanted().isEmpty() -> member(changed);
            case TreeEvent.Elected(int level, long _, ElectionEvent election) when level == 0 -> elected(election);
            default -> {}
        }
    }

    private void member(Event.MemberChanged changed) {
        Status before = changed.before();
        Occasion on = before == null ? metOrJoined(changed.member()) : changed(before, changed.member());
        if (on != null) {
            wake(Occurrence.of(on, changed.member()));
        }
    }

    /** Returns null for a member that was there before this agent. */
    private @Nullable Occasion metOrJoined(Member member) {
        boolean joined = readyNanos != null && System.nanoTime() - readyNanos > MEETING_NANOS;
        return joined && member.status() == Status.ALIVE ? Occasion.MEMBER_JOINED : null;
    }

    private static @Nullable Occasion changed(Status before, Member member) {
        return switch (member.status()) {
            case SUSPECT -> null;
            case DEAD -> before == Status.DEAD ? null : Occasion.MEMBER_DEAD;
            case LEFT -> before == Status.LEFT ? null : Occasion.MEMBER_LEFT;
            case ALIVE -> before.live() ? null : Occasion.MEMBER_RETURNED;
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

    /** @param id of the leader; null for this agent */
    private void leader(long term, @Nullable Long id) {
        Node known = node;
        if (known == null) {
            return;
        }
        long now = id == null ? known.self().id() : id;
        if (now == leader) {
            return; // the same leader in another term is no change
        }
        leader = now;
        Member member = known.view().roster().find(now);
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("leader", member == null ? "" : member.name());
        facts.put("leaderId", HexFormat.of().toHexDigits(now));
        facts.put("term", Long.toString(term));
        facts.put("leads", Boolean.toString(id == null));
        wake(Occurrence.of(Occasion.LEADER_CHANGED, facts));
    }

    private void trouble(Troubles.Report report, boolean begins) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("trouble", report.trouble().name().toLowerCase(Locale.ROOT));
        facts.put("reason", report.reason());
        wake(Occurrence.of(begins ? Occasion.TROUBLE : Occasion.TROUBLE_ENDED, facts));
    }

    private void pattern(Pattern pattern) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("pattern", pattern.kind().word());
        facts.put("subject", pattern.subject());
        facts.put("agents", Integer.toString(pattern.agents()));
        wake(Occurrence.of(Occasion.PATTERN, facts));
    }

    private void entry(Entry entry) {
        EventInbox events = inbox;
        SwarmEvent event = events == null ? null : events.read(entry);
        Node known = node;
        if (event == null || known == null) {
            return;
        }
        Inquiry inquiry = event.inquiry();
        if (inquiry == null) {
            wake(new Occurrence(Occasion.EVENT, event.name(), facts(event, entry)));
        } else if (inquiry.asks(known.self().id())) {
            answer(known, inquiry, new Occurrence(Occasion.QUERY, event.name(), facts(event, entry)));
        }
    }

    private void answer(Node known, Inquiry inquiry, Occurrence query) {
        if (wanted().stream().anyMatch(query::wakes)) {
            wake(query, output -> known.inquiries().answer(known, inquiry, output));
            return;
        }
        // what the answer needs may have to be loaded first, and the loop must not wait for that
        var _ = Thread.startVirtualThread(() -> {
            String answer = answers.to(query.name());
            if (answer != null) {
                known.inquiries().answer(known, inquiry, answer.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    private static Map<String, String> facts(SwarmEvent event, Entry entry) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("name", event.name());
        facts.put("owner", HexFormat.of().toHexDigits(entry.owner()));
        facts.put(Occurrence.PAYLOAD, new String(event.payload().toArray(), StandardCharsets.UTF_8));
        return facts;
    }

    private void wake(Occurrence occurrence) {
        wake(occurrence, output -> {});
    }

    private synchronized void wake(Occurrence occurrence, Consumer<byte[]> answer) {
        List<HandlerSpec> now = wanted();
        List<Lane> lanes = now.stream().map(Lane::of).toList();
        if (!lanes.containsAll(queues.keySet())) { // the configuration has changed
            queues.entrySet().removeIf(queue -> {
                boolean ends = !lanes.contains(queue.getKey());
                if (ends) {
                    queue.getValue().close();
                }
                return ends;
            });
        }
        for (HandlerSpec handler : now) {
            if (!closed && occurrence.wakes(handler)) {
                queues.computeIfAbsent(Lane.of(handler), _ -> new HandlerQueue(runs))
                        .add(handler, occurrence, answer);
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        queues.values().forEach(HandlerQueue::close);
    }
}
