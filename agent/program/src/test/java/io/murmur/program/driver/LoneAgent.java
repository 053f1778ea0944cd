package io.murmur.program.driver;

import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.program.Program;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Identity;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.host.Transitions;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.DatagramWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Hosts one agent without peers, and its program, in virtual time. */
final class LoneAgent implements Host, ProgramHost {
    private static final long ID = 7;

    final Agent agent;
    final Driver driver;
    long nowNanos = 1_800_000_000_000_000_000L;
    /** Whether the kernel is handling an input of the host. */
    boolean inKernel;

    int overflows;

    private final PriorityQueue<Due> timers = new PriorityQueue<>(Comparator.comparingLong(Due::nanos));

    private record Due(long nanos, long token) {}

    LoneAgent(Program program) {
        Settings settings = Settings.lan();
        Member self = new Member(ID, new Address(0, 1, 1), 0, Status.ALIVE, "ada");
        State empty = State.empty(settings.limits());
        agent = new Agent(
                new Identity(self, _ -> new byte[0], 1, Version.NEVER),
                settings,
                this,
                new Toolkit(new Hasher(), (_, _, _) -> null, Transitions.COMPUTED, _ -> true),
                Roster.of(List.of(self)),
                empty,
                empty,
                Extension.Factory.NONE);
        driver = new Driver(program, agent, this, 1);
        agent.start(nowNanos, SeedList.of(List.of()));
    }

    LoneAgent start() {
        driver.start(nowNanos);
        return this;
    }

    void input(Consumer<Agent> input) {
        inKernel = true;
        input.accept(agent);
        inKernel = false;
        driver.afterInput(nowNanos);
    }

    void run(Duration time) {
        long endNanos = nowNanos + time.toNanos();
        while (!timers.isEmpty() && timers.element().nanos() <= endNanos) {
            Due due = timers.remove();
            nowNanos = Math.max(nowNanos, due.nanos());
            if (Driver.owns(due.token())) {
                driver.fire(nowNanos, due.token());
            } else {
                input(kernel -> kernel.fire(nowNanos, due.token()));
            }
        }
        nowNanos = endNanos;
    }

    long driverTimers() {
        return timers.stream().filter(due -> Driver.owns(due.token())).count();
    }

    @Override
    public DatagramWriter borrowBuffer(Endpoint to) {
        throw new AssertionError("the agent has no peers");
    }

    @Override
    public void send(Endpoint to, DatagramWriter datagram) {
        throw new AssertionError("the agent has no peers");
    }

    @Override
    public void schedule(long delayNanos, long token) {
        timers.add(new Due(nowNanos + delayNanos, token));
    }

    @Override
    public void observe(Event event) {
        boolean _ = driver.observe(event);
    }

    @Override
    public Writer writer() {
        return new Writer(ID, 0);
    }

    @Override
    public long wallMillis(long nanos) {
        return nanos / 1_000_000;
    }

    @Override
    public void report(String name, @Nullable Reading reading) {}

    @Override
    public void count(String figure, long amount) {}

    @Override
    public void record(String figure, double sample) {}

    @Override
    public void overflowed() {
        overflows++;
    }
}
