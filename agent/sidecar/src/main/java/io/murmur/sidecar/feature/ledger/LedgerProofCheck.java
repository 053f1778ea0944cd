package io.murmur.sidecar.feature.ledger;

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
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.ProofCheck;
import io.murmur.sidecar.trust.security.ProofCheck.Finding;
import java.util.Base64;
import java.util.List;

/** Verifies the chain from a ledger key to a swarm root, without an agent. */
public final class LedgerProofCheck {
    private LedgerProofCheck() {}

    /**
     * Verifies that a value is under its shard's root, and that a gossiped entry under the swarm root contains that
     * root.
     *
     * @param path the Merkle path from the entry to the swarm root, in Base64
     * @param entry the gossiped entry, in Base64
     * @param signers the agents trusted to sign a shard's root; empty to trust every member
     * @throws IllegalArgumentException if the entry is not Base64
     */
    public static Finding check(LedgerProof proof, String path, String entry, Hash swarmRoot, List<Writer> signers) {
        if (!KeyTree.verifies(proof)) {
            return notProved("the value does not lead to the root of its shard");
        }
        Hasher hasher = new Hasher();
        byte[] bytes = Base64.getDecoder().decode(entry);
        if (!(Entry.decode(bytes, 0, bytes.length, hasher, Limits.DEFAULT)
                        instanceof Entry.Decoding.Decoded(Entry anchor))
                || !containsRoot(anchor, proof.root())) {
            return notProved("the gossiped entry does not contain the root of this shard");
        }
        Finding anchored = ProofCheck.check(Scope.SWARM, anchor.keyBytes(), path, entry, swarmRoot);
        if (!anchored.holds()) {
            return anchored;
        }
        Writer signer = OwnerKey.signerOf(anchor, hasher);
        String signed = "signed by " + (signer == null ? "no agent" : signer.hex());
        if (!signers.isEmpty() && (signer == null || !signers.contains(signer))) {
            return notProved("the root of the shard is " + signed);
        }
        return new Finding(true, "verified: the root of the shard is under this swarm root, " + signed);
    }

    /** Checks the name too: an application can write the same value, but not under a reserved name. */
    private static boolean containsRoot(Entry anchor, LedgerRoot root) {
        return anchor.kind() == Kind.INLINE
                && LedgerGossip.name(anchor.keyBytes()).startsWith(LedgerGossip.ROOT)
                && Bytes.of(anchor.value()).equals(LedgerRoots.entryValue(root));
    }

    private static Finding notProved(String reason) {
        return new Finding(false, "NOT PROVED: " + reason);
    }
}
