package io.murmur.voting;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.chain.Chain;
import io.murmur.voting.chain.DecisionNames;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.voter.Voter;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Verifies certificates that arrive as entries, and passes those that the {@link Chain} accepts to the
 * {@link ChainFollower}.
 */
final class CertificateIntake {

    private final AgentContext local;
    private final SignatureCheck signatures;
    private final ChainFollower follower;
    private final int unlinkedMax;

    /** Verified certificates of past epochs that wait for their successor block, by block hash. */
    private final Map<Hash, Certificate> unlinked = new LinkedHashMap<>();

    CertificateIntake(
            AgentContext local, DecisionSettings settings, SignatureCheck signatures, ChainFollower follower) {
        this.local = local;
        this.signatures = signatures;
        this.follower = follower;
        this.unlinkedMax = 4 * settings.blocksKept();
    }

    void onEntry(Entry entry, Chain chain) {
        Certificate certificate =
                Certificate.read(Bytes.of(entry.value()), local.tools().hasher());
        String name = DecisionNames.of(entry);
        if (certificate == null || !name.equals(DecisionNames.certificate(certificate.block()))) {
            follower.republisher().onDeleted(name);
            return;
        }
        Block block = certificate.block();
        if (entry.owner() == local.id() && block.nextEpoch().isZero()) {
            // a certificate that starts an epoch is never deleted: agents that join later need it
            follower.oldEntries().add(block.height(), Bytes.of(entry.keyBytes()));
        }
        if (isAwaited(name, certificate)) {
            follower.publisher().onPublished(name);
        }
        if (chain.accepts(block)) {
            if (isAuthentic(certificate)) {
                commit(certificate, chain);
            }
        } else if (!chain.isGap(block.height())) {
            republishIfReplaced(certificate, chain);
        } else if (!unlinked.containsKey(block.hash()) && isAuthentic(certificate)) {
            unlinked.values().removeIf(each -> !chain.isGap(each.block().height()));
            if (unlinked.size() < unlinkedMax) {
                unlinked.put(block.hash(), certificate);
            }
        }
    }

    /** Returns whether this agent is due to publish the same block. Also checks the signatures, which may be forged. */
    private boolean isAwaited(String name, Certificate certificate) {
        Certificate awaited = Certificate.read(
                follower.publisher().pending(name), local.tools().hasher());
        return awaited != null
                && awaited.block().hash().equals(certificate.block().hash())
                && (awaited.encode().equals(certificate.encode()) || isAuthentic(certificate));
    }

    private boolean isAuthentic(Certificate certificate) {
        SignedEpoch signedEpoch = follower.epochs().of(certificate.block().epoch());
        return signedEpoch != null
                && certificate.isValidIn(
                        signedEpoch.epoch(), signatures, local.tools().hasher());
    }

    /** Commits a block, then the waiting blocks that it links to the chain. */
    private void commit(Certificate certificate, Chain chain) {
        Certificate next = certificate;
        while (next != null && chain.accepts(next.block())) {
            follower.commit(next);
            next = unlinked.remove(next.block().previous());
        }
    }

    /** A former voter restored from a backup may have overwritten the only valid certificate of a height. */
    private void republishIfReplaced(Certificate certificate, Chain chain) {
        Block block = certificate.block();
        Certificate last = follower.epochs().lastOf(block.epoch());
        Certificate known = last != null && last.block().height() == block.height()
                ? last
                : block.height() >= chain.recent() ? chain.certificate(block.height()) : null;
        Voter voter = follower.voter();
        if (voter != null && known != null && !known.block().hash().equals(block.hash()) && isAuthentic(certificate)) {
            follower.publisher().certificate(known, 1 + voter.self());
        }
    }
}
