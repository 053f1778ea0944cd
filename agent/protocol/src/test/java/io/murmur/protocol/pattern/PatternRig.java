package io.murmur.protocol.pattern;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Feeds simulated writes and failures to one agent's detector, in steps of 25 ms. */
final class PatternRig implements SwarmPatterns.Listener {
    static final int STEP_MILLIS = 25;

    private final Hasher hasher = new Hasher();
    private final SwarmPatterns patterns = new SwarmPatterns(this::live, this);
    private final List<Pattern> started = new ArrayList<>();
    private final List<Pattern> ended = new ArrayList<>();
    private final boolean[] dead;
    private final Random random;
    private long nowMillis = 1_766_480_000_000L;

    PatternRig(int agents, long seed) {
        dead = new boolean[agents];
        random = new Random(seed);
    }

    private int live() {
        int live = 0;
        for (boolean gone : dead) {
            live += gone ? 0 : 1;
        }
        return live;
    }

    int size() {
        return dead.length;
    }

    Random random() {
        return random;
    }

    /** Advances time. Each agent writes at random, on average every {@code everyMillis}. */
    PatternRig pass(long millis, int everyMillis, String topic, IntFunction<String> value) {
        for (long end = nowMillis + millis; nowMillis < end; nowMillis += STEP_MILLIS) {
            for (int agent = 0; agent < dead.length; agent++) {
                if (!dead[agent] && random.nextInt(everyMillis) < STEP_MILLIS) {
                    write(agent, topic, value.apply(agent));
                }
            }
            patterns.observe(nowMillis, new Event.RoundStarted(3, 0));
        }
        return this;
    }

    /** Advances time without writes. */
    PatternRig pass(long millis) {
        return pass(millis, Integer.MAX_VALUE, "", agent -> "");
    }

    void write(int agent, String topic, String value) {
        Writer writer = new Writer(id(agent), 0);
        byte[] key = OwnedName.of(List.of(writer), topic.getBytes(StandardCharsets.UTF_8))
                .key();
        Origin origin = new Origin(Version.of(nowMillis, 0), id(agent), Scope.SWARM);
        Entry entry = Entry.put(origin, key, value.getBytes(StandardCharsets.UTF_8), hasher);
        patterns.observe(nowMillis, new Event.EntryApplied(entry, id(agent), 1, 5_000_000, null, false));
    }

    void die(int agent) {
        dead[agent] = true;
        changed(agent, Status.DEAD);
    }

    void comeBack(int agent) {
        dead[agent] = false;
        changed(agent, Status.ALIVE);
    }

    private void changed(int agent, Status status) {
        changed(agent, status, Status.ALIVE);
    }

    void changed(int agent, Status status, @Nullable Status before) {
        Member member = new Member(id(agent), new Address(0, agent, 7946), 1, status, "a" + agent);
        patterns.observe(nowMillis, new Event.MemberChanged(member, before));
    }

    static long id(int agent) {
        return (agent + 1) * 0x9E3779B97F4A7C15L;
    }

    List<PatternKind> kinds() {
        return started.stream().map(Pattern::kind).toList();
    }

    List<Pattern> started() {
        return started;
    }

    List<Pattern> ended() {
        return ended;
    }

    List<Pattern> current() {
        return patterns.current();
    }

    @Override
    public void started(Pattern pattern) {
        started.add(pattern);
    }

    @Override
    public void ended(Pattern pattern) {
        ended.add(pattern);
    }
}
