package io.murmur.sim.recording;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.engine.Population;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Records crashes, and when other agents declared the crashed agents dead. */
final class DeathLog {
    private final Map<Integer, Death> latest = new ConcurrentHashMap<>();
    private final List<Death> all = new ArrayList<>();
    private final LongAdder declarations = new LongAdder();
    private final LongAdder falsePositives = new LongAdder();

    /** One crash, with the times of its first and last detection. */
    private static final class Death {
        private final long nanos;
        private final AtomicLong first = new AtomicLong(Long.MAX_VALUE);
        private final AtomicLong last = new AtomicLong();

        Death(long nanos) {
            this.nanos = nanos;
        }
    }

    /**
     * The agents that crashed before the same round.
     *
     * @param atMillis time since the start of the run
     * @param agents how many crashed
     * @param known how many of them were declared dead by at least one agent
     * @param firstMillis time from the crash to the first detection; -1 if there was none
     * @param lastMillis time from the crash to the last detection; -1 if there was none
     */
    public record Wave(double atMillis, int agents, int known, double firstMillis, double lastMillis) {}

    void onEvent(long nowNanos, Event event) {
        if (event instanceof Event.MemberChanged change && change.member().status() == Status.DEAD) {
            declarations.increment();
            Death death = latest.get(Population.indexOf(change.member()));
            if (death == null) {
                falsePositives.increment();
            } else {
                death.first.accumulateAndGet(nowNanos, Math::min);
                death.last.accumulateAndGet(nowNanos, Math::max);
            }
        }
    }

    void crashed(int agent, long nanos) {
        Death death = new Death(nanos);
        latest.put(agent, death);
        all.add(death);
    }

    /** Returns how many times one agent has declared another dead. */
    long declarations() {
        return declarations.sum();
    }

    /** Returns how many of those declarations concerned an agent that had never crashed. */
    long falsePositives() {
        return falsePositives.sum();
    }

    /** Returns the crashes in chronological order. */
    List<Wave> waves(long startNanos) {
        Map<Long, List<Death>> waves = new LinkedHashMap<>();
        all.forEach(death ->
                waves.computeIfAbsent(death.nanos, _ -> new ArrayList<>()).add(death));
        List<Wave> result = new ArrayList<>();
        waves.forEach((nanos, deaths) -> {
            List<Death> known =
                    deaths.stream().filter(death -> death.last.get() > 0).toList();
            long first =
                    known.stream().mapToLong(death -> death.first.get()).min().orElse(-1);
            long last =
                    known.stream().mapToLong(death -> death.last.get()).max().orElse(-1);
            result.add(new Wave(
                    Durations.millis(nanos - startNanos),
                    deaths.size(),
                    known.size(),
                    first < 0 ? -1 : Durations.millis(first - nanos),
                    last < 0 ? -1 : Durations.millis(last - nanos)));
        });
        return result;
    }
}
