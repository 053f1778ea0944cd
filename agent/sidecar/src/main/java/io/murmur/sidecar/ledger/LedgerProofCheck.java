package io.murmur.sidecar.ledger;

import io.murmur.ledger.api.LedgerProof;
import io.murmur.ledger.api.LedgerRoot;
import io.murmur.ledger.state.KeyTree;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.security.OwnerKey;
import io.murmur.sidecar.security.ProofCheck;
import io.murmur.sidecar.security.ProofCheck.Finding;
import java.util.Base64;
import java.util.List;

/** Checks the chain from a key of the ledger to a swarm root, without an agent. */
public final class LedgerProofCheck {
    private LedgerProofCheck() {}

    /**
     * Checks that a value is under its shard's root, and that a gossiped entry under the swarm root tells this root.
     *
     * @param path from the entry to the swarm root, in Base64
     * @param entry in Base64
     * @param signers the agents whose word on a root counts; empty for every agent of the swarm
     * @throws IllegalArgumentException if the entry is not Base64
     */
    public static Finding check(LedgerProof proof, String path, String entry, Hash swarmRoot, List<Writer> signers) {
        if (!KeyTree.verifies(proof)) {
            return no("the value does not lead to the root of its shard");
        }
        Hasher hasher = new Hasher();
        byte[] bytes = Base64.getDecoder().decode(entry);
        if (!(Entry.decode(bytes, 0, bytes.length, hasher, Limits.DEFAULT)
                        instanceof Entry.Decoding.Decoded(Entry note))
                || !tells(note, proof.root())) {
            return no("the gossiped entry does not tell the root of this shard");
        }
        Finding anchored = ProofCheck.check(Scope.SWARM, note.keyBytes(), path, entry, swarmRoot);
        if (!anchored.holds()) {
            return anchored;
        }
        Writer signer = OwnerKey.sealerOf(note, hasher);
        String signed = "signed by " + (signer == null ? "nobody" : signer.hex());
        if (!signers.isEmpty() && (signer == null || !signers.contains(signer))) {
            return no("the root of the shard is " + signed);
        }
        return new Finding(true, "verified: the root of the shard is under this swarm root, " + signed);
    }

    /** An application can write the same text, but not under such a name. */
    private static boolean tells(Entry note, LedgerRoot root) {
        return note.kind() == Kind.INLINE
                && LedgerGossip.name(note.keyBytes()).startsWith(LedgerGossip.ROOT)
                && Bytes.of(note.value()).equals(LedgerRoots.note(root));
    }

    private static Finding no(String why) {
        return new Finding(false, "NOT PROVED: " + why);
    }
}
