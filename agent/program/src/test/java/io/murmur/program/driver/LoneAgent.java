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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Hosts one agent and its program in virtual time. Its datagrams go nowhere unless a test delivers them. */
final class LoneAgent implements Host, ProgramHost {
    final Agent agent;
    final Driver driver;
    long nowNanos = 1_800_000_000_000_000_000L;
    /** Whether the kernel is handling an input of the host. */
    boolean inKernel;

    int overflows;

    private final Member self;
    private final Map<Address, List<byte[]>> sent = new HashMap<>();
    private final PriorityQueue<Due> timers = new PriorityQueue<>(Comparator.comparingLong(Due::nanos));

    private record Due(long nanos, long token) {}

    LoneAgent(Program program) {
        this(program, 7, Extension.Factory.NONE);
    }

    LoneAgent(Program program, int id, Extension.Factory extension, LoneAgent... seeds) {
        Settings settings = Settings.lan();
        self = new Member(id, new Address(0, id, 1), 0, Status.ALIVE, "agent-" + id);
        State empty = State.empty(settings.limits());
        agent = new Agent(
                new Identity(self, _ -> new byte[0], 1, Version.NEVER),
                settings,
                this,
                new Toolkit(new Hasher(), (_, _, _) -> null, Transitions.COMPUTED, _ -> true),
                Roster.of(List.of(self)),
                empty,
                empty,
                extension);
        driver = new Driver(program, agent, this, 1);
        agent.start(
                nowNanos,
                SeedList.of(
                        Arrays.stream(seeds).map(seed -> seed.self.address()).toList()));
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

    /** Fires the driver's overdue timers ahead of the kernel's, as a program's own thread can. */
    void fireDriver() {
        List<Due> overdue = timers.stream()
                .filter(due -> Driver.owns(due.token()) && due.nanos() <= nowNanos)
                .toList();
        timers.removeAll(overdue);
        overdue.forEach(due -> driver.fire(nowNanos, due.token()));
    }

    void deliverTo(LoneAgent peer) {
        for (byte[] datagram : sent.getOrDefault(peer.self.address(), List.of())) {
            peer.input(kernel -> kernel.receive(peer.nowNanos, self.address(), datagram, 0, datagram.length));
        }
        sent.remove(peer.self.address());
    }

    long driverTimers() {
        return timers.stream().filter(due -> Driver.owns(due.token())).count();
    }

    @Override
    public DatagramWriter borrowBuffer(Endpoint to) {
        byte[] buffer = new byte[1_200];
        DatagramWriter writer = new DatagramWriter();
        writer.wrap(buffer, 0, buffer.length);
        return writer;
    }

    @Override
    public void send(Endpoint to, DatagramWriter datagram) {
        sent.computeIfAbsent(to.address(), _ -> new ArrayList<>())
                .add(Arrays.copyOfRange(datagram.bytes(), datagram.offset(), datagram.offset() + datagram.length()));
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
        return new Writer(self.id(), 0);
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
