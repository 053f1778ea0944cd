package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.Judgement;
import io.murmur.voting.agreement.VoterReport;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.EpochVoter;
import io.murmur.voting.epoch.Reweighting;
import io.murmur.voting.epoch.SignedEpoch;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Proposes and validates the next epoch: a new voter set if the authority has signed one, and otherwise new weights
 * derived from the chain.
 *
 * <p>Only a revocation made after the naming bars a voter, so the authority can reinstate one by naming it again.
 */
public final class NextEpoch {
    private final Chain chain;
    private final Epochs epochs;
    private final EvidencePool evidencePool;
    private final Passports passports;
    private final Hasher hasher;

    /** Caches the last derivation, because a pending block is evaluated repeatedly. */
    private @Nullable Derived last;

    private record Derived(
            long height,
            VoterReport report,
            long millis,
            @Nullable Epoch epoch) {}

    /**
     * The part of a new block that concerns the voter set.
     *
     * @param next the epoch that the block names, or null
     */
    public record Plan(VoterReport report, @Nullable Epoch next) {
        /** Returns the hash of the next epoch; {@link Hash#ZERO} for none. */
        public Hash hash() {
            return next == null ? Hash.ZERO : next.hash();
        }
    }

    public NextEpoch(Chain chain, Epochs epochs, EvidencePool evidencePool, Passports passports, Hasher hasher) {
        this.chain = chain;
        this.epochs = epochs;
        this.evidencePool = evidencePool;
        this.passports = passports;
        this.hasher = hasher;
    }

    /**
     * Returns the report and the next epoch for a new block.
     *
     * @param heard the voters that the proposer recently heard from
     */
    public Plan plan(int proposer, BitSet heard, long millis) {
        SignedEpoch named = epochs.next();
        VoterReport plain = new VoterReport(proposer, heard, new BitSet(), new BitSet());
        if (named != null) {
            return new Plan(plain, named.epoch());
        }
        VoterReport barring = new VoterReport(proposer, heard, evidencePool.against(chain.epoch()), revoked());
        Epoch next = derived(barring, millis);
        return next == null && barring.bars() ? new Plan(plain, derived(plain, millis)) : new Plan(barring, next);
    }

    /** Returns whether voters must be replaced or barred, which justifies a block without results. */
    public boolean isUrgent(long millis) {
        if (epochs.next() != null) {
            return true;
        }
        VoterReport barring = new VoterReport(0, new BitSet(), evidencePool.against(chain.epoch()), revoked());
        return barring.bars() && derived(barring, millis) != null;
    }

    /** Returns the voters that the authority revoked after it named them. */
    private BitSet revoked() {
        List<EpochVoter> voters = chain.epoch().voters();
        SignedEpoch named = epochs.of(chain.epoch().naming() * Epoch.CHANGES_MAX);
        long since = named == null ? Long.MAX_VALUE : named.epoch().millis();
        BitSet revoked = new BitSet();
        for (int voter = 0; voter < voters.size(); voter++) {
            if (voters.get(voter).weight() > 0
                    && passports.isRevokedSince(voters.get(voter).key(), since)) {
                revoked.set(voter);
            }
        }
        return revoked;
    }

    /** Derives the next epoch from the chain and a report; null if none is due or blocks are missing. */
    private @Nullable Epoch derived(VoterReport report, long millis) {
        Derived before = last;
        if (before != null
                && before.height == chain.height()
                && before.millis == millis
                && before.report.equals(report)) {
            return before.epoch;
        }
        Epoch epoch = derive(report, millis);
        last = new Derived(chain.height(), report, millis, epoch);
        return epoch;
    }

    private @Nullable Epoch derive(VoterReport report, long millis) {
        if (!report.bars() && millis < chain.epoch().millis() + Reweighting.DAY_MILLIS) {
            return null; // not due, whatever the blocks show
        }
        List<Block> blocks = chain.blocks(Reweighting.BLOCKS);
        if (blocks == null) {
            return null;
        }
        Reweighting reweighting = new Reweighting(chain.epoch(), blocks, hasher);
        Epoch next = reweighting.next(report, millis);
        return next != null && reweighting.isDue(report, next) ? next : null;
    }

    /** Evaluates the report and the next epoch of a proposed block. */
    public Judgement evaluate(Block block) {
        VoterReport report = block.report();
        if (block.nextEpoch().isZero()) {
            return report.bars() ? Judgement.REJECTED : Judgement.ACCEPTED;
        }
        if (epochs.mayFollow(block.nextEpoch())) {
            return report.bars() ? Judgement.REJECTED : Judgement.ACCEPTED;
        }
        // the evidence, revocation or signed epoch may still be in transit
        return isProven(report) && after(block) != null ? Judgement.ACCEPTED : Judgement.PENDING;
    }

    private boolean isProven(VoterReport report) {
        BitSet unproven = (BitSet) report.accused().clone();
        unproven.andNot(evidencePool.against(chain.epoch()));
        BitSet unknown = (BitSet) report.revoked().clone();
        unknown.andNot(revoked());
        return unproven.isEmpty() && unknown.isEmpty();
    }

    /** Returns the epoch that a block names, if it can be derived from the chain; otherwise null. */
    @Nullable
    public Epoch after(Block block) {
        Epoch next = derived(block.report(), block.millis());
        return next != null && next.hash().equals(block.nextEpoch()) ? next : null;
    }
}
