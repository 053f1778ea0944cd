package io.murmur.protocol.pattern;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects swarm-wide patterns in one agent's event stream. Detection runs on incoming events, at most once per second,
 * so it needs no timer. Detectors are allocated only when there is relevant input.
 */
public final class SwarmPatterns {
    /** A pattern ends after it has not been seen for this long, so that a flapping pattern is reported once. */
    static final long HOLD_MILLIS = 60_000;

    static final long CHECK_MILLIS = 1_000;

    private final IntSupplier live;
    private final Listener listener;
    private final List<Seen> seen = new ArrayList<>();
    private final CascadeDetector failures = new CascadeDetector();
    private @Nullable LockstepDetector lockstep;
    private @Nullable Topics topics;
    private long checkedMillis;

    /** Receives the start and end of each pattern. */
    public interface Listener {
        /** Called when a pattern is first detected. */
        void started(Pattern pattern);

        /** Called when an active pattern has not been seen for a while. */
        void ended(Pattern pattern);
    }

    /** An active pattern, and when it was last seen. */
    private record Seen(Pattern pattern, long lastMillis) {}

    /**
     * Creates a detector.
     *
     * @param live supplies the number of live members, including this agent
     */
    public SwarmPatterns(IntSupplier live, Listener listener) {
        this.live = live;
        this.listener = listener;
    }

    /**
     * Handles one of the agent's events.
     *
     * @param nowMillis monotonic time
     */
    public void observe(long nowMillis, Event event) {
        switch (event) {
            case Event.EntryApplied applied ->
                written(nowMillis, applied.entry(), applied.delayNanos() < LockstepDetector.ARRIVAL_NANOS);
            case Event.EntryWritten written -> written(nowMillis, written.entry(), true);
            case Event.MemberChanged changed -> changed(nowMillis, changed);
            default -> {}
        }
        if (nowMillis - checkedMillis >= CHECK_MILLIS) {
            checkedMillis = nowMillis;
            detect(nowMillis);
        }
    }

    /** Returns the active patterns. */
    public List<Pattern> current() {
        return seen.stream().map(Seen::pattern).toList();
    }

    /** @param fresh whether the write is recent, as opposed to one caught up on after a join or partition */
    private void written(long nowMillis, Entry entry, boolean fresh) {
        OwnedName name = entry.isOwned() ? OwnedName.read(entry.keyBytes()) : null;
        if (name != null && name.isReserved()) {
            return; // internal entries are written on the agents' own schedule
        }
        if (fresh) {
            lockstep = lockstep == null ? new LockstepDetector() : lockstep;
            lockstep.wrote(nowMillis, entry);
        }
        if (name != null && name.writers().size() == 1) {
            topics = topics == null ? new Topics() : topics;
            topics.wrote(nowMillis, name, entry);
        }
    }

    private void changed(long nowMillis, Event.MemberChanged change) {
        Member member = change.member();
        failures.changed(nowMillis, member, change.before());
        if (topics != null && !member.status().live()) {
            topics.remove(member.id());
        }
    }

    private void detect(long nowMillis) {
        List<Pattern> found = new ArrayList<>();
        failures.detect(nowMillis, live.getAsInt(), found::add);
        if (lockstep != null) {
            lockstep.detect(nowMillis, found::add);
        }
        if (topics != null) {
            topics.detect(nowMillis, found::add);
        }
        found.forEach(pattern -> see(nowMillis, pattern));
        for (Iterator<Seen> each = seen.iterator(); each.hasNext(); ) {
            Seen last = each.next();
            if (nowMillis - last.lastMillis >= HOLD_MILLIS) {
                each.remove();
                listener.ended(last.pattern);
            }
        }
    }

    private void see(long nowMillis, Pattern pattern) {
        for (int i = 0; i < seen.size(); i++) {
            if (seen.get(i).pattern.continues(pattern)) {
                seen.set(i, new Seen(pattern, nowMillis));
                return;
            }
        }
        seen.add(new Seen(pattern, nowMillis));
        listener.started(pattern);
    }
}
