package io.murmur.hierarchical.election;

import io.murmur.hierarchical.wire.ElectionMessage;
import io.murmur.hierarchical.wire.Ids;
import io.murmur.protocol.host.SeededRandom;
import org.jspecify.annotations.Nullable;

/** What a member keeps while its role changes: term, vote, configuration, the role's timer, and the way to the host. */
final class ElectionContext {
    final long group;
    final long id;
    final int priority;
    final ElectionSettings settings;
    final SeededRandom random;
    final ElectionHost host;
    /** The host lost what it was to keep, so this member may have voted in terms that it does not know of. */
    final boolean abstains;

    final ElectionQueue queue;
    final FollowedLeader followed = new FollowedLeader(this);

    long nowNanos;
    /** The members that the host sees in the group. */
    Ids wanted = Ids.NONE;
    /**
     * A vote that was refused because of a running lease, and may be asked again when the lease ends. Null while a
     * leader is heard of.
     */
    Voter.@Nullable Early early;

    boolean leaving;
    /** Candidacies in a row that failed. */
    int failures;
    /** Until then this member leaves it to another one to stand, after it said yes to it. */
    long deferredUntilNanos;

    private Role role = new Follower(this);
    private long term;
    private long vote;
    /** Whether the host has stored the term. */
    private boolean termKept = true;

    private Configuration configuration;
    /** A newer configuration does not contain this member, and no leader has counted it since. */
    private boolean removed;

    private int attempt;
    private long tokens;
    private long turn;
    /** When the role is to be called. The timer may be due earlier, and is then planned anew. */
    private long plannedNanos;

    private long dueNanos = Long.MAX_VALUE;

    ElectionContext(
            long group,
            long id,
            int priority,
            ElectionSettings settings,
            HardState kept,
            SeededRandom random,
            ElectionHost host) {
        this.group = group;
        this.id = id;
        this.priority = kept.abstains() ? 0 : priority;
        this.settings = settings;
        this.random = random;
        this.host = host;
        this.term = kept.term();
        this.vote = kept.vote();
        this.configuration = kept.configuration();
        this.abstains = kept.abstains();
        this.queue = new ElectionQueue(this);
    }

    /**
     * Starts as a follower. A restarted member waits one lease before it votes, because it may have granted one before.
     * Founders grant their first lease to the chosen first candidate, so that nobody stands before all of them have
     * heard that they are founders.
     */
    void start(long startedNanos) {
        nowNanos = startedNanos;
        deferredUntilNanos = startedNanos;
        boolean ranBefore = term > 0 || abstains;
        boolean founds = configuration.first() != HardState.NOBODY && !isFirst();
        long boundNanos = ranBefore || founds ? settings.leaseNanos() : 0;
        followed.lease.give(ranBefore ? HardState.NOBODY : configuration.first(), startedNanos + boundNanos);
        enter(new Follower(this));
    }

    HardState kept() {
        return new HardState(term, vote, configuration, abstains);
    }

    long term() {
        return term;
    }

    /** Returns the member that this one voted for in the term, or {@link HardState#NOBODY}. */
    long vote() {
        return vote;
    }

    Configuration configuration() {
        return configuration;
    }

    Role role() {
        return role;
    }

    Voter voter() {
        return new Voter(this);
    }

    int nextAttempt() {
        return ++attempt;
    }

    /** Returns whether an agent is another member, by the configuration or by what the host sees. */
    boolean knows(long member) {
        return member != id && (configuration.contains(member) || wanted.contains(member));
    }

    boolean mayStand() {
        return votes() && !abstains && !leaving && term < ElectionMessage.TERM_MAX;
    }

    /** Returns whether this member has a vote, as far as it knows. */
    boolean votes() {
        return configuration.contains(id) && !removed;
    }

    /** Returns whether this member is the first candidate of a new group that has not had a leader. */
    boolean isFirst() {
        return configuration.first() == id;
    }

    void enter(Role next) {
        queue.withdraw();
        if (!(role instanceof Follower)) {
            dueNanos = Long.MAX_VALUE; // the timer of another role is void
        }
        role = next;
        next.enter();
    }

