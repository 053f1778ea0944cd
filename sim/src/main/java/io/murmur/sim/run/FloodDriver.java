package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.BatchOutcome;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Flood;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Plays the noisy applications of a {@link Flood} and a quiet one, and checks that the noisy ones slow only themselves. */
final class FloodDriver implements Expectation {
    private static final String LAG = "a flood delays no write";
    private static final String QUIET = "quiet writers are not refused";
    private static final String PROGRESS = "nothing stops a writer";

    private static final long PURPOSE = 0xF100D;
    private static final int QUIET_EVERY_ROUNDS = 5;

    /** Ten seconds. */
    private static final int STOPPED_ROUNDS = 50;

    /** The minute after a fault in which agents find each other, and repair what they have missed. */
    private static final int RECOVERY_ROUNDS = 300;

    private final Scenario scenario;
    private final Flood flood;
    private final Swarm swarm;
    private final SeededChoice choice;
    private final long[] acceptedRounds;
    private final List<Followed> followed = new ArrayList<>();

    /** The first violation of each rule. */
    private final Map<String, Violation> violations = new LinkedHashMap<>();

    private long accepted;
    private long rejections;
    private long lagRounds;

    private record Followed(Entry entry, long round) {}

    FloodDriver(Scenario scenario, Swarm swarm) {
        this.scenario = scenario;
        this.flood = scenario.flood();
        this.swarm = swarm;
        this.choice = new SeededChoice(swarm, PURPOSE);
        this.acceptedRounds = new long[Math.min(flood.agents(), scenario.agents())];
    }

    /** Issues the writes that are due before the next round. Returns false if there are none, and none is on its way. */
    boolean write() {
        long round = swarm.rounds();
        if (!flood.isSet() || round < flood.from() || round > flood.to()) {
            return !followed.isEmpty();
        }
        for (int index = 0; index < acceptedRounds.length; index++) {
            if (writeNoise(index) || round == flood.from()) {
                acceptedRounds[index] = round;
            } else if (round - acceptedRounds[index] > STOPPED_ROUNDS) {
                fail(PROGRESS, "agent " + index + " has accepted no batch since round " + acceptedRounds[index]);
            }
        }
        int quiet = round % QUIET_EVERY_ROUNDS == 0 ? choice.member(choice.randomBits(round, 0)) : -1;
        if (quiet >= 0) {
            switch (Objects.requireNonNull(swarm.write(quiet, draft("quiet/" + round)))) {
                case Outcome.Written(Entry entry) -> followed.add(new Followed(entry, round));
                case Outcome.Rejected rejected -> {
                    rejections++;
                    fail(QUIET, "agent " + quiet + " rejected a write as " + rejected.reason());
                }
            }
        }
        return true;
    }

    /** Returns false if the agent could have written, and has accepted nothing. */
    private boolean writeNoise(int index) {
        if (!UpdateTracker.judged(swarm, index) || swarm.paused(index)) {
            return true;
        }
        List<Entry> last = new ArrayList<>();
        swarm.command(index, agent -> {
            for (int left = flood.perRound() / Flood.BATCH; left > 0; left--) {
                if (!(agent.write(swarm.nowNanos(), batch()) instanceof BatchOutcome.Written(List<Entry> entries))) {
                    rejections++;
                    return;
                }
                accepted += entries.size();
                last.add(entries.getLast());
            }
        });
        last.forEach(entry -> followed.add(new Followed(entry, swarm.rounds())));
        return !last.isEmpty();
    }

    private List<EntryDraft> batch() {
        return IntStream.range(0, Flood.BATCH)
                .mapToObj(i -> draft("noise/" + (accepted + i) % flood.keys()))
                .toList();
    }

    private EntryDraft draft(String key) {
        int bytes = key.startsWith("noise/") ? flood.valueBytes() : Flood.NONE.valueBytes();
        return new EntryDraft(Bytes.utf8(key), new EntryDraft.Value(Bytes.of(new byte[bytes])), Scope.SWARM);
    }

    @Override
    public void check() {
        followed.removeIf(this::isDecided);
    }

    private boolean isDecided(Followed write) {
        if (isDisturbed(write.round)) {
            return true;
        }
        long rounds = swarm.rounds() - write.round;
        lagRounds = Math.max(lagRounds, rounds);
        OptionalInt lacking = UpdateTracker.judged(swarm)
                .filter(index -> lacks(Objects.requireNonNull(swarm.agent(index)), write.entry))
                .findFirst();
        if (lacking.isPresent() && rounds >= flood.lagRoundsMax()) {
            fail(LAG, "agent " + lacking.getAsInt() + " lacks a write of round " + write.round);
        }
        return lacking.isEmpty() || rounds >= flood.lagRoundsMax();
    }

    private static boolean lacks(Agent agent, Entry entry) {
        Entry held = agent.state().get(entry.key());
        return held == null || entry.supersedes(held);
    }

    /** Returns whether a fault has begun, and the swarm had not recovered from it by a round. */
    private boolean isDisturbed(long round) {
        return scenario.faults().stream()
                .anyMatch(fault -> fault.from() <= swarm.rounds() && round - RECOVERY_ROUNDS < fault.to());
    }

    private void fail(String rule, String what) {
        violations.putIfAbsent(rule, new Violation(rule, swarm.rounds(), what));
    }

    @Override
    public boolean isOver() {
        return followed.isEmpty();
    }

    @Override
    public List<Violation> violations() {
        return List.copyOf(violations.values());
    }

    long rejections() {
        return rejections;
    }

    FloodSummary summary() {
        double roundSeconds = swarm.plan().settings().gossip().intervalNanos() / 1e9;
        return new FloodSummary(accepted / ((flood.to() - flood.from() + 1) * roundSeconds), lagRounds * roundSeconds);
    }
}
