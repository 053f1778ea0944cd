package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Sends a pre-vote or vote request to the voters, and counts each grant once. Retries to the members that have not
 * responded: once, and again while that brings new grants. In a large group the request goes through relays, and the retry through different ones, because any
 * relay may be dead.
 */
final class VoteCollector {
    private static final int ATTEMPTS_MIN = 2;
    private static final int ATTEMPTS_MAX = 5;

    /** How many members beyond a quorum get the first request, if the live members are known. */
    private static final int SPARE = 2;

    private static final long NEVER = Long.MIN_VALUE;

    private final ElectionContext context;
    private final Configuration configuration;
    private final Requester requester;
    private final Ids alive;
    private Ids relays;
    private Ids granted = Ids.NONE;
    private Ids responded = Ids.NONE;
    private int attempts;
    /** The number of grants when the latest attempt started. */
    private int grantedBefore;

    /** When the wait for the founders' unrequested votes began, or {@link #NEVER} in any other vote. */
    private long orderedNanos = NEVER;

    /** The highest term in a denial. */
    private long higherTerm;
    /** The members that denied with a higher term. */
    private Ids ahead = Ids.NONE;

    /**
     * Creates a collector that has not started.
     *
     * @param alive the members known to be alive
     * @param recentRelays the members that have just relayed, which relay again only as a last resort
     */
    VoteCollector(ElectionContext context, Ids alive, Ids recentRelays, Requester requester) {
        this.context = context;
        this.configuration = context.configuration();
        this.alive = alive;
        this.relays = recentRelays;
        this.requester = requester;
    }

    /** The role that collects the votes. */
    interface Requester {
        /** Builds the request for a relay with this slice. */
        ElectionMessage.Relayable request(Slice slice);

        /** Called once, as soon as a quorum has granted the request. */
        void onQuorum();
    }

    /** Skips the first attempt, and keeps the votes for a lease, because the founders enter the group one by one. */
    void awaitFounders() {
        orderedNanos = context.nowNanos;
    }

    /** Sends the requests and counts this member's own vote. */
    void start() {
        if (orderedNanos == NEVER) {
            sendRequests();
        } else {
            context.setTimer(context.measuredCandidacyNanos());
        }
        add(context.id);
    }

    Ids granted() {
        return granted;
    }

    boolean hasRetried() {
        return attempts > 1;
    }

    /** Returns the members that relayed in this vote or the previous one. */
    Ids relays() {
        return relays;
    }

    /**
     * Handles a response. A denial with a higher term aborts the campaign, unless the election is guarded: a liar
     * would abort every one. A grant may follow a denial.
     */
    void onResponse(long from, boolean grant, long ownTerm) {
        responded = responded.contains(from) ? responded : responded.with(from);
        if (grant) {
            add(from);
        } else if (ownTerm > context.term() && context.guard() != null) {
            higherTerm = Math.max(higherTerm, ownTerm);
            ahead = ahead.contains(from) ? ahead : ahead.with(from);
        } else if (ownTerm > context.term()) {
            context.advanceTerm(ownTerm);
            context.enter(new Follower(context));
        }
    }

    private void add(long member) {
        assert configuration.contains(member) : "counts the vote of a non-voter";
        assert configuration.stamp().equals(context.configuration().stamp()) : "the voters changed during a vote";
        if (!granted.contains(member)) {
            granted = granted.with(member);
            if (granted.size() == configuration.quorum()) {
                requester.onQuorum();
            }
        }
    }

    /**
     * Retries, or gives up. A guarded member then adopts a higher term only if two members reported one, or the
     * previous campaign failed too, because a single denial may be a lie.
     */
    void fire() {
        boolean awaits = context.nowNanos < orderedNanos + context.settings.leaseNanos() + context.host.patienceNanos();
        if (awaits || attempts < (granted.size() > grantedBefore ? ATTEMPTS_MAX : ATTEMPTS_MIN)) {
            sendRequests();
        } else {
            context.failures++;
            if (higherTerm > context.term() && (ahead.size() > 1 || context.failures > 1)) {
                context.advanceTerm(higherTerm);
            }
            context.enter(new Follower(context));
        }
    }

