package io.murmur.sim.decide;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Vote;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** How a Byzantine voter alters the messages that the protocol would have it send. */
interface Tampering {
    /** The maximum number of added messages: about as many as fit a datagram. */
    int MORE_MAX = 9;

    /** Returns the messages to send to another voter instead; empty to send nothing. */
    List<Signed> apply(int other, List<Signed> messages);

    /** Observes a received message. */
    default void observe(Signed message) {
        // only replay needs it
    }

    /** Sends a Byzantine voter's own messages to a random half of the voters, drawn again for each round. */
    record Hiding(int voter, long seed) implements Tampering {
        @Override
        public List<Signed> apply(int other, List<Signed> messages) {
            return messages.stream()
                    .filter(message -> message.voter() != voter || SplitMix64.mix(seed, message.round(), other) < 0)
                    .toList();
        }
    }

    /** Adds copies of a Byzantine voter's votes in the names of other voters, signed with its own key. */
    record Forging(int voter, VotingContext context, SplittableRandom random) implements Tampering {
        @Override
        public List<Signed> apply(int other, List<Signed> messages) {
            List<Signed> outgoing = new ArrayList<>(messages);
            for (Signed message : messages) {
                if (message instanceof Vote vote && vote.voter() == voter) {
                    int voters = context.plan().voters();
                    int first = random.nextInt(voters);
                    for (int i = 0; i < Math.min(MORE_MAX, voters); i++) {
                        outgoing.add(forged(vote, (first + i) % voters));
                    }
                }
            }
            return outgoing;
        }

        private Vote forged(Vote own, int name) {
            Vote vote = new Vote(own.height(), own.round(), name, own.phase(), own.choice(), own.signature());
            return vote.signed(
                    context.signatures().sign(vote, context.question().epoch(), voter));
        }
    }

    /**
     * Adds old messages of other voters to a Byzantine voter's output.
     *
     * @param old a sample of the messages that it has received
     */
    record Replaying(SplittableRandom random, List<Signed> old) implements Tampering {
        private static final int KEPT_MAX = 1_000;

        Replaying(SplittableRandom random) {
            this(random, new ArrayList<>());
        }

        @Override
        public void observe(Signed message) {
            if (old.size() < KEPT_MAX) {
                old.add(message);
            } else {
                old.set(random.nextInt(KEPT_MAX), message);
            }
        }

        @Override
        public List<Signed> apply(int other, List<Signed> messages) {
            List<Signed> outgoing = new ArrayList<>(messages);
            for (int i = 0; i < MORE_MAX && !old.isEmpty(); i++) {
                outgoing.add(old.get(random.nextInt(old.size())));
            }
            return outgoing;
        }
    }
}
