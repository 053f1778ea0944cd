package io.murmur.sidecar.feature.service;

import io.murmur.sidecar.os.health.Troubles;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/**
 * Decides which {@link TroubleTag}s an agent has. A disk fails alone, but agents of one size run out of room together,
 * when their tags would take the room that is left. So an agent's chance to announce that starts at a few in its
 * group's size and keeps doubling, until enough members have. Not thread-safe.
 */
final class Announcements {
    /** A rejected batch raises a trouble for one tick, which is no reason to write. */
    private static final int TICKS_MIN = 2;

    /** A tag outlasts its trouble by this long, so that it does not flap at the limit. */
    static final int HOLD_TICKS = 30;

    private final Troubles troubles;
    private final BooleanSupplier isSmall;
    private final RandomGenerator random;
    private final Set<TroubleTag> announced = EnumSet.noneOf(TroubleTag.class);
    /** For how many consecutive ticks each tag has been due to change. */
    private final Map<TroubleTag, Integer> due = new EnumMap<>(TroubleTag.class);

    Announcements(Troubles troubles, BooleanSupplier isSmall, RandomGenerator random) {
        this.troubles = troubles;
        this.isSmall = isSmall;
        this.random = random;
    }

    /**
     * Returns the tags that the agent should have now.
     *
     * @param members the live members of its group
     * @param holders counts those that have a tag
     */
    Set<TroubleTag> tick(int members, ToLongFunction<TroubleTag> holders) {
        for (TroubleTag tag : TroubleTag.values()) {
            boolean active = tag.trouble == null
                    ? isSmall.getAsBoolean()
                    : !troubles.reason(tag.trouble).isEmpty();
            boolean alone = tag == TroubleTag.STORE || tag == TroubleTag.ISSUER;
            if (active == announced.contains(tag)
                    || (active && !alone && holders.applyAsLong(tag) >= TroubleTag.NAMED_MAX)) {
                due.remove(tag);
                continue;
            }
            int ticks = due.merge(tag, 1, Integer::sum);
            if (active && (alone || (ticks >= TICKS_MIN && random.nextDouble() * members < Math.scalb(1.0, ticks)))) {
                announced.add(tag);
                due.remove(tag);
            } else if (!active && (alone || ticks >= HOLD_TICKS)) {
                announced.remove(tag);
                due.remove(tag);
            }
        }
        return Set.copyOf(announced);
    }
}
