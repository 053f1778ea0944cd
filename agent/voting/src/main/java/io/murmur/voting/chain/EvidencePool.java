package io.murmur.voting.chain;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.EpochVoter;
import io.murmur.voting.proof.Evidence;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Verified evidence of equivocation. One piece per voter is sufficient. */
public final class EvidencePool {
    /** The capacity. Beyond it the oldest evidence is evicted. */
    private static final int KNOWN_MAX = 1_024;

    private final SignatureCheck signatures;
    private final Hasher hasher;
    private final Map<Bytes, Evidence> latest = new LinkedHashMap<>();

    public EvidencePool(SignatureCheck signatures, Hasher hasher) {
        this.signatures = signatures;
        this.hasher = hasher;
    }

    /**
     * Verifies and adds evidence.
     *
     * @param of the epoch of the equivocation
     * @return whether it is valid, and from a later epoch than the known evidence against that voter
     */
    public boolean add(Evidence evidence, Epoch of) {
        if (evidence.voter() >= of.voters().size()) {
            return false;
        }
        Bytes key = of.voters().get(evidence.voter()).key();
        Evidence known = latest.get(key);
        if ((known != null && known.epoch() >= evidence.epoch()) || !evidence.proves(of, signatures, hasher)) {
            return false;
        }
        latest.put(key, evidence);
        if (latest.size() > KNOWN_MAX) {
            latest.remove(latest.keySet().iterator().next());
        }
        return true;
    }

    /** Returns whether a voter of an epoch has evidence against it that has not yet cost it its vote. */
    public boolean isPending(Bytes key, Epoch epoch) {
        int voter = epoch.voter(key);
        return voter >= 0 && against(epoch).get(voter);
    }

    /** Returns the voters to bar: those with a vote and with unpunished evidence against them. */
    BitSet against(Epoch epoch) {
        BitSet accused = new BitSet();
        for (int voter = 0; voter < epoch.voters().size(); voter++) {
            EpochVoter each = epoch.voters().get(voter);
            Evidence evidence = latest.get(each.key());
            if (each.weight() > 0
                    && evidence != null
                    && evidence.epoch() > each.standing().accusedIn()) {
                accused.set(voter);
            }
        }
        return accused;
    }

    /** Returns the evidence, by the voter's public key. */
    Map<Bytes, Evidence> latest() {
        return Collections.unmodifiableMap(latest);
    }
}
