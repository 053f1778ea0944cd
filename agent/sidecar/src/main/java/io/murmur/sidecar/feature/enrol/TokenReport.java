package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an issuer publishes about a join token.
 *
 * @param recent the last agents that it enrolled with the token, which may still retry at another issuer
 */
record TokenReport(long issuer, TokenRecord token, List<Long> recent) {
    /** Keeps a report within one datagram. */
    static final int RECENT_MAX = 64;

    /** Returns the value of the entry. The issuer is the entry's owner. */
    Bytes encode() {
        RecordWriter to = token.write().u8(recent.size());
        recent.forEach(to::u64);
        return to.toBytes();
    }

    /** Returns null if the bytes are malformed. */
    static @Nullable TokenReport read(long issuer, Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        TokenReport report = new TokenReport(issuer, TokenRecord.read(from), from.list(from.u8(), RecordReader::u64));
        return from.isComplete() && report.recent.size() <= RECENT_MAX ? report : null;
    }
}
