package io.murmur.protocol.membership;

import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins the swarm and heals partitions. At start-up the agent retries its seeds until one responds. Afterwards it
 * periodically sends a join to a dead member, and in a flat swarm also to a seed that is not a live member. It
 * therefore owns the {@link DepartedMembers}, and answers the other parts' questions about them.
 */
public final class SwarmDiscovery {
    /** The number of seeds contacted per attempt, except by an agent that needs a group: it must join only one. */
    private static final int SEEDS_PER_ATTEMPT = 3;

    /** The number of dead members contacted per attempt when they outnumber the live ones. */
    private static final int DEAD_PER_ATTEMPT = 3;

    /** Attempts to reach remembered members before the agent continues alone: 30 s with the default settings. */
    private static final int REMEMBERED_ATTEMPTS = 11;

    private final MutableContext local;
    private final MembershipSettings settings;
    private final Extension extension;
    private List<Address> seeds = List.of();
    /** How many of the seeds are configured. They come before the members remembered from the previous run. */
    private int configured;
    /** Whether the agent waits for a seed indefinitely. */
    private boolean required;
    /** Null until a member dies or leaves. */
    private @Nullable DepartedMembers departed;

    private int turn;
    /** Join attempts since the start; 0 once the agent has joined. */
    private int attempts;

    SwarmDiscovery(MutableContext local, MembershipSettings settings, Extension extension) {
        this.local = local;
        this.settings = settings;
        this.extension = extension;
    }

    /** Replaces the seeds. A host that resolves names may call this at any time. */
    public void seeds(SeedList list) {
        if (list.isEmpty()) {
            seeds = List.of();
            required = false;
            return;
        }
        Address self = local.self().address();
        boolean none = seeds.isEmpty();
        seeds = list.without(self);
        configured = list.configured().size() - (list.configured().contains(self) ? 1 : 0);
        required = list.namesOthersThan(self);
        if (none && !seeds.isEmpty()) {
            retry();
        }
    }

    /** Makes the next join attempt now, if the agent is joining. */
    public void retry() {
        if (attempts > 0) {
            attempts = 0;
            join(turn);
        }
    }

    void start() {
        boolean alone = seeds.isEmpty() && !required;
        local.enter(alone || local.peers() > 0 ? Lifecycle.READY : Lifecycle.JOINING);
        if (local.lifecycle() == Lifecycle.JOINING) {
            join(turn);
        } else {
            scheduleHeal();
        }
    }

    /** Makes a join attempt, and schedules a retry with exponential back-off. */
    public void join(long firedTurn) {
        if ((int) firedTurn != turn) {
            return;
        }
        if (local.lifecycle() == Lifecycle.JOINING && continuesAlone()) {
            local.enter(Lifecycle.READY);
        }
        if (local.lifecycle() != Lifecycle.JOINING) {
            scheduleHeal(); // the agent has bootstrapped its own swarm
            return;
        }
        if (!seeds.isEmpty()) {
            contactSeeds();
        }
        long delay = settings.joinRetryNanos() << Math.min(attempts++, 10);
        local.schedule(
                local.random().jittered(Math.min(delay, settings.healIntervalNanos())),
                Timer.token(Timer.JOIN, ++turn));
    }

    /** In a tree the extension decides this, because it must bootstrap a group first. */
    private boolean continuesAlone() {
        return !required && !extension.formsGroups() && (seeds.isEmpty() || attempts >= REMEMBERED_ATTEMPTS);
    }

    /**
     * Every second attempt skips the remembered members, whose addresses may all have changed. Every fourth goes to an
     * agent known from the address check, because the seeds may have stopped since.
     */
    private void contactSeeds() {
        Address contact = attempts % 4 == 2 ? local.connectivity().contact() : null;
        if (contact != null && !seeds.contains(contact)) {
            requestJoin(contact);
            return;
        }
        int candidates = attempts % 2 == 1 && configured > 0 ? configured : seeds.size();
        int first = local.random().nextInt(candidates);
        int count = extension.formsGroups() && !local.isInGroup() ? 1 : SEEDS_PER_ATTEMPT;
        for (int i = 0; i < Math.min(count, candidates); i++) {
            requestJoin(seeds.get((first + i) % candidates));
        }
    }

