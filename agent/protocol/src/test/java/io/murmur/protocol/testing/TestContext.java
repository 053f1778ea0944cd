package io.murmur.protocol.testing;

import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.HybridClock;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import java.util.stream.IntStream;

/** An agent context with a recording host and a manual clock, for component tests. */
public final class TestContext {
    public final RecordingHost host = new RecordingHost();
    public final MutableContext local;

    /** Creates agent 0 of a group of this size. */
    public TestContext(long seed, int members) {
        this(seed, members, 0);
    }

    /** Creates one agent of a group of this size. */
    public TestContext(long seed, int members, int agent) {
        host.signingAs(Swarm.member(agent).id());
        Roster roster =
                Roster.of(IntStream.range(0, members).mapToObj(Swarm::member).toList());
        local = new MutableContext(
                Swarm.member(agent).id(),
                host,
                Tools.plain(entry -> true),
                new SeededRandom(seed),
                new SendBudget(100, 100, 0, 200 * Swarm.MILLI),
                roster,
                State.empty(Limits.DEFAULT),
                new HybridClock(0, 10_000));
        local.now(Swarm.START_NANOS);
    }

    public void pass(long nanos) {
        local.now(local.nowNanos() + nanos);
    }
}