    /** Leaves it to another member to stand, for as long as a candidacy may take. */
    void defer() {
        deferredUntilNanos = nowNanos + settings.candidacyNanos();
    }

    /** Stops taking part, if a newer configuration does not contain this member. A heartbeat of a leader ends that. */
    void remove(long from, ElectionMessage.Removal removal) {
        if (configuration.stamp().isBefore(removal.stamp())) {
            removed = true;
            host.observe(new ElectionEvent.Removed(removal.stamp()));
            enter(new Follower(this));
        } else {
            refuse(from, removal, ElectionRefusal.STALE_CONFIGURATION);
        }
    }

    void takePartAgain() {
        removed = false;
    }

    // --- timers ----------------------------------------------------------------------------------------------------

    /** Plans the role's only timer, in place of the one before. */
    void plan(long delayNanos) {
        plannedNanos = nowNanos + Math.max(0, delayNanos);
        dueNanos = plannedNanos;
        turn = schedule(delayNanos);
    }

    /**
     * Plans the role's timer later again and again. A host cannot take timers back, so a timer that is due earlier
     * stays, and is planned anew when it fires. That saves one timer for each heartbeat.
     */
    void putOff(long delayNanos) {
        long nextNanos = nowNanos + Math.max(0, delayNanos);
        if (nextNanos < dueNanos) {
            plan(delayNanos);
        } else {
            plannedNanos = nextNanos;
        }
    }

    /** Asks for a timer beside the role's. Returns its token. */
    long schedule(long delayNanos) {
        host.schedule(Math.max(0, delayNanos), ++tokens);
        return tokens;
    }

    void fire(long token) {
        if (token == turn) {
            boolean early = dueNanos < plannedNanos;
            dueNanos = Long.MAX_VALUE;
            if (early) {
                plan(plannedNanos - nowNanos);
            } else {
                role.fire();
            }
        } else {
            followed.fire(token);
            queue.fire(token);
        }
    }

    // --- hard state ------------------------------------------------------------------------------------------------

    /** Takes a configuration if the host stores it. Returns whether it did. */
    boolean configure(Configuration next) {
        Configuration held = host.shared(next);
        if (!host.keep(held)) {
            return false;
        }
        configuration = held;
        host.observe(new ElectionEvent.Configured(held));
        return true;
    }

    /**
     * Goes on to a higher term, without a vote in it. This member promises nothing in the term before {@link #vouches}
     * says that it is stored.
     */
    void raise(long higherTerm) {
        begin(higherTerm, HardState.NOBODY);
        termKept = host.keep(higherTerm, HardState.NOBODY);
    }

    /** Returns whether the host has stored the term, and tries again if not. */
    boolean vouches() {
        termKept = termKept || host.keep(term, vote);
        return termKept;
    }

    /** Gives this member's only vote in a term, if the host stores it. Returns whether it did. */
    boolean vote(long inTerm, long candidate) {
        if (!host.keep(inTerm, candidate)) {
            return false;
        }
        termKept = true;
        begin(inTerm, candidate);
        host.observe(new ElectionEvent.Voted(inTerm, candidate));
        return true;
    }

    private void begin(long inTerm, long candidate) {
        if (inTerm > term) {
            followed.lapse();
        }
        term = inTerm;
        vote = candidate;
    }

    // --- messages --------------------------------------------------------------------------------------------------

    void send(long to, ElectionMessage message) {
        queue.send(to, message);
    }

    /**
     * Relays a message to the members in its slice, if this member holds the configuration that the slice refers to.
     */
    void passOn(ElectionMessage.Circular circular) {
        if (!circular.slice().isEmpty()
                && circular.term() >= term
                && circular.stamp().equals(configuration.stamp())) {
            for (int place = 0; place < configuration.members().size(); place++) {
                if (circular.slice().contains(place)) {
                    send(configuration.members().at(place), circular.passedOn());
                }
            }
        }
    }

    void refuse(long from, ElectionMessage message, ElectionRefusal reason) {
        host.observe(new ElectionEvent.Refused(from, message, reason));
    }
}
