package io.murmur.ledger.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.ledger.api.LedgerProof;
import io.murmur.ledger.api.LedgerRoot;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Proof;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The Merkle trie over a shard's keys, of the same kind as that of the gossiped state. It is updated asynchronously, so
 * that no write waits for a hash. Not thread-safe.
 */
public final class KeyTree {

    /** Changes in their order, or all rows if {@code whole}. */
    public record Delta(boolean whole, List<LedgerValue> rows, long position) {}

    private record Hashed(Hash key, Hash content, Hash hash, LedgerValue value) implements Trie.Leaf {}

    private final Hasher hasher = new Hasher();
    private final String ledger;
    private final int shard;
    private final int shards;
    private Trie<Hashed> trie = Trie.empty();
    private long position;

    public KeyTree(String ledger, int shard, int shards) {
        this.ledger = ledger;
        this.shard = shard;
        this.shards = shards;
    }

    /** Returns whether a proof is valid under its own root. The caller must verify that root separately. */
    public static boolean verifies(LedgerProof proof) {
        LedgerRoot root = proof.root();
        LedgerValue value = proof.value();
        // Every key is missing from the shards that it does not belong to.
        if (Sharding.shardOf(value.key(), root.shards()) != root.shard()
                || !(Proof.decode(proof.path().toArray(), 0, proof.path().length())
                        instanceof Proof.Decoding.Decoded(Proof path))
                || path.watermark() != root.position()) {
            return false;
        }
        Hasher hasher = new Hasher();
        return switch (path.verify(root.hash(), keyHash(value.key(), hasher), hasher)) {
            case Proof.Verdict.Present(Hash content) -> content.equals(content(value, hasher));
            case Proof.Verdict.Absent _ -> root.write() == 0 && value.equals(ShardRows.missing(value.key()));
            case Proof.Verdict.Invalid _ -> false;
        };
    }

    public void advance(Delta delta) {
        Set<String> seen = new HashSet<>();
        List<Hashed> puts = new ArrayList<>();
        List<Hash> removes = new ArrayList<>();
        for (LedgerValue row : delta.rows().reversed()) {
            if (!StepRules.isKey(row.key()) || !seen.add(row.key())) {
                continue;
            }
            Hash keyHash = keyHash(row.key(), hasher);
            if (row.exists()) {
                puts.add(leaf(keyHash, row));
            } else {
                removes.add(keyHash);
            }
        }
        trie = (delta.whole() ? Trie.<Hashed>empty() : trie).update(puts, removes);
        position = delta.position();
    }

    public long position() {
        return position;
    }

    public LedgerRoot root() {
        return new LedgerRoot(ledger, shard, shards, position, 0, hasher.root(trie.hash(hasher), position));
    }

    public LedgerProof prove(String key) {
        Hash keyHash = keyHash(key, hasher);
        Proof proof = trie.prove(keyHash, position, hasher);
        byte[] path = proof.encode();
        Hashed leaf = trie.get(keyHash);
        return new LedgerProof(root(), leaf == null ? ShardRows.missing(key) : leaf.value(), Bytes.of(path));
    }

    /** Proves a past write under a root of its own, which proves nothing about other keys. */
    public LedgerProof prove(ChangeFeed.Numbered write) {
        KeyTree alone = new KeyTree(ledger, shard, shards);
        alone.advance(new Delta(true, List.of(write.value()), write.position()));
        LedgerProof proof = alone.prove(write.value().key());
        LedgerRoot root = new LedgerRoot(
                ledger,
                shard,
                shards,
                write.position(),
                write.value().version(),
                proof.root().hash());
        return new LedgerProof(root, proof.value(), proof.path());
    }

    private Hashed leaf(Hash keyHash, LedgerValue row) {
        Hashed known = trie.get(keyHash);
        if (known != null && known.value().version() == row.version()) {
            return known;
        }
        Hash content = content(row, hasher);
        return new Hashed(keyHash, content, hasher.leaf(keyHash, content), row);
    }

    private static Hash keyHash(String key, Hasher hasher) {
        byte[] bytes = key.getBytes(UTF_8);
        return hasher.key(bytes, 0, bytes.length);
    }

    private static Hash content(LedgerValue row, Hasher hasher) {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES + row.value().length())
                .putLong(row.version())
                .array();
        row.value().copyTo(bytes, Long.BYTES);
        return hasher.value(bytes, 0, bytes.length);
    }
}
