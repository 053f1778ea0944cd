package io.murmur.hierarchical.query.aggregate;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The chain from one agent's signed reading to a total. {@link TotalVerifier} checks it.
 *
 * @param entry the agent's encoded entry, with all its readings
 * @param links from the agent's group upwards
 */
public record ReadingProof(Bytes entry, List<Link> links) {
    /** With {@link #SIBLINGS_MAX}, keeps a proof well within the size of a gather's answer. */
    private static final int LINKS_MAX = 16;

    private static final int SIBLINGS_MAX = 24;

    /** A step, and the path from the entry or the step below to the root of its inputs. */
    public record Link(List<SumNode> siblings, Step step) {}

    static ReadingProof of(Entry entry) {
        return new ReadingProof(Bytes.of(entry.encode()), List.of());
    }

    /** Returns this proof with one more link, or null if that is too many. */
    @Nullable
    ReadingProof then(List<SumNode> siblings, Step step) {
        if (links.size() >= LINKS_MAX) {
            return null;
        }
        return new ReadingProof(
                entry,
                Stream.concat(links.stream(), Stream.of(new Link(List.copyOf(siblings), step)))
                        .toList());
    }

    void write(RecordWriter to) {
        to.sized(entry).u8(links.size());
        for (Link link : links) {
            to.u8(link.siblings.size());
            link.siblings.forEach(sibling -> sibling.write(to));
            link.step.write(to);
        }
    }

    static ReadingProof read(RecordReader from) {
        return new ReadingProof(
                from.sized(Entry.BYTES_MAX),
                list(from, LINKS_MAX, in -> new Link(list(in, SIBLINGS_MAX, SumNode::read), Step.read(in))));
    }

    private static <T> List<T> list(RecordReader from, int max, Function<RecordReader, T> item) {
        int size = from.u8();
        from.check(size <= max);
        return from.list(size, item);
    }
}
