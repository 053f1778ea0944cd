package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends a leader's heartbeats in rounds, through relays in a large group. An unresponsive relay is replaced within the
 * round; the lease still counts from the start of the round. A relay may not know a new member's address, so the leader
 * sends the next heartbeat directly to some of the members that a round missed.
 */
final class HeartbeatRounds {
    /** The number of recent rounds whose acknowledgements count, unless they are older than a lease. */
    private static final int RETAINED = 16;

    private final ElectionContext context;
    private final FollowerTracker followers;
    private final @Nullable HeartbeatRound[] rounds = new HeartbeatRound[RETAINED];
    private int count;

    /** Whether some members get the current round's heartbeat outside their slices. */
    private boolean direct;

    HeartbeatRounds(ElectionContext context, FollowerTracker followers) {
        this.context = context;
        this.followers = followers;
    }

    /** Returns the round with this number, or null if it is not retained. */
    @Nullable
    HeartbeatRound find(int ofCount) {
        HeartbeatRound round = rounds[Math.floorMod(ofCount, RETAINED)];
        return round != null && round.count == ofCount ? round : null;
    }

    /** Returns the current round. One must have started. */
    HeartbeatRound latest() {
        return Objects.requireNonNull(find(count));
    }

    /** Sends a heartbeat to every member, directly or through relays. */
    HeartbeatRound startRound(long leaseNanos) {
        context.withdraw();
        forget(context.nowNanos - leaseNanos);
        List<FollowerProgress> missed = missed();
        count++;
        direct = !missed.isEmpty();
        HeartbeatRound round = new HeartbeatRound(count, context.nowNanos, leaseNanos, context.configuration());
        rounds[Math.floorMod(count, RETAINED)] = round;
        for (FollowerProgress follower : missed) {
            follower.directRound = count;
            send(round, List.of(follower), follower);
        }
        for (List<FollowerProgress> slice : slices()) {
            send(round, slice, relay(slice));
        }
        return round;
    }

    /** Returns up to {@code directMax} members that the last round missed, least recently contacted first. */
    private List<FollowerProgress> missed() {
        HeartbeatRound last = find(count);
        int size = followers.all().size();
        if (last == null || size <= context.settings.directMax() || followers.countResponsive(last.sentNanos) > size) {
            return List.of();
        }
        return followers.all().stream()
                .filter(follower -> !follower.respondedSince(last.sentNanos))
                .sorted(Comparator.comparingInt(follower -> follower.directRound))
                .limit(context.settings.directMax())
                .toList();
    }

    private void forget(long beforeNanos) {
        for (int i = 0; i < RETAINED; i++) {
            HeartbeatRound round = rounds[i];
            if (round != null && round.sentNanos < beforeNanos) {
                rounds[i] = null;
            }
        }
    }

    /** Sends the current round's heartbeat directly to a follower that has the configuration with this number. */
    void repeat(FollowerProgress follower, int number) {
        HeartbeatRound round = find(count);
        if (round != null) {
            context.send(
                    follower.id,
                    heartbeat(
                            round,
                            Slice.NONE,
                            number != round.configuration.stamp().number()));
        }
    }

    /** Sends the current round's heartbeat to a member outside the configuration. */
    void sendToLearner(long member) {
        context.send(member, heartbeat(latest(), Slice.NONE, false));
    }

    /** Sends each non-voter every other round's heartbeat, and the first of a term. */
    void sendToNonVoters() {
        nonVoters().filter(member -> count == 1 || (member + count) % 2 == 0).forEach(this::sendToNonVoter);
    }

    private LongStream nonVoters() {
        return context.host
                .nonVoters()
                .filter(member -> !context.configuration().contains(member));
    }

