package io.murmur.sidecar.ledger;

import io.murmur.ledger.api.LedgerProof;
import io.murmur.ledger.api.LedgerRoot;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.http.Documents;
import io.murmur.sidecar.kv.EntryDocuments.ProofDocument;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the API reads and answers about the keys of the ledger. */
public final class LedgerDocuments {
    private LedgerDocuments() {}

    /**
     * A key of the ledger, as a request found or left it.
     *
     * @param key the key
     * @param version grows with every write of the key; 0 if the key is missing
     * @param value the value as text; absent if it is not UTF-8, or was not read
     * @param valueBase64 the value in Base64; present only if it is not UTF-8
     */
    public record LedgerKeyDocument(
            String key,
            long version,
            @Nullable String value,
            @Nullable String valueBase64) {
        static LedgerKeyDocument of(LedgerValue found) {
            if (!found.exists() && found.value().length() == 0) {
                return bare(found);
            }
            byte[] bytes = found.value().toArray();
            String text = Documents.text(bytes);
            return new LedgerKeyDocument(
                    found.key(), found.version(), text, text == null ? Documents.base64(bytes) : null);
        }

        static LedgerKeyDocument bare(LedgerValue found) {
            return new LedgerKeyDocument(found.key(), found.version(), null, null);
        }

        /** Returns the value, in whichever way it is written. */
        public byte[] bytes() {
            return value != null
                    ? value.getBytes(StandardCharsets.UTF_8)
                    : Base64.getDecoder().decode(Objects.requireNonNullElse(valueBase64, ""));
        }
    }

    /**
     * A page of keys of the ledger.
     *
     * @param keys in their order
     * @param next the {@code after} of the next page; absent on the last one
     * @param cursor the {@code since} of a watch that misses no later change
     * @param snapshot the `snapshot` of the next page; present only if the request had one
     */
    public record LedgerKeysDocument(
            List<LedgerKeyDocument> keys,
            @Nullable String next,
            String cursor,
            @Nullable String snapshot) {}

    /**
     * A transaction of the ledger.
     *
     * @param steps 1 to 128 steps; each sees the effects of those before it
     */
    public record TransactionDocument(List<StepDocument> steps) {}

    /**
     * One step of a transaction.
     *
     * @param op {@code get}, {@code put}, {@code delete}, {@code add}, {@code expect} or {@code call}
     * @param key the key; with {@code token} the lock, and with {@code machine} the partition
     * @param value what {@code put} writes, {@code expect} compares, or {@code call} hands to its machine
     * @param valueBase64 the same in Base64, instead
     * @param version for {@code expect}: the version that the key must have; 0 if it must be missing
     * @param token for {@code expect}: the fencing token with which the lock must be held
     * @param amount for {@code add}: what is added to the decimal number under the key
     * @param machine for {@code call}: the name of the state machine
     */
    public record StepDocument(
            String op,
            String key,
            @Nullable String value,
            @Nullable String valueBase64,
            @Nullable Long version,
            @Nullable Long token,
            @Nullable Long amount,
            @Nullable String machine) {}

    /**
     * How a transaction ended.
     *
     * @param committed whether all steps were taken; otherwise none was
     * @param refusedStep the step that refused, counted from 0; absent if committed
     * @param reason why it refused; absent if committed
     * @param results one for each step if committed; otherwise what the refusing step found
     */
    public record TransactionResultDocument(
            boolean committed,
            @Nullable Integer refusedStep,
            @Nullable String reason,
            List<LedgerKeyDocument> results) {}

    /**
     * What this agent knows of the ledger.
     *
     * @param ledger its id; empty until it is founded
     * @param shards all of them
     * @param troubles what is wrong, a line each; empty only if every shard has all its replicas caught up
     */
    public record LedgerStatusDocument(String ledger, List<ShardDocument> shards, List<String> troubles) {}

    /**
     * A shard. The numbers are those of this agent's replica, and 0 if it has none.
     *
     * @param shard its number, from 0
     * @param part of this agent: {@code leader}, {@code follower}, {@code candidate}, {@code joining} or {@code none}
     * @param leader the name of its leader; empty if none is known
     * @param members the names of the agents with a replica
     * @param term of Raft
     * @param commitIndex the last entry of the log that a quorum is known to hold
     * @param appliedIndex the last entry that is applied
     * @param keys the number of keys, and of records of state machines
     * @param bytes what counts against {@code ledger.shardSize}
     * @param snapshotBytes the size of the last snapshot
     */
    public record ShardDocument(
            int shard,
            String part,
            String leader,
            List<String> members,
            long term,
            long commitIndex,
            long appliedIndex,
            long keys,
            long bytes,
            long snapshotBytes) {
        static ShardDocument of(LedgerStatus.OfShard it) {
            return new ShardDocument(
                    it.shard(),
                    Documents.lower(it.part()),
                    it.leader(),
                    it.members(),
                    it.term(),
                    it.commitIndex(),
                    it.appliedIndex(),
                    it.keys(),
                    it.bytes(),
                    it.snapshotBytes());
        }
    }

    /**
     * Everything that a stranger needs to check a key of the ledger.
     *
     * @param content the key with its value, or with version 0 if it is missing
     * @param ledger the id of the ledger
     * @param shard the shard of the key
     * @param shards the number of shards
     * @param position how many changes the shard had had
     * @param write the version of a past write, if the root covers only that; absent if it covers all keys of the shard
     * @param shardRoot the Merkle root
     * @param path from the key to that root, in Base64
     * @param anchor proves the gossiped entry that tells that root
     */
    public record LedgerProofDocument(
            LedgerKeyDocument content,
            String ledger,
            int shard,
            int shards,
            long position,
            @Nullable Long write,
            String shardRoot,
            String path,
            ProofDocument anchor) {
        static LedgerProofDocument of(LedgerProof proof, ProofDocument anchor) {
            LedgerRoot root = proof.root();
            return new LedgerProofDocument(
                    LedgerKeyDocument.of(proof.value()),
                    root.ledger(),
                    root.shard(),
                    root.shards(),
                    root.position(),
                    root.write() == 0 ? null : root.write(),
                    root.hash().hex(),
                    Documents.base64(proof.path().toArray()),
                    anchor);
        }

        /**
         * Returns the part from the key to its shard's root.
         *
         * @throws IllegalArgumentException if a field is malformed
         */
        public LedgerProof inShard() {
            return new LedgerProof(
                    new LedgerRoot(ledger, shard, shards, position, write == null ? 0 : write, Hash.parse(shardRoot)),
                    new LedgerValue(content.key, Bytes.of(content.bytes()), content.version),
                    Bytes.of(Base64.getDecoder().decode(path)));
        }
    }
}
