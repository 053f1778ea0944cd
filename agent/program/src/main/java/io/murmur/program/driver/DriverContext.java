package io.murmur.program.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.program.Call;
import io.murmur.program.Context;
import io.murmur.program.Peer;
import io.murmur.program.Question;
import io.murmur.program.Scope;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.call.Calls;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A program's view of its agent, and the state that its calls create. Parts are allocated when first used. */
final class DriverContext implements Context, RandomGenerator {
    private static final double MILLIONTHS = 1e6;
    private static final double READING_MAX = 9.2e12;
    private static final int PLAIN_NAME_MAX = 48;

    final Agent agent;
    final ProgramHost host;

    @Nullable
    Timers timers;

    @Nullable
    Watches watches;

    @Nullable
    Aggregates aggregates;

    @Nullable
    Mailbox mailbox;

    long startNanos;
    long nowNanos;
    /** Whether the driver is handling an input. */
    boolean active;

    private long randomState;

    DriverContext(Agent agent, ProgramHost host, long seed) {
        this.agent = agent;
        this.host = host;
        this.randomState = seed;
    }

    private void requireActive() {
        if (!active) {
            throw new IllegalStateException("a program can use its context only during a callback");
        }
    }

    private Writes writes() {
        requireActive();
        return new Writes(agent, host, agent.hasher(), nowNanos);
    }

    private static io.murmur.protocol.state.Scope kernel(Scope scope) {
        return switch (scope) {
            case GROUP -> io.murmur.protocol.state.Scope.GROUP;
            case SWARM -> io.murmur.protocol.state.Scope.SWARM;
        };
    }

    Timers timers() {
        requireActive();
        timers = timers == null ? new Timers() : timers;
        return timers;
    }

    Mailbox mailbox() {
        mailbox = mailbox == null ? new Mailbox() : mailbox;
        return mailbox;
    }

    private Calls calls() {
        requireActive();
        return agent.calls(nowNanos);
    }

    @Override
    public String id() {
        return HexFormat.of().toHexDigits(agent.id());
    }

    @Override
    public String name() {
        requireActive();
        String name = host.name();
        if (name != null) {
            return name;
        }
        Member self = agent.roster().find(agent.id());
        return self == null ? id() : self.name();
    }

    @Override
    public Instant now() {
        requireActive();
        return Instant.ofEpochMilli(host.wallMillis(nowNanos));
    }

    @Override
    public Duration uptime() {
        requireActive();
        return Duration.ofNanos(nowNanos - startNanos);
    }

    @Override
    public RandomGenerator random() {
        return this;
    }

    @Override
    public long nextLong() {
        randomState += SplitMix64.GAMMA;
        return SplitMix64.mix(randomState);
    }

    @Override
    public int members() {
        requireActive();
        return agent.roster().live();
    }

    @Override
    public void after(String name, Duration delay) {
        timers().set(name, nowNanos, delay, false);
    }

    @Override
    public void every(String name, Duration period) {
        timers().set(name, nowNanos, period, true);
    }

    @Override
    public void cancel(String name) {
        int _ = timers().cancel(name);
    }

    @Override
    public @Nullable String get(Scope scope, String key) {
        Entry stored = agent.state().get(kernel(scope), Writes.key(key), writes().hasher());
        Entry entry = Watches.visible(stored, agent.expiries());
        return entry == null ? null : new String(entry.value(), UTF_8);
    }

    @Override
    public boolean put(Scope scope, String key, String value) {
        return writes().put(kernel(scope), Writes.key(key), value.getBytes(UTF_8));
    }

    @Override
    public boolean delete(Scope scope, String key) {
        return writes().delete(kernel(scope), Writes.key(key));
    }

    @Override
    public void watch(String prefix) {
        requireActive();
        watches = watches == null ? new Watches(agent) : watches;
        watches.add(prefix);
    }

    @Override
    public boolean publish(String name, String payload) {
        return writes().publish(name, payload);
    }

    @Override
    public @Nullable Peer randomPeer(Scope scope) {
        requireActive();
        return KnownPeer.random(agent, scope, nowNanos, this);
    }

    @Override
    public boolean send(Peer to, String message) {
        return mailbox().send(calls(), nowNanos, KnownPeer.of(to), message);
    }

    @Override
    public long call(List<Peer> peers, String request, Duration timeout, boolean idempotent) {
        return mailbox().call(calls(), host, peers, request, timeout, idempotent);
    }

    @Override
    public void cancelCall(long call) {
        if (call > 0) { // other numbers would name the host's calls
            calls().cancel(-call);
        }
    }

    @Override
    public void serve(int concurrency) {
        requireActive();
        mailbox().serve(concurrency);
    }

    @Override
    public boolean respond(Call call, String response) {
        return mailbox().respond(calls(), host, call, CallOutcome.OK, response);
    }

    @Override
    public boolean fail(Call call, String reason) {
        return mailbox().respond(calls(), host, call, CallOutcome.FAILED, reason);
    }

    @Override
    public void report(String name, double value) {
        requireActive();
        if (Double.isNaN(value) || Math.abs(value) > READING_MAX) {
            throw new IllegalArgumentException("the value of " + name + " must be within +/-9.2e12, not " + value);
        }
        host.report(Readings.requireName(name), Reading.ofMillionths(Math.round(value * MILLIONTHS)));
    }

    @Override
    public void withdraw(String name) {
        requireActive();
        host.report(Readings.requireName(name), null);
    }

    @Override
    public void aggregate(String name) {
        requireActive();
        aggregates = aggregates == null ? new Aggregates() : aggregates;
        aggregates.request(agent, nowNanos, name);
    }

    @Override
    public boolean leads(Scope scope) {
        requireActive();
        if (!(agent.extension() instanceof Hierarchy tree) || tree.led(nowNanos).isEmpty()) {
            return false;
        }
        TreeView view = tree.view();
        return scope == Scope.SWARM
                ? view.leader().holdsLease(nowNanos)
                : view.memberships().stream().anyMatch(group -> group.level() == 0 && group.holdsLease(nowNanos));
    }

    @Override
    public @Nullable String ask(String text, List<String> choices, Duration timeout) {
        return writes().ask(text, choices, timeout, nextLong());
    }

    @Override
    public boolean vote(Question question, String choice) {
        return writes().vote(question, choice);
    }

    @Override
    public void count(String figure, long amount) {
        requireActive();
        host.count(requireFigure(figure), amount);
    }

    @Override
    public void record(String figure, double sample) {
        requireActive();
        if (!Double.isFinite(sample)) {
            throw new IllegalArgumentException("a sample of " + figure + " must be finite, not " + sample);
        }
        host.record(requireFigure(figure), sample);
    }

    /** Checks a name. A short one in printable ASCII, which a simulation may pass a million times a round, is cheap. */
    private static String requireFigure(String name) {
        boolean plain = !name.isEmpty() && name.length() <= PLAIN_NAME_MAX;
        for (int i = 0; plain && i < name.length(); i++) {
            plain = name.charAt(i) >= ' ' && name.charAt(i) <= '~';
        }
        return plain ? name : Readings.requireName(name);
    }
}
