package io.murmur.hierarchical.voting.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The shortest way to two decisions that the rules prevent: random schedules hardly ever find it. Seven voters, two of them
 * liars. One honest voter decides a block in round 0 by the liars' precommits. In round 1 a liar proposes another block. Two
 * voters that are locked on the first one are enough to stop it.
 */
class ForkScenarioTest {
    private static final VoterSet VOTERS = VoterSet.of(1, 1, 1, 1, 1, 1, 1);
    private static final int HONEST = 5;

    private final Hasher hasher = new Hasher();
    private final Hash seed = IntStream.iterate(1, i -> i + 1)
            .mapToObj(i -> Hash.of(i, 0, 0, 0))
            .filter(hash -> {
                int[] proposers = VOTERS.proposers(hash, 0);
                return proposers[0] == 0 && proposers[1] >= HONEST;
            })
            .findFirst()
            .orElseThrow();
    private final int liar = VOTERS.proposers(seed, 0)[1];

    private Block block(long millis) {
        return Block.of(0, 0, Hash.ZERO, millis, List.of(), VoterReport.NONE, Hash.ZERO, hasher);
    }

    private final class Honest implements AgreementHost {
        private final int number;
        private final List<Signed> said = new ArrayList<>();
        private VoterState disk = VoterState.at(0);
        private Agreement agreement;

        Honest(int number) {
            this.number = number;
            agreement = new Agreement(VOTERS, number, seed, disk, AgreementSettings.LOCAL, this);
            agreement.start();
        }

        /** Starts again with what the disk holds, or with a disk that remembers everything but the lock. */
        void restart(boolean forgetsLock) {
            VoterState kept = forgetsLock
                    ? new VoterState(
                            0,
                            disk.round(),
                            disk.step(),
                            -1,
                            Hash.ZERO,
                            null,
                            disk.proposal(),
                            disk.prevote(),
                            disk.precommit())
                    : disk;
            agreement = new Agreement(VOTERS, number, seed, kept, AgreementSettings.LOCAL, this);
            agreement.start();
        }

        void hear(Stream<Signed> messages) {
            messages.forEach(agreement::receive);
        }

        Vote vote(Phase phase, int round) {
            return said.stream()
                    .filter(message -> message instanceof Vote vote && vote.phase() == phase && vote.round() == round)
                    .map(Vote.class::cast)
                    .findFirst()
                    .orElseThrow();
        }

        @Nullable
        Hash decided() {
            Decision decision = agreement.decision();
            return decision == null ? null : decision.block().hash();
        }

        @Override
        public Block propose() {
            return block(1);
        }

        @Override
        public boolean isSound(Block block) {
            return true;
        }

        @Override
        public Judgement judge(Block block) {
            return Judgement.ACCEPTED;
        }

        @Override
        public Bytes sign(Signed message) {
            return Bytes.NONE;
        }

        @Override
        public boolean keep(VoterState state) {
            disk = state;
            return true;
        }

        @Override
        public void send(Signed message) {
            said.add(message);
        }

        @Override
        public void schedule(long delayNanos, Step step, int round) {
            // the test says when a wait is over
        }

        @Override
        public void scheduleRetry(long delayNanos) {
            throw new AssertionError("this disk takes everything");
        }

        @Override
        public void decided(Decision decision) {
            // the test asks
        }
    }

    private static Vote vote(int voter, int round, Phase phase, BlockChoice choice) {
        return new Vote(0, round, voter, phase, choice, Bytes.NONE);
    }

    /** Plays the script. Returns the voter that decided first, and one of those that were locked. */
    private List<Honest> play(boolean forgetsLock) {
        List<Honest> honest = IntStream.range(0, HONEST).mapToObj(Honest::new).toList();
        Proposal first = (Proposal) honest.getFirst().said.getFirst();
        honest.forEach(voter -> voter.hear(Stream.of(first)));
        List<Vote> prevotes =
                honest.stream().map(voter -> voter.vote(Phase.PREVOTE, 0)).toList();
        List<Honest> locked = honest.subList(0, 3);
        List<Honest> others = honest.subList(3, HONEST);
        locked.forEach(voter -> voter.hear(prevotes.stream().map(Signed.class::cast)));
        for (Honest other : others) {
            other.hear(prevotes.subList(1, HONEST).stream().map(Signed.class::cast));
            other.hear(IntStream.range(HONEST, 7).mapToObj(each -> vote(each, 0, Phase.PREVOTE, BlockChoice.NIL)));
            other.agreement.expire(Step.PREVOTE, 0);
        }
        List<Vote> precommits =
                honest.stream().map(voter -> voter.vote(Phase.PRECOMMIT, 0)).toList();
        BlockChoice choice = new BlockChoice(first.block().hash(), -1);
        Honest decider = honest.getFirst();
        decider.hear(precommits.stream().map(Signed.class::cast));
        decider.hear(IntStream.range(HONEST, 7).mapToObj(each -> vote(each, 0, Phase.PRECOMMIT, choice)));
        assertEquals(first.block().hash(), decider.decided());

        List<Honest> rest = honest.subList(1, HONEST);
        rest.forEach(voter -> {
            voter.hear(precommits.stream().map(Signed.class::cast));
            voter.restart(forgetsLock);
            voter.hear(precommits.stream().map(Signed.class::cast));
            voter.agreement.expire(Step.PRECOMMIT, 0);
        });
        Proposal second = new Proposal(0, 1, liar, -1, block(2), Bytes.NONE);
        BlockChoice other = second.choice();
        rest.forEach(voter -> voter.hear(Stream.of(second)));
        for (Phase phase : Phase.values()) {
            List<Signed> votes = Stream.concat(
                            rest.stream().map(voter -> voter.vote(phase, 1)),
                            IntStream.range(HONEST, 7).mapToObj(each -> vote(each, 1, phase, other)))
                    .map(Signed.class::cast)
                    .toList();
            rest.forEach(voter -> {
                voter.hear(votes.stream());
                voter.agreement.expire(phase == Phase.PREVOTE ? Step.PREVOTE : Step.PRECOMMIT, 1);
            });
        }
        return List.of(decider, Objects.requireNonNull(honest.get(1)));
    }

    @Test
    void aLockKeepsTheSecondBlockFromBeingDecided() {
        assertNull(play(false).getLast().decided());
    }

    @Test
    void votersWhoseDisksForgetTheirLocksDecideTwoBlocks() {
        List<Honest> two = play(true);
        assertNotNull(two.getLast().decided());
        assertNotEquals(two.getFirst().decided(), two.getLast().decided());
    }
}
