package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.agreement.Judgement;
import io.murmur.hierarchical.voting.agreement.VoterReport;
import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.EpochVoter;
import io.murmur.hierarchical.voting.epoch.Reweighting;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which epoch may come next, as one agent sees it: one with other voters, if the authority names them, or else one in which the
 * weights follow from the chain.
 */
public final class NextEpoch {
    private final Chain chain;
    private final Epochs epochs;
    private final EvidencePool accusations;
    private final Passports passports;
    private final Hasher hasher;

    /** What was derived last: a voter judges one block again and again until it has all that it needs. */
    private @Nullable Derived last;

    private record Derived(
            long height,
            VoterReport report,
            long millis,
            @Nullable Epoch epoch) {}

    /**
     * What a block says about voters.
     *
     * @param next the epoch that it names, or null
     */
    public record Plan(VoterReport report, @Nullable Epoch next) {
        /** Returns what the block names. */
        public Hash hash() {
            return next == null ? Hash.ZERO : next.hash();
        }
    }

    /**
     * The view of an agent.
     *
     * @param passports says which voters the authority has revoked
     */
    public NextEpoch(Chain chain, Epochs epochs, EvidencePool accusations, Passports passports, Hasher hasher) {
        this.chain = chain;
        this.epochs = epochs;
        this.accusations = accusations;
        this.passports = passports;
        this.hasher = hasher;
    }

    /**
     * Returns what a new block should say.
     *
     * @param heard the voters that the proposer heard of late
     */
    public Plan plan(int proposer, BitSet heard, long millis) {
        SignedEpoch named = epochs.next();
        VoterReport plain = new VoterReport(proposer, heard, new BitSet(), new BitSet());
        if (named != null) {
            return new Plan(plain, named.epoch());
        }
        VoterReport barring = new VoterReport(proposer, heard, accusations.against(chain.epoch()), revoked());
        Epoch next = derived(barring, millis);
        return next == null && barring.bars() ? new Plan(plain, derived(plain, millis)) : new Plan(barring, next);
    }

    /** Returns whether voters are to be replaced, or to lose their votes. That is worth a block without results. */
    public boolean isUrgent(long millis) {
        if (epochs.next() != null) {
            return true;
        }
        VoterReport barring = new VoterReport(0, new BitSet(), accusations.against(chain.epoch()), revoked());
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

    /** Returns the epoch that follows from the chain and a report; null if none is due, or if blocks are not here. */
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
        List<Block> blocks = chain.blocks(Reweighting.BLOCKS);
        if (blocks == null) {
            return null;
        }
        Reweighting succession = new Reweighting(chain.epoch(), blocks, hasher);
        Epoch next = succession.next(report, millis);
        return next != null && succession.isDue(report, next) ? next : null;
    }

    /** Judges what a proposed block says about voters. */
    public Judgement judge(Block block) {
        VoterReport report = block.report();
        if (block.nextEpoch().isZero()) {
            return report.bars() ? Judgement.REFUSED : Judgement.ACCEPTED;
        }
        if (epochs.mayFollow(block.nextEpoch())) {
            return report.bars() ? Judgement.REFUSED : Judgement.ACCEPTED;
        }
        // evidence, or the word of the authority, may still be on its way
        return isProven(report) && after(block) != null ? Judgement.ACCEPTED : Judgement.UNDECIDED;
    }

    private boolean isProven(VoterReport report) {
        BitSet unproven = (BitSet) report.accused().clone();
        unproven.andNot(accusations.against(chain.epoch()));
        BitSet unknown = (BitSet) report.revoked().clone();
        unknown.andNot(revoked());
        return unproven.isEmpty() && unknown.isEmpty();
    }

    /** Returns the epoch that a block names if it follows from the chain up to there; else null. */
    @Nullable
    public Epoch after(Block block) {
        Epoch next = derived(block.report(), block.millis());
        return next != null && next.hash().equals(block.nextEpoch()) ? next : null;
    }
}
