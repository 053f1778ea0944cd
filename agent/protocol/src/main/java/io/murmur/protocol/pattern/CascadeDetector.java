package io.murmur.protocol.pattern;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects members failing in successive waves. Simultaneous failures, such as a power cut, are one wave. They are
 * suspected within seconds of each other, though confirming their deaths can take far longer. So only a pause between
 * suspicions starts a new wave.
 */
final class CascadeDetector {
    private static final int DEATHS_MAX = 1_024;
    private static final int DEATHS_MIN = 4;
    /** A cascade involves at least 1/{@value} of the members. */
    private static final int SHARE_DIVISOR = 20;

    private static final int WAVES = 3;
    private static final long PAUSE_MILLIS = 3_000;
    private static final long WINDOW_MILLIS = 120_000;

    /** When each suspect was first suspected. */
    private final Map<Long, Long> suspicions = new LinkedHashMap<>();

    /** When each dead member failed. */
    private final Map<Long, Long> deaths = new LinkedHashMap<>();

    /** @param before null for a member that is new to this agent, which may have died at any time */
    void changed(long nowMillis, Member member, @Nullable Status before) {
        if (member.ephemeral()) {
            return; // their deaths are routine
        }
        long since = Objects.requireNonNullElse(suspicions.remove(member.id()), nowMillis);
        if (member.status() == Status.SUSPECT && suspicions.size() < DEATHS_MAX) {
            suspicions.put(member.id(), since);
        }
        if (member.status() != Status.DEAD) {
            deaths.remove(member.id());
        } else if (before != null && before.live() && deaths.size() < DEATHS_MAX) {
            deaths.putIfAbsent(member.id(), since);
        }
    }

    /** @param live the number of live members; an agent that sees only itself is partitioned, so it reports nothing */
    void detect(long nowMillis, int live, Consumer<Pattern> found) {
        deaths.values().removeIf(died -> nowMillis - died > WINDOW_MILLIS);
        suspicions.values().removeIf(since -> nowMillis - since > WINDOW_MILLIS);
        if (live < 2) {
            deaths.clear(); // or they would form a cascade when the first member returns
        }
        if (deaths.size() < Math.max(DEATHS_MIN, (live + deaths.size()) / SHARE_DIVISOR)) {
            return;
        }
        int waves = 0;
        long before = Long.MIN_VALUE / 2;
        long last = 0;
        for (Map.Entry<Long, Long> death :
                deaths.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
            waves += death.getValue() - before > PAUSE_MILLIS ? 1 : 0;
            before = death.getValue();
            last = death.getKey();
        }
        if (waves >= WAVES) {
            found.accept(new Pattern(PatternKind.CASCADE, "", deaths.size(), last));
        }
    }
}
