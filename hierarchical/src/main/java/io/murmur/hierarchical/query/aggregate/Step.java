package io.murmur.hierarchical.query.aggregate;

import io.murmur.hierarchical.query.summary.Summary;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;

/**
 * One agent's signed statement of what it added up.
 *
 * @param millis when it signed, in Unix milliseconds
 * @param agents the live agents that its inputs cover, whether or not they report
 * @param partial whether it knew that its share lacks agents
 * @param inputs the root of its inputs, and their stats
 * @param summary the hash of the summary that it passed on
 * @param signature from {@link Host#sign}
 */
public record Step(
        long signer, long millis, int agents, boolean partial, SumNode inputs, Hash summary, Bytes signature) {
    private static final int SUMMARY_TAG = 1;
    private static final int STATEMENT_TAG = 2;

    static Hash hash(Summary summary, Hasher hasher) {
        RecordWriter to = new RecordWriter().u8(SUMMARY_TAG);
        summary.write(to);
        return SumNode.hash(to, hasher);
    }

    /** Returns this step as a leaf of the next. The leaf's hash is what the signer signs. */
    SumNode leaf(Definition definition, Hasher hasher) {
        RecordWriter to = new RecordWriter().u8(STATEMENT_TAG).text(definition.name());
        definition.shape().write(to);
        return new SumNode(SumNode.hash(writeUnsigned(to), hasher), inputs.stats());
    }

    Step signed(Bytes newSignature) {
        return new Step(signer, millis, agents, partial, inputs, summary, newSignature);
    }

    private RecordWriter writeUnsigned(RecordWriter to) {
        inputs.write(to.u64(signer).u64(millis).u32(agents).u8(partial ? 1 : 0));
        return to.hash(summary);
    }

    void write(RecordWriter to) {
        writeUnsigned(to).sized(signature);
    }

    static Step read(RecordReader from) {
        long signer = from.u64();
        long millis = from.u64();
        int agents = from.u32();
        int partial = from.u8();
        from.check(millis >= 0 && agents >= 0 && partial <= 1);
        return new Step(
                signer,
                millis,
                agents,
                partial == 1,
                SumNode.read(from),
                from.hash(),
                from.sized(Entry.SEAL_BYTES_MAX));
    }
}
