package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the swarm. At the start the agent asks its seeds until one answers. Later it asks a dead member now and then,
 * and in a flat swarm also a seed that is not a member. So the two sides of a partition find each other again.
 */
public final class SwarmDiscovery {
    /**
     * How many seeds an agent asks at a time in a flat swarm. If there are groups, it asks one, since an agent joins
     * one group only.
     */
    private static final int SEEDS_ASKED = 3;

    /** How many dead members an agent asks at a time if it knows more of them than live ones. */
    private static final int DEAD_ASKED = 3;

    /** Attempts to reach remembered members before the agent goes on alone: 30 s with the default settings. */
    private static final int REMEMBERED_ATTEMPTS = 11;

    private final AgentContext local;
    private final MembershipSettings settings;
    private final Extension extension;
    private List<Address> seeds = List.of();
    /** Whether the agent waits for a seed without a timeout. */
    private boolean required;
    /** Null until a member dies or leaves. */
    private @Nullable Departed departed;

    private long turn;
    /** Attempts to join since the start; 0 once the agent has joined. */
    private int attempts;

    SwarmDiscovery(AgentContext local, MembershipSettings settings, Extension extension) {
        this.local = local;
        this.settings = settings;
        this.extension = extension;
    }

    /** Takes the addresses of the seeds. A host that resolves names may call this at any time. */
    public void seeds(SeedList list) {
        Address self = local.self().address();
        boolean none = seeds.isEmpty();
        seeds = list.addresses().isEmpty()
                ? List.of()
                : list.addresses().stream()
                        .filter(address -> !address.equals(self))
                        .distinct()
                        .toList();
        required = list.namesOthersThan(self);
        if (attempts > 0 && none && !seeds.isEmpty()) {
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
            planHeal();
        }
    }

    /** Asks seeds for the swarm, and again until one answers. */
    public void join(long firedTurn) {
        if (firedTurn != turn) {
            return;
        }
        if (local.lifecycle() == Lifecycle.JOINING && goesOnAlone()) {
            local.enter(Lifecycle.READY);
        }
        if (local.lifecycle() != Lifecycle.JOINING) {
            planHeal(); // the agent has founded a swarm itself
            return;
        }
        if (!seeds.isEmpty()) {
            askSeeds();
        }
        long delay = settings.joinRetryNanos() << Math.min(attempts++, 10);
        local.schedule(
                local.random().jittered(Math.min(delay, settings.healIntervalNanos())),
                Timer.token(Timer.JOIN, ++turn));
    }

    /** In a tree the extension decides this, since it must found a group first. */
    private boolean goesOnAlone() {
        return !required && !extension.formsGroups() && (seeds.isEmpty() || attempts >= REMEMBERED_ATTEMPTS);
    }

    private void askSeeds() {
        int first = local.random().nextInt(seeds.size());
        for (int i = 0; i < Math.min(extension.formsGroups() ? 1 : SEEDS_ASKED, seeds.size()); i++) {
            Address seed = seeds.get((first + i) % seeds.size());
            if (!extension.asksSeed(seed)) {
                ask(seed);
            }
        }
    }

    /**
     * Takes a claim about a member that is believed from now on.
     *
     * @param source the source to tell it on with
     */
    void noted(Member member, long source) {
        if (local.lifecycle() == Lifecycle.JOINING && member.status().live()) {
            local.enter(Lifecycle.READY);
            planHeal();
        }
        if (departed == null && !member.status().live()) {
            departed = new Departed(local);
        }
        if (departed != null) {
            departed.noted(member, source);
        }
    }

    /** Returns the dead members that this agent waits for. */
    public List<Departure> dead() {
        return departed == null || local.roster().dead() == 0 ? List.of() : departed.dead();
    }

    /**
     * Names some of the dead to another member, which may have joined since they died.
     *
     * @param said takes a claim, and returns false if there is no room for it
     */
    void name(Predicate<Message> said) {
        if (departed != null) {
            departed.name(said);
        }
    }

    private void planHeal() {
        attempts = 0;
        local.schedule(local.random().jittered(settings.healIntervalNanos()), Timer.token(Timer.HEAL, ++turn));
    }

    /**
     * Asks a dead member and a missing seed whether they are back, and forgets members that have been gone for too
     * long.
     */
    public void heal(long firedTurn) {
        if (firedTurn != turn || local.lifecycle() != Lifecycle.READY) {
            return;
        }
        if (departed != null) {
            departed.forget(settings.forgetNanos());
            List<Departure> dead = departed.dead();
            // an agent that knows more dead members than live ones is probably itself cut off
            int asked = dead.size() > local.roster().live() ? DEAD_ASKED : 1;
            for (int i = 0; i < asked && !dead.isEmpty(); i++) {
                ask(dead.remove(local.random().nextInt(dead.size())).member().address());
            }
        }
        if (!extension.formsGroups() && !seeds.isEmpty()) {
            Address seed = seeds.get(local.random().nextInt(seeds.size()));
            boolean missing = !local.roster()
                    .any(member -> member.status().live() && member.address().equals(seed));
            if (missing) {
                ask(seed);
            }
        }
        planHeal();
    }

    private void ask(Address address) {
        local.send(address, new Message.Join(local.self()));
    }
}