    /**
     * Grants the longest lease, and lists the voters, so that the leader needs no acknowledgement and no state. It
     * bypasses the queue, in which it would delay the voters' heartbeats.
     */
    void sendToNonVoter(long member) {
        if (count > 0) {
            Configuration voters = latest().configuration;
            context.transmit(
                    member,
                    new ElectionMessage.Heartbeat(
                            context.group,
                            context.term(),
                            context.id,
                            Slice.NONE,
                            count,
                            context.settings.leaseNanosMax(),
                            voters.stamp().number(),
                            Ids.NONE,
                            voters.electorate()));
        }
    }

    /** Returns the number of the current round, or 0 before the first. */
    int count() {
        return count;
    }

    /** Replaces relays that have not responded. */
    void replaceRelays() {
        HeartbeatRound round = find(count);
        if (round == null || !awaitsRelay(followers.all()) || !round.configuration.equals(context.configuration())) {
            return;
        }
        for (List<FollowerProgress> slice : slices()) {
            FollowerProgress other = relay(slice);
            if (other.relayRound < count && awaitsRelay(slice)) {
                send(round, slice, other);
            }
        }
    }

    private FollowerProgress relay(List<FollowerProgress> slice) {
        return FollowerTracker.relay(slice, context.host.provesSenders());
    }

    private boolean awaitsRelay(List<FollowerProgress> members) {
        for (FollowerProgress follower : members) {
            if (follower.unresponsive && follower.relayRound == count) {
                return true;
            }
        }
        return false;
    }

    /** Marks the last round's relays, so that other members relay next. */
    private void markRelays() {
        for (FollowerProgress follower : followers.all()) {
            follower.justRelayed = follower.relayRound == count;
        }
    }

    /** Returns the slices, without the members that get this round's heartbeat directly. */
    private List<List<FollowerProgress>> slices() {
        List<List<FollowerProgress>> slices = Slices.even(followers.all(), context.settings.directMax());
        if (!direct) {
            return slices;
        }
        return slices.stream()
                .map(slice -> slice.stream()
                        .filter(follower -> follower.directRound < count)
                        .toList())
                .filter(slice -> !slice.isEmpty())
                .toList();
    }

    private void send(HeartbeatRound round, List<FollowerProgress> slice, FollowerProgress relay) {
        int number = round.configuration.stamp().number();
        Slice others = Slice.NONE;
        for (FollowerProgress follower : slice) {
            others = follower == relay ? others : others.with(follower.index, follower.number != number);
        }
        if (!others.isEmpty()) {
            round.assign(relay.id, others);
            relay.unresponsive = true;
            relay.relayRound = round.count;
        }
        context.send(relay.id, heartbeat(round, others, relay.number != number));
    }

    private ElectionMessage heartbeat(HeartbeatRound round, Slice slice, boolean lacking) {
        return new ElectionMessage.Heartbeat(
                context.group,
                context.term(),
                context.id,
                slice,
                round.count,
                round.leaseNanos,
                round.configuration.stamp().number(),
                lacking ? Ids.NONE : context.followed.deputies,
                lacking ? round.configuration.electorate() : Electorate.NONE);
    }

    /** Names the successor to all members, through the relays of the heartbeats. */
    void sendTransfer(long successor) {
        markRelays();
        sendTransfer(Slice.NONE, successor, successor);
        List<FollowerProgress> rest = followers.all().stream()
                .filter(follower -> follower.id != successor)
                .toList();
        for (List<FollowerProgress> slice : Slices.even(rest, context.settings.directMax())) {
            long relay = relay(slice).id;
            List<Long> others = slice.stream().map(follower -> follower.id).toList();
            sendTransfer(context.configuration().slice(others, relay), relay, successor);
        }
        nonVoters().forEach(member -> context.transmit(member, transfer(Slice.NONE, successor)));
    }

    private void sendTransfer(Slice slice, long to, long successor) {
        context.send(to, transfer(slice, successor));
    }

    private ElectionMessage transfer(Slice slice, long successor) {
        int number = context.configuration().stamp().number();
        return new ElectionMessage.Transfer(context.group, context.term(), context.id, slice, number, successor);
    }
}
