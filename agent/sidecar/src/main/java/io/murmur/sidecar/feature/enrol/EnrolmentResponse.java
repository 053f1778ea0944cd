package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.Credential;
import org.jspecify.annotations.Nullable;

/** An issuer's response. It is unsigned: a passport proves itself, and a denial only explains a retry. */
sealed interface EnrolmentResponse {
    int FORMAT = 1;
    int GRANTED = 0;
    int BYTES_MAX = 1 + Long.BYTES + 1 + Credential.BYTES_MAX;

    /** Returns the nonce of the request. */
    long nonce();

    record Granted(long nonce, Credential credential) implements EnrolmentResponse {}

    record Denied(long nonce, Denial denial) implements EnrolmentResponse {}

    default Bytes encode() {
        RecordWriter to = new RecordWriter().u8(FORMAT).u64(nonce());
        return switch (this) {
            case Granted granted ->
                to.u8(GRANTED).bytes(granted.credential.encode()).toBytes();
            case Denied denied -> to.u8(denied.denial.code).toBytes();
        };
    }

    /** Decodes a response; null if the bytes are malformed. */
    static @Nullable EnrolmentResponse read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        long nonce = from.u64();
        int code = from.u8();
        if (code != GRANTED) {
            Denial denial = Denial.of(code);
            return denial != null && from.isComplete() ? new Denied(nonce, denial) : null;
        }
        Credential credential = Credential.read(from.bytes(bytes.length() - (BYTES_MAX - Credential.BYTES_MAX)));
        return credential != null && from.isComplete() ? new Granted(nonce, credential) : null;
    }
}
