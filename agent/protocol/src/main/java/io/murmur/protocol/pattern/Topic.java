package io.murmur.protocol.pattern;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The values that agents publish under one name. The thresholds are chosen so that agents that change their values
 * independently and at random trigger no pattern.
 */
final class Topic {
    private static final int AGENTS_MIN = 20;
    private static final int AGENTS_MAX = 1_024;
    /** Herding completes within this many checks. A value that is unchanged for as long counts as stable. */
    private static final int MOVE_CHECKS = 12;

    private static final long MOVE_MILLIS = MOVE_CHECKS * SwarmPatterns.CHECK_MILLIS;
    /** The number of checks in which the new majority must be present. */
    private static final int ARRIVED_CHECKS = 3;

    private static final double MOST = 0.9;
    private static final double HALF = 0.6;
    private static final double MINORITY = 0.25;
    private static final double FEW = 0.2;

    private final Map<Long, Sample> samples = new LinkedHashMap<>();
    private final OutlierDetector outliers = new OutlierDetector();
    /** The value counts of the most recent checks. */
    private final Deque<ValueCounts> history = new ArrayDeque<>();
    /** Whether a large majority agreed at the last conclusive check. */
    private boolean agreed;

    private boolean differed;
    private long changedMillis;
    private boolean updated;
    /** Null unless the agents are split. */
    private @Nullable Pattern split;

    /**
     * An agent's current value.
     *
     * @param value its hash
     */
    record Sample(int value, long sinceMillis) {}

    void update(long nowMillis, long agent, byte[] value) {
        int hash = Arrays.hashCode(value);
        Sample last = samples.get(agent);
        if (last == null && samples.size() == AGENTS_MAX) {
            return;
        }
        if (last == null || last.value != hash) {
            samples.put(agent, new Sample(hash, nowMillis));
            changedMillis = nowMillis;
        }
        outliers.update(agent, value);
        updated = true;
    }

    void remove(long agent) {
        samples.remove(agent);
        outliers.remove(agent);
    }

    void detect(long nowMillis, String subject, Consumer<Pattern> found) {
        if (samples.size() < AGENTS_MIN) {
            return;
        }
        if (updated) {
            outliers.evaluate();
            updated = false;
        }
        if (outliers.farthest() != 0) {
            found.accept(new Pattern(PatternKind.ANOMALY, subject, 1, outliers.farthest()));
        }
        if (nowMillis - changedMillis <= 2 * MOVE_MILLIS) {
            ValueCounts counts = ValueCounts.of(samples.values());
            split = null;
            if (herds(counts)) {
                agreed = true;
                differed = false; // herding explains the agreement, so it is not also reported as convergence
                found.accept(pattern(PatternKind.HERDING, subject, counts.first()));
            } else {
                compare(nowMillis, subject, counts, found);
            }
        }
        if (split != null) {
            found.accept(split);
        }
    }

    /** Returns whether most agents have moved to a value that few had shortly before. */
    private boolean herds(ValueCounts counts) {
        history.addLast(counts);
        if (history.size() > MOVE_CHECKS) {
            history.removeFirst();
        }
        int value = counts.first().value();
        boolean arrived = history.stream()
                        .filter(past -> past.lead() >= MOST && past.first().value() == value)
                        .count()
                >= ARRIVED_CHECKS;
        return arrived && history.stream().anyMatch(past -> past.atMost(FEW, value));
    }

    /** Detects a stable change from disagreement to agreement, or from agreement to a split. */
    private void compare(long nowMillis, String subject, ValueCounts counts, Consumer<Pattern> found) {
        boolean stable = moved(nowMillis) <= (1 - MOST) * counts.all();
        if (counts.lead() >= MOST) {
            if (stable && differed) {
                found.accept(pattern(PatternKind.CONVERGENCE, subject, counts.first()));
            }
            agreed |= stable;
            differed &= !stable;
        } else if (isTwoWay(counts)) {
            if (stable && agreed) {
                split = pattern(PatternKind.SPLIT, subject, counts.second());
            }
            differed |= stable && !agreed;
        } else if (counts.lead() <= HALF) {
            differed = true;
            agreed = false;
        }
    }

    private static boolean isTwoWay(ValueCounts counts) {
        int second = counts.second().agents();
        return second >= MINORITY * counts.all() && counts.first().agents() + second >= MOST * counts.all();
    }

    private int moved(long nowMillis) {
        int moved = 0;
        for (Sample sample : samples.values()) {
            moved += nowMillis - sample.sinceMillis < MOVE_MILLIS ? 1 : 0;
        }
        return moved;
    }

    private Pattern pattern(PatternKind kind, String subject, ValueCounts.Count count) {
        long example = 0;
        for (Map.Entry<Long, Sample> each : samples.entrySet()) {
            example = each.getValue().value == count.value() ? each.getKey() : example;
        }
        return new Pattern(kind, subject, count.agents(), example);
    }
}
