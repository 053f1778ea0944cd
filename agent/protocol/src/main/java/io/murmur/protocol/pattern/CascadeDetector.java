package io.murmur.protocol.pattern;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Detects members failing in successive waves. Simultaneous failures, such as a power cut, are one wave. They are
 * detected within seconds of each other, so only a pause between deaths starts a new wave.
 */
final class CascadeDetector {
    private static final int DEATHS_MAX = 1_024;
    private static final int DEATHS_MIN = 4;
    /** A cascade involves at least 1/{@value} of the members. */
    private static final int SHARE_DIVISOR = 20;

    private static final int WAVES = 3;
    private static final long PAUSE_MILLIS = 3_000;
    private static final long WINDOW_MILLIS = 120_000;

    /** The time of death of each member that has not returned, in chronological order. */
    private final Map<Long, Long> deaths = new LinkedHashMap<>();

    void changed(long nowMillis, Member member) {
        if (member.status() != Status.DEAD) {
            deaths.remove(member.id());
        } else if (deaths.size() < DEATHS_MAX) {
            deaths.putIfAbsent(member.id(), nowMillis);
        }
    }

    /** @param live the number of live members; an agent that sees only itself is partitioned, so it reports nothing */
    void detect(long nowMillis, int live, Consumer<Pattern> found) {
        deaths.values().removeIf(died -> nowMillis - died > WINDOW_MILLIS);
        if (live < 2) {
            deaths.clear(); // or they would form a cascade when the first member returns
        }
        if (deaths.size() < Math.max(DEATHS_MIN, (live + deaths.size()) / SHARE_DIVISOR)) {
            return;
        }
        int waves = 0;
        long before = Long.MIN_VALUE / 2;
        long last = 0;
        for (Map.Entry<Long, Long> death : deaths.entrySet()) {
            waves += death.getValue() - before > PAUSE_MILLIS ? 1 : 0;
            before = death.getValue();
            last = death.getKey();
        }
        if (waves >= WAVES) {
            found.accept(new Pattern(PatternKind.CASCADE, "", deaths.size(), last));
        }
    }
}
