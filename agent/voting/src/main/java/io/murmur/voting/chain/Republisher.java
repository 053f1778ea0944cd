package io.murmur.voting.chain;

import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.StartedEpoch;
import org.jspecify.annotations.Nullable;

/**
 * Republishes entries that other agents need and that the state may have lost. Certificates, epochs, evidence and
 * revocations are self-authenticating, so any voter can publish them under its own key. Voters take turns, and stop
 * once the entry exists.
 */
public final class Republisher {

    /** The number of recent certificates that a restarted voter republishes if they are missing. */
    private static final int AFTER_RESTART_MAX = 32;

    /** Agents without a vote spread over this many turns after the voters', so that few publish the same entry. */
    private static final int OBSERVER_TURNS = 60;

    private final Bytes publicKey;
    private final ChainPublisher publisher;
    private final Epochs epochs;
    private final EvidencePool evidencePool;

    public Republisher(Bytes publicKey, ChainPublisher publisher, Epochs epochs, EvidencePool evidencePool) {
        this.publicKey = publicKey;
        this.publisher = publisher;
        this.epochs = epochs;
        this.evidencePool = evidencePool;
    }

    /** Republishes the last blocks and all epochs: every voter that had them may have stopped before its turn. */
    public void onRestart(Chain chain) {
        long from = Math.max(chain.recent(), chain.height() - AFTER_RESTART_MAX);
        chain.certificates().tailMap(from).values().forEach(this::publish);
        for (StartedEpoch started : epochs.started().values()) {
            publish(started.signedEpoch());
            if (started.namedBy() != null) {
                publish(started.namedBy());
            }
        }
    }

    /** Handles a deleted or invalid entry. New agents need every epoch, and the certificate that names it. */
    public void onDeleted(String name) {
        for (StartedEpoch started : epochs.started().values()) {
            Certificate namedBy = started.namedBy();
            if (name.equals(DecisionNames.epoch(started.signedEpoch().epoch()))) {
                publish(started.signedEpoch());
            } else if (namedBy != null && name.equals(DecisionNames.certificate(namedBy.block()))) {
                publish(namedBy);
            }
        }
    }

    /**
     * Handles an entry that clock repair removed. Publishes only what this agent has verified.
     *
     * @param revocation the valid revocation in the entry, or null
     */
    public void onDropped(String name, @Nullable Revocation revocation, Chain chain) {
        onDeleted(name);
        chain.certificates().tailMap(chain.recent()).values().stream()
                .filter(certificate -> name.equals(DecisionNames.certificate(certificate.block())))
                .forEach(this::publish);
        SignedEpoch next = epochs.next();
        if (next != null && name.equals(DecisionNames.epoch(next.epoch()))) {
            publish(next);
        }
        int turn = turn(epochs.current());
        if (turn == 0) {
            publishAsObserver(name);
        } else {
            evidencePool.latest().values().stream()
                    .filter(evidence -> name.equals(DecisionNames.evidence(evidence)))
                    .forEach(evidence -> publisher.evidence(evidence, turn));
            if (revocation != null) {
                publisher.revocation(name, revocation, turn);
            }
        }
    }

    /** The voters may still be waiting for the current epoch, if its entry reached only agents without a vote. */
    private void publishAsObserver(String name) {
        SignedEpoch current = epochs.current();
        if (current != null && name.equals(DecisionNames.epoch(current.epoch()))) {
            int voters = current.epoch().voters().size();
            publisher.epoch(current, 1 + voters + Math.floorMod(publicKey.hashCode(), OBSERVER_TURNS));
        }
    }

    private void publish(Certificate certificate) {
        int turn = turnFor(epochs.of(certificate.block().epoch()));
        if (turn > 0) {
            publisher.certificate(certificate, turn);
        }
    }

    private void publish(SignedEpoch signedEpoch) {
        int turn = turnFor(signedEpoch);
        if (turn > 0) {
            publisher.epoch(signedEpoch, turn);
        }
    }

    /** Former voters take a turn for their own epoch, since the current voters may be the ones that lack it. */
    private int turnFor(@Nullable SignedEpoch subject) {
        int present = turn(epochs.current());
        return present > 0 ? present : turn(subject);
    }

    /** Returns this agent's turn among the voters of an epoch, from 1; 0 if it is not one of them. */
    private int turn(@Nullable SignedEpoch signedEpoch) {
        return signedEpoch == null ? 0 : 1 + signedEpoch.epoch().voter(publicKey);
    }
}
