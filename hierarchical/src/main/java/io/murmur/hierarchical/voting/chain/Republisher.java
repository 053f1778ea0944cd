package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.epoch.Revocation;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.hierarchical.voting.proof.BegunEpoch;
import io.murmur.hierarchical.voting.proof.Certificate;
import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Publishes again what other agents need and the state may have lost. Certificates, epochs, evidence and revocations prove
 * themselves, so any voter can publish them under its own key. Voters take turns, and stop when one of them has done it.
 */
public final class Republisher {

    /** How many of the last certificates a restarted voter publishes if nobody has. */
    private static final int AFTER_RESTART_MAX = 32;

    /** Agents without a vote spread over so many turns after those of the voters, so that few of them publish the same. */
    private static final int OBSERVER_TURNS = 60;

    private final Bytes publicKey;
    private final ChainPublisher notices;
    private final Epochs epochs;
    private final EvidencePool accusations;

    public Republisher(Bytes publicKey, ChainPublisher notices, Epochs epochs, EvidencePool accusations) {
        this.publicKey = publicKey;
        this.notices = notices;
        this.epochs = epochs;
        this.accusations = accusations;
    }

    /** Publishes the last blocks and all epochs: every voter that knew them may have stopped before its turn. */
    public void restarted(Chain chain) {
        long from = Math.max(chain.recent(), chain.height() - AFTER_RESTART_MAX);
        chain.certificates().tailMap(from).values().forEach(this::publish);
        for (BegunEpoch begun : epochs.begun().values()) {
            publish(begun.founding());
            if (begun.namedBy() != null) {
                publish(begun.namedBy());
            }
        }
    }

    /** Handles an entry that is deleted or invalid. New agents need every epoch, and the certificate that names it. */
    public void deleted(String name) {
        for (BegunEpoch begun : epochs.begun().values()) {
            Certificate namedBy = begun.namedBy();
            if (name.equals(DecisionNames.epoch(begun.founding().epoch()))) {
                publish(begun.founding());
            } else if (namedBy != null && name.equals(DecisionNames.certificate(namedBy.block()))) {
                publish(namedBy);
            }
        }
    }

    /**
     * Handles an entry that clock repair removed. Only what this agent has verified is published.
     *
     * @param revocation the valid revocation in the entry, or null
     */
    public void dropped(String name, @Nullable Revocation revocation, Chain chain) {
        deleted(name);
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
            accusations.latest().values().stream()
                    .filter(evidence -> name.equals(DecisionNames.evidence(evidence)))
                    .forEach(evidence -> notices.evidence(evidence, turn));
            if (revocation != null) {
                notices.revocation(name, revocation, turn);
            }
        }
    }

    /** The voters may still wait for the present epoch, if its entry reached only agents without a vote. */
    private void publishAsObserver(String name) {
        SignedEpoch current = epochs.current();
        if (current != null && name.equals(DecisionNames.epoch(current.epoch()))) {
            int voters = current.epoch().voters().size();
            notices.epoch(current, 1 + voters + Math.floorMod(publicKey.hashCode(), OBSERVER_TURNS));
        }
    }

    private void publish(Certificate certificate) {
        int turn = turnFor(epochs.of(certificate.block().epoch()));
        if (turn > 0) {
            notices.certificate(certificate, turn);
        }
    }

    private void publish(SignedEpoch founding) {
        int turn = turnFor(founding);
        if (turn > 0) {
            notices.epoch(founding, turn);
        }
    }

    /** Former voters take part for their own epoch, since the present ones may be the agents that lack it. */
    private int turnFor(@Nullable SignedEpoch subject) {
        int present = turn(epochs.current());
        return present > 0 ? present : turn(subject);
    }

    /** Returns this agent's turn among the voters of an epoch, from 1; 0 if it is not one of them. */
    private int turn(@Nullable SignedEpoch founding) {
        return founding == null ? 0 : 1 + founding.epoch().voter(publicKey);
    }
}
