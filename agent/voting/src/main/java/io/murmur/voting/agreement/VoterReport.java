package io.murmur.voting.agreement;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.BitSet;

/**
 * A proposer's report on the voters, from which the next weights are derived.
 *
 * @param proposer the proposer's index
 * @param heard the voters that it recently heard from; empty if it has no data
 * @param accused the voters against which it has evidence
 * @param revoked the voters whose passports the authority revoked
 */
public record VoterReport(int proposer, BitSet heard, BitSet accused, BitSet revoked) {
    /** The empty report. */
    public static final VoterReport NONE = new VoterReport(0, new BitSet(), new BitSet(), new BitSet());

    /** Returns whether the report takes away any voter's vote. */
    public boolean bars() {
        return !accused.isEmpty() || !revoked.isEmpty();
    }

    /** Returns whether all indexes are in range, and only voters with a weight are barred. */
    boolean isWellFormed(VoterSet voters) {
        return proposer < voters.size()
                && heard.length() <= voters.size()
                && accused.length() <= voters.size()
                && revoked.length() <= voters.size()
                && accused.stream().allMatch(voter -> voters.weight(voter) > 0)
                && revoked.stream().allMatch(voter -> voters.weight(voter) > 0);
    }

    void write(RecordWriter to) {
        to.u16(proposer).set(heard).set(accused).set(revoked);
    }

    static VoterReport read(RecordReader from) {
        return new VoterReport(from.u16(), from.set(VoterSet.MAX), from.set(VoterSet.MAX), from.set(VoterSet.MAX));
    }
}