    private void requestJoin(Address address) {
        if (!extension.requestsJoin(address)) {
            sendJoin(address);
        }
    }

    /**
     * Records a claim that was just applied.
     *
     * @param sinceMillis the time of death for a dead member, otherwise now
     */
    void onClaim(Member member, long sinceMillis) {
        if (local.lifecycle() == Lifecycle.JOINING && member.status().live()) {
            local.enter(Lifecycle.READY);
            scheduleHeal();
        }
        if (departed == null && !member.status().live()) {
            departed = new DepartedMembers(local);
        }
        if (departed != null) {
            departed.onClaim(member, sinceMillis);
        }
    }

    /** Returns the dead members that block tombstone collection. */
    public List<Departure> dead() {
        return departed == null || local.roster().dead() == 0 ? List.of() : departed.dead();
    }

    /**
     * Piggybacks some dead members for a peer, which may have joined after they died.
     *
     * @param sink appends a claim, and returns false if it does not fit
     */
    void piggybackDead(int limit, Predicate<Message> sink) {
        if (departed != null) {
            departed.piggyback(limit, sink);
        }
    }

    void onDeadInherited() {
        Objects.requireNonNull(departed).onInherited();
    }

    /** Returns whether a ping to a peer should carry dead members. */
    boolean namesDeadTo(long peer) {
        return local.roster().dead() > 0
                && (departed == null
                        || !extension.formsGroups()
                        || !departed.hasJustInherited()
                        || extension.lastingLeaders().anyMatch(leader -> leader == peer));
    }

    boolean mayBeLeaving(Member member) {
        return departed != null && departed.mayBeLeaving(member);
    }

    Stream<Member> lastEphemeral(LongPredicate ids) {
        return departed == null ? Stream.empty() : departed.lastEphemeral(ids);
    }

    List<Member> justLeft() {
        return departed == null ? List.of() : departed.justLeft();
    }

    /** Returns when a member died, even if that was in a former group, or else the present time. */
    long deathMillis(long member) {
        return departed == null ? local.wallMillis() : departed.deathMillis(member);
    }

    /** A dead member has turned up in another group. Others probably returned with it, so the next attempt is soon. */
    void onDeadFound() {
        if (local.lifecycle() == Lifecycle.READY && local.roster().dead() > 0) {
            local.schedule(settings.joinRetryNanos(), Timer.token(Timer.HEAL, ++turn));
        }
    }

    private void scheduleHeal() {
        attempts = 0;
        local.schedule(local.random().jittered(settings.healIntervalNanos()), Timer.token(Timer.HEAL, ++turn));
    }

    /** Contacts a dead member and a missing seed, and forgets long-departed members. */
    public void heal(long firedTurn) {
        if ((int) firedTurn != turn || local.lifecycle() != Lifecycle.READY) {
            return;
        }
        if (departed != null) {
            departed.forget(settings.forgetNanos());
            List<Departure> dead = departed.dead();
            // an agent that sees more dead members than live ones is probably partitioned itself
            int count = dead.size() > local.roster().live() ? DEAD_PER_ATTEMPT : 1;
            for (int i = 0; i < count && !dead.isEmpty(); i++) {
                sendJoin(dead.remove(local.random().nextInt(dead.size()))
                        .member()
                        .address());
            }
            if (local.roster().ephemeral() == local.roster().live()) { // no lasting member joins the sides again
                lastEphemeral(_ -> true)
                        .filter(member -> member.status() == Status.DEAD)
                        .limit(DEAD_PER_ATTEMPT)
                        .forEach(member -> sendJoin(member.address()));
            }
        }
        if (!extension.formsGroups() && !seeds.isEmpty()) {
            Address seed = seeds.get(local.random().nextInt(seeds.size()));
            boolean missing = !local.roster()
                    .any(member -> member.status().live() && member.address().equals(seed));
            if (missing) {
                sendJoin(seed);
            }
        }
        scheduleHeal();
    }

    private void sendJoin(Address address) {
        local.send(address, new Message.Join(local.self()));
    }

    /** Returns the addresses of the seeds, without this agent's own. */
    public List<Address> seeds() {
        return seeds;
    }
}
