package io.murmur.hierarchical.voting.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Voters that agree on one block in virtual time, over a network that loses, delays and cuts until it becomes timely. The last
 * voters are liars: each runs twice under one number, and shows one copy to one half of the others and one to the other half,
 * or says whatever it likes. Nobody can sign for another one.
 */
final class VotingNetwork {
    static final long TIMELY_NANOS = 20_000_000_000L;
    private static final long MILLI = 1_000_000;
    private static final long ASK_NANOS = 50 * MILLI;

    private final Hasher hasher = new Hasher();
    private final SplittableRandom random;
    private final VoterSet voters;
    private final int honest;
    private final double loss;
    private final List<Desk> desks = new ArrayList<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::order));
    private final List<Hash> known = new ArrayList<>(List.of(Hash.ZERO));
    private long now;
    private long order;

    VotingNetwork(VoterSet voters, int liars, double loss, long seed) {
        this.voters = voters;
        this.honest = voters.size() - liars;
        this.loss = loss;
        this.random = new SplittableRandom(seed);
        for (int voter = 0; voter < voters.size(); voter++) {
            for (int copy = 0; copy < (voter < honest ? 1 : 2); copy++) {
                desks.add(new Desk(voter, copy));
            }
        }
    }

    private record Event(long nanos, long order, Runnable action) {}

    private void at(long nanos, Runnable action) {
        events.add(new Event(nanos, order++, action));
    }

    /** Runs until all honest voters have decided; returns when that was. */
    long run() {
        desks.forEach(desk -> at(random.nextLong(100 * MILLI), desk::begin));
        while (!desks.stream().allMatch(Desk::isDone)) {
            Event event = events.remove();
            now = event.nanos();
            assertTrue(now < TIMELY_NANOS + 60_000 * MILLI, () -> "no decision by " + now + ": " + desks);
            event.action().run();
        }
        assertEquals(
                1,
                desks.stream()
                        .filter(desk -> desk.voter < honest)
                        .map(Desk::decided)
                        .distinct()
                        .count());
        return now;
    }

    /** Where one copy of a voter works, with its disk. */
    private final class Desk implements AgreementHost {
        private final int voter;
        private final int copy;
        private final Map<String, Signed> signed = new HashMap<>();
        private VoterState disk = VoterState.at(1);
        private Agreement agreement;
        private Exchange exchange;
        private int life;
        private @Nullable Hash decided;

        Desk(int voter, int copy) {
            this.voter = voter;
            this.copy = copy;
            agreement = new Agreement(voters, voter, Hash.ZERO, disk, AgreementSettings.LOCAL, this);
            exchange = new Exchange(agreement, voter);
        }

        boolean isLiar() {
            return voter >= honest;
        }

        boolean isDone() {
            return isLiar() || decided != null;
        }

        @Nullable
        Hash decided() {
            return decided;
        }

        void begin() {
            life++;
            agreement = new Agreement(voters, voter, Hash.ZERO, disk, AgreementSettings.LOCAL, this);
            exchange = new Exchange(agreement, voter);
            agreement.start();
            int alive = life;
            at(now + ASK_NANOS, () -> ask(alive));
            if (now < TIMELY_NANOS && random.nextInt(4) == 0) {
                at(now + random.nextLong(3_000 * MILLI), this::begin); // it crashes, and starts again
            }
        }

        private void ask(int alive) {
            if (alive != life || agreement.decision() != null) {
                return;
            }
            Missing missing = exchange.ask();
            Desk other = desks.get(random.nextInt(desks.size()));
            carry(this, other, () -> other.answer(missing, this));
            at(now + ASK_NANOS, () -> ask(alive));
        }

        private void answer(Missing missing, Desk asker) {
            exchange.answer(missing).forEach(message -> carry(this, asker, () -> asker.agreement.receive(message)));
        }

        @Override
        public Block propose() {
            Block block = Block.of(
                    0, 1, Hash.ZERO, random.nextLong(1L << 40), List.of(), VoterReport.NONE, Hash.ZERO, hasher);
            known.add(block.hash());
            return block;
        }

        @Override
        public boolean isSound(Block block) {
            return block.height() == 1;
        }

        @Override
        public Judgement judge(Block block) {
            return random.nextInt(10) == 0 ? Judgement.REFUSED : Judgement.ACCEPTED;
        }

        @Override
        public Bytes sign(Signed message) {
            return Bytes.of(new byte[] {(byte) message.voter()});
        }

        @Override
        public boolean keep(VoterState state) {
            if (random.nextInt(50) == 0) {
                return false; // the disk is full for a moment
            }
            disk = state;
            return true;
        }

        @Override
        public void send(Signed message) {
            if (!isLiar()) {
                String kind = message.round()
                        + (message instanceof Vote vote ? vote.phase().name() : "");
                Signed before = signed.putIfAbsent(kind, message);
                assertTrue(before == null || before.equals(message), () -> "contradicts itself: " + before + message);
            }
            for (Desk other : desks) {
                if (other.voter != voter && (!isLiar() || other.voter % 2 == copy)) {
                    Signed told = isLiar() && random.nextInt(3) == 0 ? lie(message) : message;
                    carry(this, other, () -> other.agreement.receive(told));
                }
            }
        }

        /** Signs something else for each of the others. */
        private Signed lie(Signed message) {
            Hash block = known.get(random.nextInt(known.size()));
            return switch (message) {
                case Proposal proposal -> new Proposal(1, proposal.round(), voter, -1, propose(), proposal.signature());
                case Vote vote ->
                    new Vote(1, vote.round(), voter, vote.phase(), new BlockChoice(block, -1), vote.signature());
            };
        }

        @Override
        public void schedule(long delayNanos, Step step, int round) {
            int alive = life;
            at(now + delayNanos, () -> {
                if (alive == life) {
                    agreement.expire(step, round);
                }
            });
        }

        @Override
        public void scheduleRetry(long delayNanos) {
            int alive = life;
            at(now + delayNanos, () -> {
                if (alive == life) {
                    agreement.retry();
                }
            });
        }

        @Override
        public void decided(Decision decision) {
            long weight = decision.precommits().stream()
                    .mapToLong(vote -> voters.weight(vote.voter()))
                    .sum();
            assertTrue(voters.decides(weight));
            assertTrue(decided == null || decided.equals(decision.block().hash()), "decided anew after a restart");
            decided = decision.block().hash();
        }

        @Override
        public String toString() {
            VoterState state = agreement.state();
            return voter + ":" + state.round() + state.step() + (decided == null ? "" : "!");
        }
    }

    /** Carries a datagram, or loses it. Before the network is timely, two halves are cut apart for some of the time. */
    private void carry(Desk from, Desk to, Runnable arrival) {
        boolean isTimely = now >= TIMELY_NANOS;
        boolean isCut = !isTimely && now / (2_000 * MILLI) % 2 == 1 && from.voter % 3 == 0 != (to.voter % 3 == 0);
        if (!isCut && random.nextDouble() >= (isTimely ? loss / 10 : loss)) {
            at(now + MILLI + random.nextLong((isTimely ? 5 : 400) * MILLI), arrival);
        }
    }
}
