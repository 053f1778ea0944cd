package io.murmur.sidecar.feature.gateway;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.access.Tokens;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import org.jspecify.annotations.Nullable;

/**
 * The first message of a tunnel's connection.
 *
 * <pre>
 * control   1, length u8, moved u8, the job's name (text), the token's seal of these and the gateway's TLS key
 * data      2, length u8, the ticket from the control connection's verdict
 * </pre>
 */
public sealed interface Login {
    int CONTROL = 1;
    int DATA = 2;
    int HEADER_BYTES = 2;
    int TICKET_BYTES = 16;

    /**
     * Opens the connection that stands for a job. The gateway learns no secret, and cannot repeat it at another.
     *
     * @param moved whether the job has been at another gateway
     */
    record Control(boolean moved, String job, Bytes seal) implements Login {
        public static Control of(OwnerKey token, Bytes tlsKey, boolean moved, String job) {
            return new Control(moved, job, Bytes.of(token.seal(subject(tlsKey, moved, job))));
        }

        private static Hash subject(Bytes tlsKey, boolean moved, String job) {
            return new RecordWriter().u8(moved ? 1 : 0).text(job).bytes(tlsKey).digest(Domain.LOGIN, new Hasher());
        }

        long token() {
            return OwnerKey.idOf(key());
        }

        private Bytes key() {
            return seal.part(0, OwnerKey.PUBLIC_BYTES);
        }

        boolean isSealedBy(Bytes tokenKey, Bytes tlsKey) {
            return key().equals(tokenKey)
                    && OwnerKey.isSeal(subject(tlsKey, moved, job), token(), seal, new VoteSignatures());
        }
    }

    /** Opens a connection for HTTP, which ends with the job's control connection. */
    record Data(Bytes ticket) implements Login {}

    default byte[] encode() {
        Bytes fields = switch (this) {
            case Control control ->
                new RecordWriter()
                        .u8(control.moved ? 1 : 0)
                        .text(control.job)
                        .bytes(control.seal)
                        .toBytes();
            case Data data -> data.ticket;
        };
        return new RecordWriter()
                .u8(this instanceof Control ? CONTROL : DATA)
                .u8(fields.length())
                .bytes(fields)
                .toArray();
    }

    /** Returns null if the message is malformed. */
    static @Nullable Login read(Bytes message) {
        RecordReader from = new RecordReader(message);
        int kind = from.u8();
        from.check(from.u8() == from.remaining() && (kind == CONTROL || kind == DATA));
        Login login = kind == DATA
                ? new Data(from.bytes(TICKET_BYTES))
                : new Control(from.u8() == 1, from.text(Member.NAME_BYTES_MAX), from.bytes(OwnerKey.SEAL_BYTES));
        from.check(!(login instanceof Control control) || Tokens.isValidName(control.job));
        return from.ifComplete(login);
    }
}
