package io.murmur.hierarchical.query.summary;

import com.dynatrace.hash4j.distinctcount.HyperLogLog;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * Counts distinct values: exactly while their hashes fit, and beyond that with HyperLogLog (Flajolet et al. 2007).
 *
 * @param hashes ascending; empty if there are registers
 * @param registers the state of a {@link HyperLogLog}; empty while the count is exact
 */
record Distinct(List<Long> hashes, Bytes registers) implements Sketch {
    static final int EXACT_MAX = 100;

    /** 1,024 registers of 6 bits. */
    private static final int PRECISION = 10;

    private static final int REGISTER_BYTES = (6 << PRECISION) / Byte.SIZE;
    private static final double STANDARD_ERROR = 1.04 / Math.sqrt(1 << PRECISION);

    static Distinct of(List<Sample> samples) {
        return ofHashes(
                samples.stream().map(sample -> SplitMix64.next(sample.reading().value())));
    }

    private static Distinct ofHashes(Stream<Long> hashes) {
        Distinct exact = new Distinct(hashes.sorted().distinct().toList(), Bytes.NONE);
        return exact.hashes.size() <= EXACT_MAX ? exact : estimated(exact.toHyperLogLog());
    }

    private static Distinct estimated(HyperLogLog sketch) {
        return new Distinct(List.of(), Bytes.of(sketch.getState()));
    }

    private boolean isExact() {
        return registers.length() == 0;
    }

    private HyperLogLog toHyperLogLog() {
        HyperLogLog sketch = isExact() ? HyperLogLog.create(PRECISION) : HyperLogLog.wrap(registers.toArray());
        hashes.forEach(sketch::add);
        return sketch;
    }

    Distinct merge(Distinct other) {
        return isExact() && other.isExact()
                ? ofHashes(Stream.concat(hashes.stream(), other.hashes.stream()))
                : estimated(toHyperLogLog().add(other.toHyperLogLog()));
    }

    long estimate() {
        return isExact()
                ? hashes.size()
                : Math.max(EXACT_MAX + 1, Math.round(toHyperLogLog().getDistinctCountEstimate()));
    }

    @Override
    public double error() {
        return isExact() ? 0 : STANDARD_ERROR;
    }

    @Override
    public void write(RecordWriter to) {
        to.u8(isExact() ? hashes.size() : EXACT_MAX + 1).bytes(registers);
        hashes.forEach(to::u64);
    }

    static Distinct read(Stats stats, RecordReader from) {
        int size = from.u8();
        from.check(size <= Math.min(EXACT_MAX + 1, stats.count()) && (size > 0 || stats.count() == 0));
        if (size > EXACT_MAX) {
            return new Distinct(List.of(), from.bytes(REGISTER_BYTES));
        }
        Distinct exact = new Distinct(from.list(size, RecordReader::u64), Bytes.NONE);
        from.check(exact.equals(ofHashes(exact.hashes.stream())));
        return exact;
    }
}
