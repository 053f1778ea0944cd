package io.murmur.protocol.call;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * What a call gives its worker besides the body and the {@code traceparent}. Each text may be empty.
 *
 * @param principal for whom the calling agent makes the call. A callee that cannot learn this does not get the call,
 *     because its worker would grant the agent's own permissions
 */
public record CallMetadata(String principal, String tracestate, String baggage) {
    public static final CallMetadata NONE = new CallMetadata("", "", "");

    public static final int TRACESTATE_BYTES_MAX = 512;
    public static final int BAGGAGE_BYTES_MAX = 2_048;

    /** With the longest metadata and body, a request still fits {@link CallMessage#TOTAL_MAX}. */
    public static final int NOTE_BYTES_MAX = 12_288;

    /** Returns the first members of a W3C list that fit, or nothing if it is not printable ASCII. */
    public static String members(@Nullable String given, int bytesMax) {
        if (given == null || given.isEmpty() || !given.chars().allMatch(c -> c == '\t' || (c >= ' ' && c <= '~'))) {
            return "";
        }
        String list = given.strip();
        return list.length() <= bytesMax ? list : list.substring(0, Math.max(0, list.lastIndexOf(',', bytesMax)));
    }

    Bytes encode() {
        return equals(NONE)
                ? Bytes.NONE
                : new RecordWriter()
                        .text(principal)
                        .text(tracestate)
                        .text(baggage)
                        .toBytes();
    }

    /** Ignores the fields that later releases append. */
    static CallMetadata read(RecordReader request) {
        Bytes encoded = request.sized(CallMessage.TOTAL_MAX);
        if (encoded.length() == 0) {
            return NONE;
        }
        RecordReader from = new RecordReader(encoded);
        CallMetadata metadata = new CallMetadata(
                from.text(CallRequest.TEXT_BYTES_MAX), from.text(TRACESTATE_BYTES_MAX), from.text(BAGGAGE_BYTES_MAX));
        var _ = from.bytes(from.remaining());
        request.check(from.isComplete());
        return metadata;
    }
}
