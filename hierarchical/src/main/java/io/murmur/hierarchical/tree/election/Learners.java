package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.Ids;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The members that have asked their leader to remove them, because their disks fail. As voters they would raise the
 * quorum without ever voting. They keep receiving heartbeats, and become voters again once they stop asking.
 */
final class Learners {
    /** A learner that acknowledges a heartbeat this many rounds after its last request has recovered. */
    private static final int RECOVERY_ROUNDS = 4;

    private final ElectionContext context;
    /** The round of each learner's latest request. */
    private final Map<Long, Integer> requests = new LinkedHashMap<>(0);

    Learners(ElectionContext context) {
        this.context = context;
    }

    /** Each learner costs the leader a direct heartbeat, so their number is bounded. */
    void onRequest(long member, int round) {
        if (contains(member) || requests.size() < context.settings.directMax()) {
            requests.put(member, round);
        }
    }

    void onAck(long member, int round) {
        if (round - requests.getOrDefault(member, round) >= RECOVERY_ROUNDS) {
            requests.remove(member);
        }
    }

    boolean contains(long member) {
        return requests.containsKey(member);
    }

    /** Returns the members that should vote. A leader whose own disk fails can remove nobody. */
    Ids voters() {
        requests.keySet().removeIf(member -> !context.knows(member));
        boolean frozen = context.host.isDiskFailing();
        return requests.isEmpty()
                ? context.wanted
                : Ids.of(Arrays.stream(context.wanted.toArray())
                        .filter(id -> !contains(id)
                                || (frozen && context.configuration().contains(id)))
                        .toArray());
    }

    /** Returns the learners that the configuration excludes. */
    LongStream removed() {
        return requests.keySet().stream()
                .mapToLong(Long::longValue)
                .filter(id -> !context.configuration().contains(id));
    }

    /** Returns whether the configuration cannot be committed without a learner. */
    boolean blockCommit(FollowerTracker followers, long sinceNanos) {
        Configuration current = context.configuration();
        long able = followers.all().stream()
                .filter(follower -> follower.respondedSince(sinceNanos) && !contains(follower.id))
                .count();
        return removed().count() < requests.size() && able + 1 < current.quorum();
    }
}
