package io.murmur.sidecar.feature.merging;

import io.murmur.crdt.counter.Counter;
import io.murmur.crdt.counter.Total;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of counters. */
public final class CounterDocuments {
    private CounterDocuments() {}

    /**
     * A counter, as far as additions have reached this agent.
     *
     * @param name its name
     * @param value the sum of all additions. It exceeds 64 bits only if concurrent additions together overflow.
     * @param additions the number of additions
     * @param parts the number of entries that make up the value
     * @param proofs up to 1,000 of those entries; present only if requested
     */
    public record CounterDocument(
            String name,
            BigInteger value,
            long additions,
            int parts,
            @Nullable List<ProofDocument> proofs) {
        public static CounterDocument of(String name, Counter counter, @Nullable List<ProofDocument> proofs) {
            Total total = counter.total();
            return new CounterDocument(
                    name, total.sum(), total.additions(), counter.parts().size(), proofs);
        }
    }

    /**
     * An addition to a counter.
     *
     * @param amount a signed 64-bit integer
     * @param id 1 to 256 bytes that identify the addition, so that a retry at the same agent counts once
     */
    public record AdditionDocument(Long amount, @Nullable String id) {}

    /**
     * The result of an addition.
     *
     * @param name the name of the counter
     * @param value its value at this agent, including the addition
     * @param repeated whether the agent had already counted an addition with this id
     */
    public record AddedDocument(String name, BigInteger value, boolean repeated) {}
}
