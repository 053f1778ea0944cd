package io.murmur.hierarchical.voting;

import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.chain.Chain;
import io.murmur.hierarchical.voting.chain.DecisionNames;
import io.murmur.hierarchical.voting.chain.DecisionSettings;
import io.murmur.hierarchical.voting.epoch.SignatureCheck;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.hierarchical.voting.proof.Certificate;
import io.murmur.hierarchical.voting.voter.Voter;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.Map;

/** Checks the certificates that arrive as entries, and passes those that the {@link Chain} accepts on to the {@link ChainFollower}. */
final class CertificateIntake {

    private final AgentContext local;
    private final SignatureCheck signatures;
    private final ChainFollower course;
    private final int unlinkedMax;

    /** Genuine certificates of ended epochs that wait for the block after them, by the hash of their block. */
    private final Map<Hash, Certificate> unlinked = new LinkedHashMap<>();

    CertificateIntake(AgentContext local, DecisionSettings settings, SignatureCheck signatures, ChainFollower course) {
        this.local = local;
        this.signatures = signatures;
        this.course = course;
        this.unlinkedMax = 4 * settings.blocksKept();
    }

    void learnt(Entry entry, Chain chain) {
        Certificate certificate =
                Certificate.read(Bytes.of(entry.value()), local.tools().hasher());
        String name = DecisionNames.of(entry);
        if (certificate == null || !name.equals(DecisionNames.certificate(certificate.block()))) {
            course.republisher().deleted(name);
            return;
        }
        Block block = certificate.block();
        if (entry.owner() == local.id() && block.nextEpoch().isZero()) {
            // one that begins an epoch stays: without it, agents that join later would not get past it
            course.old().add(block.height(), Bytes.of(entry.keyBytes()));
        }
        if (isAwaited(name, certificate)) {
            course.notices().learnt(name);
        }
        if (chain.accepts(block)) {
            if (isGenuine(certificate)) {
                close(certificate, chain);
            }
        } else if (!chain.isGap(block.height())) {
            republishIfReplaced(certificate, chain);
        } else if (!unlinked.containsKey(block.hash()) && isGenuine(certificate)) {
            unlinked.values().removeIf(each -> !chain.isGap(each.block().height()));
            if (unlinked.size() < unlinkedMax) {
                unlinked.put(block.hash(), certificate);
            }
        }
    }

    /** Returns whether this agent was going to publish the same block. A liar may have the right block with false signatures. */
    private boolean isAwaited(String name, Certificate certificate) {
        Certificate awaited =
                Certificate.read(course.notices().awaited(name), local.tools().hasher());
        return awaited != null
                && awaited.block().hash().equals(certificate.block().hash())
                && (awaited.encode().equals(certificate.encode()) || isGenuine(certificate));
    }

    private boolean isGenuine(Certificate certificate) {
        SignedEpoch founding = course.epochs().of(certificate.block().epoch());
        return founding != null
                && certificate.isOf(founding.epoch(), signatures, local.tools().hasher());
    }

    /** Closes a block, and then the waiting ones that it links to the chain. */
    private void close(Certificate certificate, Chain chain) {
        Certificate next = certificate;
        while (next != null && chain.accepts(next.block())) {
            course.close(next);
            next = unlinked.remove(next.block().previous());
        }
    }

    /** A former voter that was restored from a backup may have overwritten the only true certificate of a height. */
    private void republishIfReplaced(Certificate certificate, Chain chain) {
        Block block = certificate.block();
        Certificate last = course.epochs().lastOf(block.epoch());
        Certificate known = last != null && last.block().height() == block.height()
                ? last
                : block.height() >= chain.recent() ? chain.certificate(block.height()) : null;
        Voter voting = course.voting();
        if (voting != null && known != null && !known.block().hash().equals(block.hash()) && isGenuine(certificate)) {
            course.notices().certificate(known, 1 + voting.self());
        }
    }
}
