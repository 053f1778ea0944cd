package io.murmur.protocol.host;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.EntryDecoder;
import java.util.function.UnaryOperator;

/**
 * Reusable objects that a host lends to its agents. All agents of one thread can share them.
 *
 * @param members interns claims, so that the agents of one host store equal claims once
 */
public record Toolkit(
        Hasher hasher,
        DatagramReader reader,
        Reply reply,
        RoundScratch round,
        EntryDecoder entries,
        Transitions transitions,
        Verifier verifier,
        UnaryOperator<Member> members) {
    /** Creates a toolkit with its own reader, reply and scratch space. */
    public Toolkit(
            Hasher hasher,
            EntryDecoder entries,
            Transitions transitions,
            Verifier verifier,
            UnaryOperator<Member> members) {
        this(
                hasher,
                new DatagramReader(entries),
                new Reply(),
                new RoundScratch(),
                entries,
                transitions,
                verifier,
                members);
    }

    /** Creates a toolkit that does not intern claims. */
    public Toolkit(Hasher hasher, EntryDecoder entries, Transitions transitions, Verifier verifier) {
        this(hasher, entries, transitions, verifier, UnaryOperator.identity());
    }
}