    private void sendRequests() {
        attempts++;
        grantedBefore = granted.size();

        // the founders of a group enter it one by one, so its initial candidate does not back off
        long timeoutNanos = context.campaignsAtOnce() ? context.measuredCandidacyNanos() : context.candidacyNanos();
        context.setTimer(timeoutNanos / ATTEMPTS_MIN);
        context.withdraw();
        int enough = attempts > 1 || alive.size() == 0 ? Ids.MAX : configuration.quorum() - 1 + SPARE;
        for (List<Long> slice : orderedSlices()) {
            if (enough > 0 && !isOnlyFailedLeader(slice)) {
                sendRequests(slice);
                enough -= slice.size() == 1 ? 1 : countAlive(slice);
            }
        }
    }

    /** Returns whether a slice contains only the failed leader, which the first attempt skips. */
    private boolean isOnlyFailedLeader(List<Long> slice) {
        return attempts == 1 && slice.size() == 1 && slice.getFirst() == context.followed.leader();
    }

    /**
     * Returns the slices to contact, or single members if few are outstanding. Slices with more live members come
     * first. Ties start at the candidate's own position, so that rivals do not all contact the same members first.
     */
    private List<List<Long>> orderedSlices() {
        List<Long> others = others();
        List<Long> outstanding = outstanding(others);
        boolean few = outstanding.size() <= context.settings.directMax();
        List<List<Long>> slices = new ArrayList<>(Slices.few(few ? outstanding : others, context.settings.directMax()));
        int own = configuration.members().indexOf(context.id);
        Collections.rotate(
                slices, -own * slices.size() / configuration.members().size());
        slices.sort(Comparator.comparingInt(slice -> -countAlive(slice)));
        return slices;
    }

    private int countAlive(List<Long> slice) {
        return (int) slice.stream().filter(alive::contains).count();
    }

    private List<Long> others() {
        Ids members = configuration.members();
        List<Long> others = new ArrayList<>(members.size());
        for (int i = 0; i < members.size(); i++) {
            if (members.at(i) != context.id) {
                others.add(members.at(i));
            }
        }
        return others;
    }

    private List<Long> outstanding(List<Long> members) {
        return members.stream().filter(member -> !responded.contains(member)).toList();
    }

    /** Sends the request to the members of a slice that have not responded. */
    private void sendRequests(List<Long> slice) {
        List<Long> outstanding = outstanding(slice);
        if (outstanding.isEmpty()) {
            return;
        }
        long relay = outstanding.size() == 1 ? outstanding.getFirst() : relay(slice, outstanding);
        if (outstanding.size() > 1) {
            relays = relays.contains(relay) ? relays : relays.with(relay);
        }
        context.send(relay, requester.request(configuration.slice(outstanding, relay)));
    }

    /** Chooses a relay, preferring a member that is alive, has not relayed yet and is not the failed leader. */
    private long relay(List<Long> slice, List<Long> outstanding) {
        LongPredicate lives = member -> responded.contains(member) || alive.contains(member);
        LongPredicate follows = member -> member != context.followed.leader();
        return unused(slice, lives)
                .or(() -> unused(outstanding, follows))
                .or(() -> outstanding.stream().filter(follows::test).findFirst())
                .orElseGet(outstanding::getFirst);
    }

    /**
     * Returns a random member that has not relayed yet. With a fixed choice, a group in which those members are dead
     * would never elect a leader.
     */
    private Optional<Long> unused(List<Long> members, LongPredicate which) {
        List<Long> unused = members.stream()
                .filter(member -> !relays.contains(member) && which.test(member))
                .toList();
        return unused.isEmpty() ? Optional.empty() : Optional.of(unused.get(context.random.nextInt(unused.size())));
    }
}
