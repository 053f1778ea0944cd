package io.murmur.sim.check;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.sim.engine.Tenure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A view of three agents whose state the test sets directly. */
final class FakeSwarm implements ObservedSwarm {
    static final int AGENTS = 3;

    final List<Tenure> tenures = new ArrayList<>();
    final Hasher hasher = new Hasher();
    final @Nullable Object[] lives = {"a", "b", "c"};
    final boolean[] running = {true, true, true};
    final boolean[] ready = {true, true, true};
    final boolean[] answersUnready = new boolean[AGENTS];
    final int[] sent = new int[AGENTS];
    final int[] payloads = new int[AGENTS];
    final int[] bytesSent = new int[AGENTS];
    final List<List<Long>> led = new ArrayList<>(List.of(List.of(), List.of(), List.of()));
    final State[] states = new State[AGENTS];
    final Roster[] rosters = new Roster[AGENTS];
    final int[] diskLosses = new int[AGENTS];
    boolean seedsRun = true;
    boolean genuine = true;
    long round;
    long calm;

    FakeSwarm() {
        for (int i = 0; i < AGENTS; i++) {
            states[i] = State.empty(Limits.DEFAULT);
            rosters[i] = roster(Status.ALIVE);
        }
    }

    static Bounds bounds() {
        return Bounds.of(Settings.lan(), AGENTS, 0, false, false);
    }

    /** Returns an entry whose version has the given timestamp. */
    Entry entry(String key, long millis, String value) {
        Origin origin = new Origin(Version.of(millis, 0), 7, Scope.SWARM);
        return Entry.put(origin, utf8(key), utf8(value), hasher);
    }

    Entry tombstone(String key, long millis) {
        return Entry.tombstone(new Origin(Version.of(millis, 0), 7, Scope.SWARM), utf8(key), hasher);
    }

    State state(Entry... entries) {
        return State.empty(Limits.DEFAULT).apply(List.of(entries));
    }

    /** Returns a roster of all three agents, the last with the given status. */
    static Roster roster(Status last) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < AGENTS; i++) {
            Status status = i == AGENTS - 1 ? last : Status.ALIVE;
            members.add(new Member(i, new Address(0, i, 1), 0, status, ""));
        }
        return Roster.of(members);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public long round() {
        return round;
    }

    @Override
    public long calmRounds() {
        return calm;
    }

    @Override
    public boolean isReady(int agent) {
        return running[agent] && ready[agent];
    }

    @Override
    public boolean answers(int agent) {
        return isReady(agent) || answersUnready[agent];
    }

    @Override
    public int diskErasures(int agent) {
        return diskLosses(agent);
    }

    @Override
    public int diskLosses(int agent) {
        return diskLosses[agent];
    }

    @Override
    public boolean seedsRun() {
        return seedsRun;
    }

    @Override
    public int capacity() {
        return AGENTS;
    }

    @Override
    public boolean running(int agent) {
        return running[agent];
    }

    @Override
    public @Nullable Object process(int agent) {
        return lives[agent];
    }

    @Override
    public State state(int agent) {
        return states[agent];
    }

    @Override
    public Roster roster(int agent) {
        return rosters[agent];
    }

    @Override
    public int indexOf(Member member) {
        return (int) member.address().low();
    }

    @Override
    public int sent(int agent) {
        return sent[agent];
    }

    @Override
    public int payloads(int agent) {
        return payloads[agent];
    }

    @Override
    public int bytesSent(int agent) {
        return bytesSent[agent];
    }

    @Override
    public List<Long> led(int agent) {
        return led.get(agent);
    }

    @Override
    public List<Tenure> takeTenures() {
        return tenures;
    }

    @Override
    public boolean genuine(Entry entry) {
        return genuine;
    }
}
