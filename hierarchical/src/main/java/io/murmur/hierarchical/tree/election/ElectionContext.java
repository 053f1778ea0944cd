package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.host.SeededRandom;
import org.jspecify.annotations.Nullable;

/** The state that all roles share: term, vote, configuration, the role's timer and the host. */
final class ElectionContext {
    /** The highest priority of a member that is relayed, or whose disk fails. */
    static final int PRIORITY_IMPAIRED = 1;

    private static final int CANDIDACY_ROUND_TRIPS = 3;
    private static final int BACKOFF_DIVISOR = 3;
    private static final int STEP_FACTOR_MAX = 4;

    final long group;
    final long id;
    final ElectionSettings settings;
    final SeededRandom random;
    final ElectionHost host;
    /** Whether the hard state was lost. The member may then have voted in terms that it does not remember. */
    final boolean abstains;

    final FollowedLeader followed = new FollowedLeader(this);

    long nowNanos;
    /** Whether this member only fills a seat, or is retiring. It then campaigns last, and passes the leadership on if it wins. */
    boolean standby;
    /** The membership that the host observes. */
    Ids wanted = Ids.NONE;
    /**
     * A vote request that was denied because of a lease, to be reconsidered when the lease expires. Cleared by each new
     * heartbeat.
     */
    Voter.@Nullable Deferred deferredVote;

    boolean leaving;
    /** Consecutive failed campaigns. */
    int failures;
    /** This member does not campaign before this time, because it has granted another member's request. */
    long deferredUntilNanos;

    private final int priority;
    private Role role = new Follower(this);
    private long term;
    private long vote;
    /** Whether the current term is persisted. */
    private boolean termPersisted = true;

    private Configuration configuration;
    /** Whether a newer configuration excludes this member. Reset by the next heartbeat. */
    private boolean removed;

    /** Null unless the host proves senders. */
    private @Nullable ElectionGuard guard;
    /** Null until this member signs a message or receives a signature. */
    private @Nullable RelaySignatures signatures;

    /** Null while this member sends at most one message in a window, as most followers do. */
    private @Nullable ElectionQueue queue;

    /** When this member last sent a message without a queue. */
    private long sentNanos = Long.MIN_VALUE;

