package io.murmur.hierarchical.voting.proof;

import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The way from an epoch that the authority signed to a later one. In each epoch on the way the voters agreed on the next.
 *
 * @param start the signed one
 * @param links the epochs behind it, up to the last
 */
public record EpochTrail(SignedEpoch start, List<Link> links) {
    private static final int EPOCH_BYTES_MAX = 0xFFFF;

    /**
     * The next epoch.
     *
     * @param certificate of the block that names it, by the voters of the epoch before
     */
    public record Link(Certificate certificate, Epoch epoch) {}

    /** Returns the way to the epoch with a number; null if an agent does not know all of it. */
    public static @Nullable EpochTrail to(int number, NavigableMap<Integer, BegunEpoch> begun) {
        List<Link> links = new ArrayList<>();
        for (Map.Entry<Integer, BegunEpoch> each :
                begun.headMap(number, true).descendingMap().entrySet()) {
            SignedEpoch founding = each.getValue().founding();
            Certificate namedBy = each.getValue().namedBy();
            if (founding.isSigned()) {
                return new EpochTrail(founding, List.copyOf(links.reversed()));
            }
            if (namedBy == null) {
                return null;
            }
            links.add(new Link(namedBy, founding.epoch()));
        }
        return null;
    }

    /** Returns the epoch to which it leads. */
    public Epoch end() {
        return links.isEmpty() ? start.epoch() : links.getLast().epoch();
    }

    void write(RecordWriter to) {
        to.sized(start.encode()).u16(links.size());
        for (Link link : links) {
            Bytes certificate = link.certificate.encode();
            to.u32(certificate.length()).bytes(certificate).sized(link.epoch.encode());
        }
    }

    /** Reads a trail; null if there is none. {@link CertificateCheck} says whether it is true. */
    static @Nullable EpochTrail read(RecordReader from, Hasher hasher) {
        SignedEpoch start = SignedEpoch.read(from.sized(EPOCH_BYTES_MAX), hasher);
        List<Link> links = new ArrayList<>();
        for (int left = from.u16(); left > 0; left--) {
            Certificate certificate = Certificate.read(from.bytes(from.u32()), hasher);
            Epoch epoch = Epoch.read(from.sized(EPOCH_BYTES_MAX), hasher);
            if (certificate == null || epoch == null) {
                return null;
            }
            links.add(new Link(certificate, epoch));
        }
        return start == null ? null : new EpochTrail(start, List.copyOf(links));
    }

    /** Returns the only encoding. */
    public Bytes encode() {
        RecordWriter to = new RecordWriter();
        write(to);
        return to.toBytes();
    }

    /** Reads a trail; null if the bytes are none. */
    public static @Nullable EpochTrail read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        EpochTrail trail = read(from, hasher);
        return from.isWhole() ? trail : null;
    }
}
