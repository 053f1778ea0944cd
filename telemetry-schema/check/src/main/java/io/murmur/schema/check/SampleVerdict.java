package io.murmur.schema.check;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of checking a sample.
 *
 * @param findings about the sample itself
 * @param parts the verdicts on its parts, in order
 */
public record SampleVerdict(Sample sample, List<Finding> findings, List<SampleVerdict> parts) {

    /** Returns the highest level among the sample's own findings, or empty if there are none. */
    public Optional<Level> highest() {
        return findings.stream().map(Finding::level).max(Comparator.naturalOrder());
    }

    /** Returns this verdict and all nested ones. */
    public Stream<SampleVerdict> all() {
        return Stream.concat(Stream.of(this), parts.stream().flatMap(SampleVerdict::all));
    }
}