    private int attempt;
    private int tokens;
    private int timerToken;
    /** The role's deadline. A host timer that fires earlier is rescheduled. */
    private long deadlineNanos;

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
    }

    /**
     * Starts as a follower. A restarted member waits the longest lease before voting, because it may have granted one before
     * the restart. Founders start with a lease granted to the initial candidate, so that no other member campaigns
     * before all founders have joined.
     */
    void start(long startedNanos) {
        nowNanos = startedNanos;
        deferredUntilNanos = startedNanos;
        boolean ranBefore = term > 0 || abstains;
        boolean founds = configuration.first() != HardState.NO_MEMBER && !isInitialCandidate();
        boolean followedOthers = ranBefore && !(configuration.members().size() == 1 && configuration.contains(id));
        long boundNanos = followedOthers ? settings.leaseNanosMax() : ranBefore || founds ? settings.leaseNanos() : 0;
        followed.lease.grant(ranBefore ? HardState.NO_MEMBER : configuration.first(), startedNanos + boundNanos);
        guard = host.provesSenders() ? new ElectionGuard(this) : null;
        follow();
    }

    HardState hardState() {
        return new HardState(term, vote, configuration, abstains);
    }

    /** Returns the priority that others see. A member that should not lead is the last choice as a successor. */
    int priority() {
        if (isStandby() || leaving) {
            return 0;
        }
        if (host.isRelayed() || host.isDiskFailing()) {
            return Math.min(PRIORITY_IMPAIRED, priority);
        }
        return priority > 1 && host.isNewcomer() ? priority - 1 : priority;
    }

    /** An ephemeral member hands over to a lasting one as a retiring member does. */
    boolean isStandby() {
        return standby || host.isNonVoter(id);
    }

    long term() {
        return term;
    }

    /** Returns this member's vote in the current term, or {@link HardState#NO_MEMBER}. */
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

    /** Returns the guard against lying members, or null while a liar could use any member's id. */
    @Nullable
    ElectionGuard guard() {
        if (guard == null && host.provesSenders()) {
            guard = new ElectionGuard(this);
        }
        return guard;
    }

    RelaySignatures signatures() {
        if (signatures == null) {
            signatures = new RelaySignatures(this);
        }
        return signatures;
    }

    /** Returns the signature that must precede a message, or null. */
    private ElectionMessage.@Nullable Signature signatureOf(ElectionMessage message) {
        if (!(message instanceof ElectionMessage.Relayable relayable)) {
            return null;
        }
        boolean own = relayable.origin() == id && !relayable.slice().isEmpty();
        return own ? signatures().sign(relayable) : signatures == null ? null : signatures.forwarded(relayable);
    }

    /**
     * Returns whether the other members' leases reserve the election for this one: it is the initial candidate of a
     * new group, or a leader that has just started to campaign again.
     */
    boolean isIncumbent() {
        return followed.lease.holder() == id && nowNanos < followed.lease.untilNanos() + settings.leaseNanos();
    }

    @SuppressWarnings("ReferenceEquality") // storing the same reference would still make the collector scan this object
    void want(Ids members) {
        if (members != wanted) {
            wanted = members;
        }
    }

    int nextAttempt() {
        return ++attempt;
    }

    /** Returns whether an agent is a peer, by the configuration or by the observed membership. */
    boolean knows(long member) {
        return member != id && (configuration.contains(member) || wanted.contains(member) || host.isNonVoter(member));
    }

    boolean mayCampaign() {
        return votes() && !abstains && !host.isDiskFailing() && !leaving && term < ElectionMessage.TERM_MAX;
    }

    /** Returns whether this member is a voter in the latest configuration that it knows. */
    boolean votes() {
        return configuration.contains(id) && !removed;
    }

    /** Returns whether this member is the initial candidate of a group that has never had a leader. */
    boolean isInitialCandidate() {
        return configuration.first() == id;
    }

    /**
     * Returns whether this member is the initial candidate, and has been failing for less than two leases. Its
     * pre-votes hold back all who grant them, so one that gets no timely response must give way.
     */
    boolean campaignsAtOnce() {
        return isInitialCandidate() && failures < 2 * settings.leaseNanos() / measuredCandidacyNanos();
    }

    void enter(Role next) {
        withdraw();
        if (!(role instanceof Follower)) {
            dueNanos = Long.MAX_VALUE; // cancels the previous role's timer
        }
        role = next;
        next.enter();
    }

    /** Becomes a follower, or restarts the election timeout of one. */
    void follow() {
        if (role instanceof Follower follower) {
            withdraw();
            follower.enter();
        } else {
            enter(new Follower(this));
        }
    }

    /** Holds back this member's campaign for one candidacy timeout. */
    void defer() {
        deferredUntilNanos = nowNanos + candidacyNanos();
    }

    /**
     * Returns the timeout of a pre-vote or a vote. It grows with the time without a leader, so that an election
     * succeeds even if the delay is unknown, and a group without a quorum campaigns seldom.
     */
    long candidacyNanos() {
        long backoffNanos = (nowNanos - followed.lease.untilNanos()) / BACKOFF_DIVISOR;
        return host.backoff() * Math.max(measuredCandidacyNanos(), Math.min(backoffNanos, settings.leaseNanos()));
    }

    /** Returns the time for two attempts through relays, within the setting and the lease. */
    long measuredCandidacyNanos() {
        return Math.clamp(
                CANDIDACY_ROUND_TRIPS * host.timeoutNanos(0), settings.candidacyNanos(), settings.leaseNanos());
    }

    /** Returns the time between the campaigns of consecutive members, in which the first should reach the second. */
    long stepNanos() {
        return Math.min(host.timeoutNanos(settings.stepNanos()), STEP_FACTOR_MAX * settings.stepNanos());
    }

    /** Stops campaigning if a newer configuration excludes this member, until a leader sends it a heartbeat. */
    void onRemoval(long from, ElectionMessage.Removal removal) {
        if (configuration.stamp().isBefore(removal.stamp())) {
            removed = true;
            host.observe(new ElectionEvent.Removed(removal.stamp()));
            enter(new Follower(this));
        } else {
            reject(from, removal, ElectionRejection.STALE_CONFIGURATION);
        }
    }

    void clearRemoval() {
        removed = false;
    }

    /** Sets the role's only timer, replacing the previous one. */
    void setTimer(long delayNanos) {
        deadlineNanos = nowNanos + Math.max(0, delayNanos);
        dueNanos = deadlineNanos;
        timerToken = (int) schedule(delayNanos);
    }

    /**
     * Postpones the role's timer. Host timers cannot be cancelled, so an earlier one stays and is rescheduled when it
     * fires. This saves one timer per heartbeat.
     */
    void postponeTimer(long delayNanos) {
        long nextNanos = nowNanos + Math.max(0, delayNanos);
        if (nextNanos < dueNanos) {
            setTimer(delayNanos);
        } else {
            deadlineNanos = nextNanos;
        }
    }

    /** Schedules an additional timer and returns its token. */
    long schedule(long delayNanos) {
        tokens = tokens % Integer.MAX_VALUE + 1;
        host.schedule(Math.max(0, delayNanos), tokens);
        return tokens;
    }

    void fire(long token) {
        if (token == timerToken) {
            boolean early = dueNanos < deadlineNanos;
            dueNanos = Long.MAX_VALUE;
            if (early) {
                setTimer(deadlineNanos - nowNanos);
            } else {
                role.fire();
            }
        } else {
            followed.fire(token);
            if (queue != null) {
                queue.fire(token);
            }
            if (guard != null) {
                guard.fire(token);
            }
        }
    }

    /** Persists and adopts a configuration. Returns false if it could not be persisted. */
    boolean configure(Configuration next) {
        Configuration held = host.intern(next);
        if (!host.persist(held)) {
            return false;
        }
        configuration = held;
        host.observe(new ElectionEvent.Configured(held));
        return true;
    }

    /**
     * Advances to a higher term without voting. The member promises nothing in that term until {@link #persistTerm} returns
     * true.
     */
    void advanceTerm(long higherTerm) {
        setTerm(higherTerm, HardState.NO_MEMBER);
        termPersisted = host.persist(higherTerm, HardState.NO_MEMBER);
    }

    boolean isTermPersisted() {
        return termPersisted;
    }

    /** Returns whether the term is persisted, retrying the write if necessary. */
    boolean persistTerm() {
        termPersisted = termPersisted || host.persist(term, vote);
        return termPersisted;
    }

    /** Persists and casts this member's only vote in a term. Returns false if it could not be persisted. */
    boolean vote(long inTerm, long candidate) {
        assert !abstains : "votes after losing its hard state";
        assert !followed.lease.excludes(candidate, nowNanos) : "votes against a lease";
        if (!host.persist(inTerm, candidate)) {
            return false;
        }
        termPersisted = true;
        setTerm(inTerm, candidate);
        host.observe(new ElectionEvent.Voted(inTerm, candidate));
        return true;
    }

    private void setTerm(long inTerm, long candidate) {
        assert inTerm >= term : "the term fell";
        assert inTerm > term || vote == HardState.NO_MEMBER || vote == candidate : "a second vote in a term";
        if (inTerm > term) {
            followed.reset();
        }
        term = inTerm;
        vote = candidate;
    }

    /** Sends a message as soon as the limit of {@link ElectionQueue} allows. */
    void send(long to, ElectionMessage message) {
        if (queue != null && queue.isIdle()) {
            queue = null;
        }
        if (queue != null || sentNanos > nowNanos - ElectionQueue.windowNanos(settings)) {
            queue().send(to, message);
        } else if (transmit(to, message)) {
            sentNanos = nowNanos;
        } else {
            queue().retry(to, message);
        }
    }

    private ElectionQueue queue() {
        if (queue == null) {
            queue = new ElectionQueue(this, sentNanos);
        }
        return queue;
    }

    /** Passes a message to the host, after any signature that it needs. Returns false if the host declines it. */
    boolean transmit(long to, ElectionMessage message) {
        ElectionMessage.Signature signature = signatureOf(message);
        return signature == null ? host.send(to, message) : host.send(to, message, signature);
    }

    /** Returns whether messages are waiting to be sent. */
    boolean isBacklogged() {
        return queue != null && queue.isFull();
    }

    /** Returns whether the rest of the send limit is reserved for heartbeats and acknowledgements. */
    boolean isBusy() {
        return queue != null && queue.isBusy();
    }

    /** Drops this member's queued vote requests and heartbeats, which a new role or round supersedes. */
    void withdraw() {
        if (queue != null) {
            queue.withdraw();
        }
    }

    /** Forwards a message to the members in its slice, if this member has the configuration that the slice indexes. */
    void forward(ElectionMessage.Relayable circular) {
        if (!circular.slice().isEmpty()
                && circular.term() >= term
                && circular.stamp().equals(configuration.stamp())) {
            for (int index = 0; index < configuration.members().size(); index++) {
                if (circular.slice().contains(index)) {
                    send(configuration.members().at(index), circular.forwarded());
                }
            }
        }
    }

    void reject(long from, ElectionMessage message, ElectionRejection reason) {
        host.observe(new ElectionEvent.Rejected(from, message, reason));
    }
}
