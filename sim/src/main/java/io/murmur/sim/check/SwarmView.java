package io.murmur.sim.check;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.Tenure;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Exposes a simulated swarm to the checkers. An agent that is not honest has no state or roster, and sends nothing. */
public class SwarmView implements ObservedSwarm {
    private final Swarm swarm;
    private final Sample sample;
    private final LongSupplier disturbed;
    private final BooleanSupplier seedsRun;

    /** @param disturbed supplies the round of the last disturbance */
    public SwarmView(Swarm swarm, Sample sample, LongSupplier disturbed, BooleanSupplier seedsRun) {
        this.sample = sample;
        this.seedsRun = seedsRun;
        this.swarm = swarm;
        this.disturbed = disturbed;
    }

    /** Returns a view in which all agents are checked. */
    public SwarmView complete() {
        return new SwarmView(swarm, new Sample(capacity(), true, 0), disturbed, seedsRun);
    }

    /** Visits each agent once, on all threads. Every visit is a cache miss, which each checker would otherwise repeat. */
    @Override
    public ObservedSwarm captured() {
        return sample.isComplete() ? new Captured(this) : this;
    }

    private static final class Captured extends SwarmView {
        private final @Nullable State[] states;
        private final @Nullable Roster[] rosters;
        private final boolean[] leaders;

        Captured(SwarmView live) {
            super(live.swarm, live.sample, live.disturbed, live.seedsRun);
            states = new State[live.capacity()];
            rosters = new Roster[live.capacity()];
            leaders = new boolean[live.capacity()];
            live.swarm.inspect(agent -> {
                states[agent] = live.state(agent);
                rosters[agent] = live.roster(agent);
                leaders[agent] = !live.led(agent).isEmpty();
            });
        }

        @Override
        public @Nullable State state(int agent) {
            return states[agent];
        }

        @Override
        public @Nullable Roster roster(int agent) {
            return rosters[agent];
        }

        @Override
        public List<Long> led(int agent) {
            return leaders[agent] ? super.led(agent) : List.of();
        }
    }

    @Override
    public long round() {
        return swarm.age();
    }

    @Override
    public long calmRounds() {
        return Math.max(0, swarm.rounds() - disturbed.getAsLong());
    }

    @Override
    public int diskErasures(int agent) {
        return swarm.diskErasures(agent);
    }

    @Override
    public int diskLosses(int agent) {
        return swarm.diskLosses(agent);
    }

    @Override
    public long watermark(int agent) {
        return Objects.requireNonNull(swarm.agent(agent)).gossipedState().watermark();
    }

    @Override
    public boolean seedsRun() {
        return seedsRun.getAsBoolean();
    }

    @Override
    public int capacity() {
        return swarm.capacity();
    }

    @Override
    public int slots() {
        return sample.size();
    }

    @Override
    public int agentAt(int slot) {
        return sample.agent(slot);
    }

    @Override
    public boolean isChecked(int agent) {
        return sample.contains(agent);
    }

    @Override
    public void inspect(IntConsumer action) {
        swarm.inspect(action);
    }

    @Override
    public boolean running(int agent) {
        return agent >= 0 && swarm.running(agent);
    }

    @Override
    public @Nullable Object process(int agent) {
        return swarm.agent(agent);
    }

    @Override
    public boolean isReady(int agent) {
        Agent seen = swarm.running(agent) ? swarm.agent(agent) : null;
        return seen != null
                && seen.lifecycle() == Lifecycle.READY
                && seen.sync().isReady();
    }

    @Override
    public boolean answers(int agent) {
        Agent seen = swarm.running(agent) ? swarm.agent(agent) : null;
        return seen != null && seen.sync().hasState() && !seen.sync().isIncomplete();
    }

    @Override
    public boolean isIncomplete(int agent) {
        Agent seen = swarm.agent(agent);
        return seen != null && seen.sync().isIncomplete();
    }

    @Override
    public boolean isSynchronised(int agent) {
        Agent seen = swarm.agent(agent);
        return seen != null && seen.sync().hasSynchronised();
    }

    @Override
    public @Nullable State state(int agent) {
        Agent seen = swarm.agent(agent);
        return seen == null || !swarm.honest(agent) ? null : seen.state();
    }

    @Override
    public @Nullable Roster roster(int agent) {
        Agent seen = swarm.agent(agent);
        return seen == null || !swarm.honest(agent) ? null : seen.roster();
    }

    @Override
    public int indexOf(Member member) {
        int index = Population.indexOf(member);
        boolean known =
                index >= 0 && index < swarm.capacity() && swarm.population().id(index) == member.id();
        return known ? index : -1;
    }

    @Override
    public int sent(int agent) {
        return swarm.honest(agent) ? swarm.sent(agent) : 0;
    }

    @Override
    public int payloads(int agent) {
        return swarm.payloads(agent);
    }

    @Override
    public int bytesSent(int agent) {
        return swarm.bytesSent(agent);
    }

    @Override
    public long wallMillis(int agent) {
        Agent seen = swarm.agent(agent);
        return seen == null ? Long.MAX_VALUE : seen.wallMillis();
    }

    @Override
    public long skippedNanos() {
        return swarm.skippedNanos();
    }

    @Override
    public boolean isUnhindered(int agent) {
        return running(agent)
                && !swarm.paused(agent)
                && swarm.conditions().isReliable()
                && !swarm.conditions().obstacles().isSet();
    }

    @Override
    public long group(int agent) {
        Hierarchy hierarchy = swarm.hierarchy(agent);
        return hierarchy != null ? hierarchy.persistedGroup() : 0;
    }

    @Override
    public boolean allHonest() {
        return swarm.allHonest();
    }

    @Override
    public List<Long> led(int agent) {
        Hierarchy hierarchy = swarm.running(agent) ? swarm.hierarchy(agent) : null;
        return hierarchy != null ? hierarchy.led(swarm.nowNanos()) : List.of();
    }

    @Override
    public List<Tenure> takeTenures() {
        return swarm.takeTenures();
    }

    @Override
    public boolean genuine(Entry entry) {
        return swarm.genuine(entry);
    }
}
