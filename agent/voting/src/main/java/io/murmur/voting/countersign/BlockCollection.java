package io.murmur.voting.countersign;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.VoterDirectory;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The countersignatures of one block that this agent has verified, and the transfers of the others. */
final class BlockCollection {

    private final AgentContext local;
    private final EpochBlock signed;
    private final Attestation attestation;
    private final VoterSet voters;
    private final Map<Integer, Countersignature> verified = new TreeMap<>();

    /** By voter. Empty once there is a quorum. */
    private final Map<Integer, Transfer> transfers = new TreeMap<>();

    private long weight;
    private long deadlineNanos = Long.MIN_VALUE;

    BlockCollection(AgentContext local, EpochBlock signed, Attestation attestation) {
        this.local = local;
        this.signed = signed;
        this.attestation = attestation;
        this.voters = signed.epoch().voterSet();
        for (int voter = 0; voter < voters.size(); voter++) {
            if (voters.weight(voter) > 0 && !attestation.fingerprint(voter).isZero()) {
                transfers.put(voter, new Transfer(voter, local.nonce()));
            }
        }
    }

    EpochBlock signed() {
        return signed;
    }

    Attestation attestation() {
        return attestation;
    }

    /** Returns the most countersignatures that it can hold. */
    int size() {
        return voters.size();
    }

    Collection<Transfer> transfers() {
        return transfers.values();
    }

    /** Returns until when somebody waits for it. */
    long deadlineNanos() {
        return deadlineNanos;
    }

    void extend(long untilNanos) {
        deadlineNanos = Math.max(deadlineNanos, untilNanos);
    }

    boolean hasQuorum() {
        return voters.isQuorum(weight);
    }

    /** Returns the verified countersignatures, by ascending voter. */
    List<Countersignature> countersignatures() {
        return List.copyOf(verified.values());
    }

    /** Verifies what a transfer has delivered. */
    void add(Transfer transfer, Countersignature delivered, SignatureCheck postQuantum) {
        Hasher hasher = local.tools().hasher();
        int voter = transfer.voter();
        boolean isValid =
                delivered.isValid(attestation.fingerprint(voter), signed.subject(hasher), postQuantum, hasher);
        local.observe(new DecisionEvent.Countersigned(
                isValid ? DecisionEvent.Countersigned.Step.VERIFIED : DecisionEvent.Countersigned.Step.REJECTED));
        if (!isValid) {
            transfer.reject();
            return;
        }
        verified.put(voter, delivered);
        weight += voters.weight(voter);
        transfers.remove(voter);
        if (hasQuorum()) {
            transfers.clear();
        }
    }

    /** Returns the identity of a voter. */
    Hash identity(int voter) {
        return VoterDirectory.identity(
                signed.epoch().voters().get(voter).key(), local.tools().hasher());
    }

    /** Describes what is missing for a quorum. */
    Collected.Pending pending() {
        List<Collected.Absent> missing = IntStream.range(0, voters.size())
                .filter(voter -> voters.weight(voter) > 0 && !verified.containsKey(voter))
                .mapToObj(voter -> new Collected.Absent(identity(voter).prefix(), cause(transfers.get(voter))))
                .toList();
        List<Long> signers = verified.keySet().stream()
                .map(voter -> identity(voter).prefix())
                .toList();
        return new Collected.Pending(signed.block().height(), weight, voters.quorum(), signers, missing);
    }

    private static Collected.Cause cause(@Nullable Transfer transfer) {
        if (transfer == null) {
            return Collected.Cause.NO_KEY;
        }
        return transfer.wasInvalid() ? Collected.Cause.INVALID : Collected.Cause.NO_RESPONSE;
    }
}
