package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.api.LedgerProof;
import io.murmur.ledger.api.LedgerRoot;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The request and response bodies for the ledger's keys, status and proofs. */
public final class LedgerDocuments {
    private LedgerDocuments() {}

    /**
     * A ledger key, as a request read or wrote it.
     *
     * @param key the key
     * @param version increases with every write of the key; 0 if the key is missing
     * @param versionText the version as a string, like that of an entry
     * @param value the value as text; absent if it is not UTF-8, or was not read
     * @param valueBase64 the value in Base64; present only if it is not UTF-8
     */
    public record LedgerKeyDocument(
            String key,
            long version,
            @Nullable String versionText,
            @Nullable String value,
            @Nullable String valueBase64) {
        static LedgerKeyDocument of(LedgerValue found) {
            if (!found.exists() && found.value().length() == 0) {
                return bare(found);
            }
            byte[] bytes = found.value().toArray();
            String text = Encodings.utf8OrNull(bytes);
            return new LedgerKeyDocument(
                    found.key(),
                    found.version(),
                    Long.toString(found.version()),
                    text,
                    text == null ? Encodings.base64(bytes) : null);
        }

        static LedgerKeyDocument bare(LedgerValue found) {
            return new LedgerKeyDocument(found.key(), found.version(), Long.toString(found.version()), null, null);
        }

        /** Returns whether both forms of the version agree, and the value is in the one field where it belongs. */
        public boolean isConsistent() {
            String text = Objects.requireNonNullElse(versionText, Long.toString(version));
            return of(new LedgerValue(key, Bytes.of(bytes()), version))
                    .equals(new LedgerKeyDocument(key, version, text, value, valueBase64));
        }

        /** Returns the value from whichever field contains it. */
        public byte[] bytes() {
            return value != null
                    ? value.getBytes(StandardCharsets.UTF_8)
                    : Base64.getDecoder().decode(Objects.requireNonNullElse(valueBase64, ""));
        }
    }

    /**
     * A page of ledger keys.
     *
     * @param keys in sorted order
     * @param next the {@code after} of the next page; absent on the last one
     * @param cursor the {@code since} of a watch that misses no later change
     * @param snapshot the {@code snapshot} of the next page; present only if the request had one
     */
    public record LedgerKeysDocument(
            List<LedgerKeyDocument> keys,
            @Nullable String next,
            String cursor,
            @Nullable String snapshot) {}

    /**
     * A ledger transaction.
     *
     * @param steps 1 to 128 steps; each sees the effects of the preceding ones
     */
    public record TransactionDocument(List<StepDocument> steps) {}

    /**
     * One step of a transaction.
     *
     * @param op {@code get}, {@code put}, {@code delete}, {@code add}, {@code expect} or {@code call}
     * @param key the key; with {@code token} the lock, and with {@code machine} the partition
     * @param value what {@code put} writes, {@code expect} compares, or {@code call} passes to its state machine
     * @param valueBase64 the value in Base64, as an alternative
     * @param version for {@code expect}: the version that the key must have; 0 if it must be missing
     * @param token for {@code expect}: the fencing token with which the lock must be held
     * @param amount for {@code add}: the amount to add to the key's decimal value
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
     * The result of a transaction.
     *
     * @param committed whether all steps were applied; otherwise none was
     * @param refusedStep the index of the step that failed, from 0; absent if committed
     * @param reason why that step failed; absent if committed
     * @param results one for each step if committed; otherwise what the failed step read
     */
    public record TransactionResultDocument(
            boolean committed,
            @Nullable Integer refusedStep,
            @Nullable String reason,
            List<LedgerKeyDocument> results) {}

    /**
     * The ledger's status, as this agent sees it.
     *
     * @param ledger its id; empty until it is founded
     * @param shards all shards
     * @param troubles one line for each health problem; empty only if all replicas of all shards are caught up
     */
    public record LedgerStatusDocument(String ledger, List<ShardDocument> shards, List<String> troubles) {}

    /**
     * A shard. The numbers describe this agent's replica, and are 0 if it has none.
     *
     * @param shard its number, from 0
     * @param part this agent's role: {@code leader}, {@code follower}, {@code candidate}, {@code joining} or
     *     {@code none}
     * @param leader the name of its leader; empty if none is known
     * @param members the names of the agents with a replica
     * @param term the Raft term
     * @param commitIndex the last log entry that is known to be committed
     * @param appliedIndex the last log entry that is applied
     * @param keys the number of keys and state machine records
     * @param bytes the size that counts against {@code ledger.shardSize}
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
                    Encodings.lower(it.part()),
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
     * Everything that a third party needs to verify a ledger key.
     *
     * @param content the key with its value, or with version 0 if it is missing
     * @param ledger the id of the ledger
     * @param shard the shard of the key
     * @param shards the number of shards
     * @param position the number of changes that the shard had applied
     * @param write the version of a past write, if the root covers only that; absent if it covers all keys of the shard
     * @param shardRoot the Merkle root
     * @param path the Merkle path from the key to that root, in Base64
     * @param anchor the proof of the gossiped entry that contains that root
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
                    Encodings.base64(proof.path().toArray()),
                    anchor);
        }

        /**
         * Returns the proof from the key to its shard's root.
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
