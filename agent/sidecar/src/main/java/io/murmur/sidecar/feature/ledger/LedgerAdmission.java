package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.api.LedgerIdentity;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.util.function.BooleanSupplier;

/**
 * Binds the ledger's TLS keys to agents, and admits to the ledger the lasting agents that gossip admits.
 * <pre>
 * proof   the agent's seal of the TLS key (96 bytes), its credential
 * </pre>
 */
final class LedgerAdmission implements LedgerIdentity {
    private final Node node;
    private final OwnerKey owner;
    private final PassportAdmission admission;
    private final boolean required;
    private final BooleanSupplier requiredByPeer;
    private final SignatureCheck signatures = new VoteSignatures();
    private Bytes sealedKey = Bytes.NONE;
    private Bytes seal = Bytes.NONE;

    /** @param requiredByPeer whether another agent accepts only own keys */
    LedgerAdmission(Node node, OwnerKey owner, PassportAdmission admission, BooleanSupplier requiredByPeer) {
        this.node = node;
        this.owner = owner;
        this.admission = admission;
        this.required = node.config().security().envelopeMin() == 3;
        this.requiredByPeer = requiredByPeer;
    }

    /** Returns whether this agent accepts only own keys. */
    boolean isRequired() {
        return required;
    }

    @Override
    public synchronized Bytes prove(Bytes tlsKey) {
        if (!required && !requiredByPeer.getAsBoolean()) {
            return Bytes.NONE;
        }
        if (!tlsKey.equals(sealedKey)) {
            sealedKey = tlsKey;
            seal = Bytes.of(owner.seal(subject(tlsKey)));
        }
        return new RecordWriter().bytes(seal).bytes(admission.credential()).toBytes();
    }

    @Override
    public synchronized String refusal(Bytes tlsKey, Bytes proof) {
        if (!required) {
            return "";
        }
        if (proof.length() < OwnerKey.SEAL_BYTES) {
            return "it has no TLS key of its own"; // it may have yet to learn of the requirement
        }
        Bytes key = proof.part(0, OwnerKey.PUBLIC_BYTES);
        long id = OwnerKey.idOf(key);
        if (!OwnerKey.isSeal(subject(tlsKey), id, proof.part(0, OwnerKey.SEAL_BYTES), signatures)) {
            node.refuse(Refused.UNKNOWN, Refusal.IMPERSONATION);
            return "its TLS key is not its own";
        }
        Bytes presented = proof.part(OwnerKey.SEAL_BYTES, proof.length() - OwnerKey.SEAL_BYTES);
        Refusal refusal = admission.check(key, presented);
        if (refusal == null) {
            Credential credential = Credential.read(presented); // the port trusts every peer like a replica
            return credential != null && credential.isEphemeral() ? "its passport is ephemeral" : "";
        }
        node.refuse(id, refusal);
        return switch (refusal) {
            case NO_PASSPORT -> "it has no passport";
            case EXPIRED_PASSPORT -> "its passport has expired";
            case REVOKED -> "its passport is revoked";
            default -> "its passport is invalid";
        };
    }

    @Override
    public boolean stillAdmits(Bytes proof) {
        return !required
                || !admission.isRequired()
                || admission.hasPassport(OwnerKey.idOf(proof.part(0, OwnerKey.PUBLIC_BYTES)));
    }

    @Override
    public String exclusion() {
        return node.troubles().reason(Trouble.ADMISSION);
    }

    private static Hash subject(Bytes tlsKey) {
        return new Hasher().hash(Domain.LEDGER_KEY, tlsKey.toArray(), 0, tlsKey.length());
    }
}
