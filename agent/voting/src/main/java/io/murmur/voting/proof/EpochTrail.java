package io.murmur.voting.proof;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The chain of trust from an epoch that the authority signed to a later one. Each epoch's voters certify the next.
 *
 * @param start the signed epoch
 * @param links the epochs after it, in order
 */
public record EpochTrail(SignedEpoch start, List<Link> links) {
    private static final int EPOCH_BYTES_MAX = 0xFFFF;

    /**
     * One change of epoch.
     *
     * @param certificate the previous voters' certificate of the block that names the epoch
     */
    public record Link(Certificate certificate, Epoch epoch) {}

    /** Returns the trail to the epoch with a number; null if part of it is unknown. */
    public static @Nullable EpochTrail to(int number, NavigableMap<Integer, StartedEpoch> started) {
        return to(number, started, _ -> true);
    }

    /** Returns the trail from the last signed epoch of the same voters that {@code mayStart} accepts, or null. */
    public static @Nullable EpochTrail to(
            int number, NavigableMap<Integer, StartedEpoch> started, Predicate<Epoch> mayStart) {
        List<Link> links = new ArrayList<>();
        for (Map.Entry<Integer, StartedEpoch> each :
                started.headMap(number, true).descendingMap().entrySet()) {
            SignedEpoch signedEpoch = each.getValue().signedEpoch();
            Certificate namedBy = each.getValue().namedBy();
            if (signedEpoch.isSigned() && mayStart.test(signedEpoch.epoch())) {
                return new EpochTrail(signedEpoch, List.copyOf(links.reversed()));
            }
            if (namedBy == null || signedEpoch.epoch().changes() == 0) {
                return null;
            }
            links.add(new Link(namedBy, signedEpoch.epoch()));
        }
        return null;
    }

    /** Returns the last epoch. */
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

    /** Returns the canonical encoding. */
    public Bytes encode() {
        RecordWriter to = new RecordWriter();
        write(to);
        return to.toBytes();
    }

    /** Decodes a trail; null if the bytes are malformed. {@link CertificateCheck} verifies it. */
    public static @Nullable EpochTrail read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        return from.ifComplete(read(from, hasher));
    }
}
