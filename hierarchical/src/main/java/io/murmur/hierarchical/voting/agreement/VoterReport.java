package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.BitSet;

/**
 * What the proposer of a block says of the voters. The next weights follow from it.
 *
 * @param proposer its number
 * @param heard the voters that it heard of late; none if it does not say
 * @param accused the voters of which it can prove that they lied
 * @param revoked the voters whose passports the authority revoked
 */
public record VoterReport(int proposer, BitSet heard, BitSet accused, BitSet revoked) {
    /** Says nothing. */
    public static final VoterReport NONE = new VoterReport(0, new BitSet(), new BitSet(), new BitSet());

    /** Returns whether voters lose their votes by this. */
    public boolean bars() {
        return !accused.isEmpty() || !revoked.isEmpty();
    }

    /** Returns whether it speaks of voters that there are, and takes a vote from nobody that has none. */
    boolean isSound(VoterSet voters) {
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
