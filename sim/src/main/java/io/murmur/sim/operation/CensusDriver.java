package io.murmur.sim.operation;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.sim.census.SimulatedRoll;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.liar.CensusLies;
import io.murmur.sim.operation.OperationResult.Verdict;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Operation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.voting.Decider;
import io.murmur.voting.census.AskOutcome;
import io.murmur.voting.census.CensusEvent;
import io.murmur.voting.census.CensusHost;
import io.murmur.voting.census.CensusResult;
import io.murmur.voting.census.Censuses;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.RollHeader;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.proof.Question;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Opens censuses, casts the agents' ballots, and judges each result against the ballots that were cast. */
final class CensusDriver {
    private static final int CHOICE = 1;

    /** Keeps a product such as 0.333334 times a million from being rounded up for its binary error. */
    private static final double ROUNDING = 1e-6;

    private final Scenario scenario;
    private final Swarm swarm;
    private final Map<Hash, Open> open = new LinkedHashMap<>();

    /** Null until the first census. */
    private @Nullable SimulatedRoll roll;

    private CensusHost[] hosts = {};

    /** Whether every agent takes part, and no fault can change that. */
    private boolean allEnabled;

    /** A census without a result. */
    private static final class Open {
        final Operation.Census operation;
        final Run run;
        final long randomBits;

        /** The agents that have seen the question, and have yet to vote. */
        final BitSet asked = new BitSet();

        final BitSet voted = new BitSet();
        int honestBallots;
        long lastBallotNanos;

        Open(Operation.Census operation, Run run, long randomBits) {
            this.operation = operation;
            this.run = run;
            this.randomBits = randomBits;
            this.lastBallotNanos = run.startNanos;
        }

        long voteNanos(int agent) {
            double share = SplitMix64.unit(SplitMix64.mix(randomBits, agent));
            return run.startNanos + (long) (share * operation.spreadMillis() * NANOS_PER_MILLI);
        }
    }

    CensusDriver(Scenario scenario, Swarm swarm) {
        this.scenario = scenario;
        this.swarm = swarm;
    }

    Run start(Operation.Census operation, Run.Start start, long randomBits) {
        Run run = new Run("census", operation.bls() ? "with BLS" : "", start, Family.CENSUS, operation.expect());
        if (roll == null) {
            roll = new SimulatedRoll(swarm.plan().seed(), scenario.agents(), operation.bls());
            hosts = new CensusHost[swarm.capacity()];
        }
        enable(roll);
        Hash root = roll.header().root();
        Question question =
                new Question("Proceed?", Question.YES_OR_NO, start.nanos() / NANOS_PER_MILLI + operation.openMillis());
        if (start.agent() >= 0) {
            swarm.command(start.agent(), agent -> {
                switch (censuses(agent).ask(start.nanos(), root, question, randomBits)) {
                    case AskOutcome.Opened opened -> open.put(opened.census(), new Open(operation, run, randomBits));
                    case AskOutcome.Declined why -> run.abandon(start.nanos(), "declined: " + words(why));
                }
            });
        }
        return run;
    }

    private static Censuses censuses(Agent agent) {
        return Objects.requireNonNull(((Decider) agent.extension()).censuses());
    }

    /** Gives each running agent its keys and its disk. */
    private void enable(SimulatedRoll of) {
        for (int index = 0; !allEnabled && index < hosts.length; index++) {
            Agent agent = swarm.running(index) ? swarm.agent(index) : null;
            if (agent != null
                    && agent.extension() instanceof Decider decider
                    && (hosts[index] == null || decider.censuses() == null)) {
                CensusHost host = hosts[index] == null ? of.host(index, swarm.interner()) : hosts[index];
                hosts[index] = host;
                swarm.command(index, _ -> decider.enableCensuses(host));
            }
        }
        allEnabled = scenario.bootstrap() != Bootstrap.SEEDS
                && scenario.faults().stream().allMatch(Fault.Lie.class::isInstance);
    }

    /** Casts the ballots that are due before the next round. Returns whether an asker may have written an entry. */
    boolean vote() {
        boolean writes = !open.isEmpty();
        open.values().removeIf(census -> !census.run.isOpen());
        if (roll != null && !open.isEmpty()) {
            enable(roll);
        }
        open.forEach((id, census) -> {
            for (int index = census.asked.nextSetBit(0); index >= 0; index = census.asked.nextSetBit(index + 1)) {
                if (census.voteNanos(index) <= swarm.nowNanos()) {
                    vote(id, census, index);
                }
            }
        });
        return writes;
    }

    private void vote(Hash id, Open census, int index) {
        swarm.command(index, agent -> {
            census.asked.clear(index);
            if (censuses(agent).vote(swarm.nowNanos(), id, CHOICE) == VoteOutcome.CAST) {
                census.voted.set(index);
                if (swarm.honest(index)) {
                    census.honestBallots++;
                    census.lastBallotNanos = swarm.nowNanos();
                }
            }
        });
    }

    void onEvent(int agent, long nanos, CensusEvent event) {
        if (event instanceof CensusEvent.Asked asked) {
            Open census = open.get(asked.census());
            if (census != null && votes(census.operation, agent)) {
                census.asked.set(agent);
            }
        } else if (event instanceof CensusEvent.Closed closed) {
            Open census = open.get(closed.census());
            if (census != null && census.run.agent == agent && census.run.isOpen()) {
                finish(census, closed, nanos);
            }
        }
    }

    /** The silent places are spread evenly over the roll. */
    private boolean votes(Operation.Census operation, int agent) {
        long size = scenario.agents();
        long silent = (long) Math.ceil(operation.silent() * size - ROUNDING);
        return agent * silent / size == (agent + 1) * silent / size
                && (swarm.honest(agent) || CensusLies.votes(swarm.population().id(agent)));
    }

    /** A result is exact if it has a valid certificate of cast ballots, or else counts every honest ballot. */
    private void finish(Open census, CensusEvent.Closed closed, long nanos) {
        CensusResult result = closed.result();
        RollHeader header = closed.question().roll();
        CensusCertificate certificate =
                censuses(Objects.requireNonNull(swarm.agent(census.run.agent))).certificate(closed.census());
        String answer = String.format(
                Locale.ROOT,
                "%s: counted %,d, needed %,d, missing %,d",
                words(result.stage()),
                result.leadingWeight(),
                header.quorum(),
                result.missing(header));
        Verdict verdict = result.voters() < census.honestBallots ? Verdict.PARTIAL : Verdict.EXACT;
        if (result.leadingWeight() != result.voters() || result.voters() > census.voted.cardinality()) {
            verdict = Verdict.WRONG;
        } else if (result.stage() == CensusResult.Stage.CERTIFIED) {
            Bytes encoded = certificate == null ? Bytes.NONE : certificate.encode();
            boolean cast = certificate != null
                    && certificate.choice() == CHOICE
                    && certificate.places().stream().allMatch(census.voted::get);
            verdict = cast && Objects.requireNonNull(roll).certifies(encoded) ? Verdict.EXACT : Verdict.WRONG;
            answer += String.format(Locale.ROOT, "; certificate of %,d bytes", encoded.length());
        }
        census.run.finish(verdict, nanos - census.lastBallotNanos, answer);
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
