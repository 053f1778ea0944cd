package io.murmur.hierarchical.election;

import io.murmur.hierarchical.wire.ElectionMessage;
import io.murmur.hierarchical.wire.Ids;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tracks the progress of a leader's followers and the start of its lease. */
final class FollowerTracker {
    private final long self;
    private List<FollowerProgress> followers = new ArrayList<>();
    private long leasedNanos;

    /** Until the first lease is granted, the lease period counts from {@code electedNanos}. */
    FollowerTracker(long self, long electedNanos) {
        this.self = self;
        this.leasedNanos = electedNanos;
    }

    /** Replaces the members, retaining the progress of those that remain. */
    void setMembers(Ids members) {
        List<FollowerProgress> next = new ArrayList<>(members.size());
        for (int i = 0; i < members.size(); i++) {
            long id = members.at(i);
            if (id != self) {
                FollowerProgress known = find(id);
                FollowerProgress follower = known == null ? new FollowerProgress(id) : known;
                follower.index = i;
                next.add(follower);
            }
        }
        followers = next;
    }

    @Nullable
    FollowerProgress find(long id) {
        for (FollowerProgress follower : followers) {
            if (follower.id == id) {
                return follower;
            }
        }
        return null;
    }

    /** Records which members voted, and so are alive, and which relayed for the candidate. */
    void elected(Ids voters, Ids relays) {
        for (FollowerProgress follower : followers) {
            follower.unresponsive = !voters.contains(follower.id);
            follower.justRelayed = relays.contains(follower.id);
        }
    }

    List<FollowerProgress> all() {
        return Collections.unmodifiableList(followers);
    }

    /** Returns the best relay of a slice. */
    static FollowerProgress relay(List<FollowerProgress> slice) {
        FollowerProgress best = slice.getFirst();
        for (FollowerProgress follower : slice) {
            best = follower.relaysBetterThan(best) ? follower : best;
        }
        return best;
    }

    /** Returns the start of the current lease: the send time of the latest heartbeat that a quorum acknowledged. */
    long leasedNanos() {
        return leasedNanos;
    }

    /**
     * Advances the start of the lease to {@code nanos} if a quorum, including the leader, has acknowledged a heartbeat
     * sent at or after it.
     */
    boolean renew(long nanos, int quorum) {
        if (countResponsive(nanos) < quorum || nanos < leasedNanos) {
            return false;
        }
        leasedNanos = nanos;
        return true;
    }

    /** Counts the members, including the leader, that acknowledged a heartbeat sent since {@code sinceNanos}. */
    int countResponsive(long sinceNanos) {
        int heard = 1;
        for (FollowerProgress follower : followers) {
            heard += follower.respondedSince(sinceNanos) ? 1 : 0;
        }
        return heard;
    }

    /** Counts the members, including the leader, that have the configuration with this number. */
    int countWithConfiguration(int number) {
        int holding = 1;
        for (FollowerProgress follower : followers) {
            holding += follower.number == number ? 1 : 0;
        }
        return holding;
    }

    /** Returns the first deputy if it has at least this priority, or {@link HardState#NO_MEMBER}. */
    long outranking(int priority, long sinceNanos) {
        List<FollowerProgress> ready = ready(sinceNanos);
        return ready.isEmpty() || ready.getFirst().priority < priority ? HardState.NO_MEMBER : ready.getFirst().id;
    }

    /** Returns the members that responded since {@code sinceNanos}, by priority and then in configuration order. */
    Ids deputies(long sinceNanos) {
        return Ids.of(ready(sinceNanos).stream()
                .limit(ElectionMessage.DEPUTIES_MAX)
                .mapToLong(follower -> follower.id)
                .toArray());
    }

    private List<FollowerProgress> ready(long sinceNanos) {
        return followers.stream()
                .filter(follower -> follower.respondedSince(sinceNanos))
                .sorted(Comparator.comparingInt((FollowerProgress follower) -> -follower.priority))
                .toList();
    }
}
