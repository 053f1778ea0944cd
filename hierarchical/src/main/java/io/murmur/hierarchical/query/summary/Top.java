package io.murmur.hierarchical.query.summary;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The highest numbers, highest first. Among equal numbers the lower agent id comes first. */
record Top(List<Sample> samples) implements Sketch {
    private static final Comparator<Sample> ORDER = Comparator.comparingLong(
                    (Sample sample) -> sample.reading().value())
            .reversed()
            .thenComparing(Sample::agent, Long::compareUnsigned);

    static Top of(int k, Stream<Sample> samples) {
        return new Top(samples.sorted(ORDER).limit(k).toList());
    }

    Top merge(int k, Top other) {
        return of(k, Stream.concat(samples.stream(), other.samples.stream()));
    }

    @Override
    public double error() {
        return 0;
    }

    @Override
    public void write(RecordWriter to) {
        samples.forEach(sample -> to.u64(sample.agent()).u64(sample.reading().value()));
    }

    static Top read(int k, Stats stats, RecordReader from) {
        List<Sample> samples =
                from.list(Math.min(k, stats.count()), in -> new Sample(in.u64(), Reading.ofMillionths(in.u64())));
        Top top = new Top(samples);
        from.check(top.equals(of(k, samples.stream())));
        from.check(samples.isEmpty()
                || (samples.getFirst().reading().value() == stats.max()
                        && samples.getLast().reading().value() >= stats.min()));
        return top;
    }
}
