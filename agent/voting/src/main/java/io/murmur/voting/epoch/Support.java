package io.murmur.voting.epoch;

import static io.murmur.protocol.identity.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.identity.SignedRecord;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's signed statement that it supports {@link WeightRule#FACTORS}.
 *
 * <p>The authority checks these statements before it signs a voter set. Voters rely on its signature.
 *
 * @param key the agent's public key
 * @param millis when it was signed, in milliseconds since 1970. The agent may be downgraded later
 */
public record Support(Bytes key, long millis, Bytes signature) implements SignedRecord {
    private static final int FORMAT = 1;

    public static Support of(IdentitySigner agent, long millis, Hasher hasher) {
        Support unsigned = new Support(agent.publicKey(), millis, Bytes.NONE);
        return new Support(agent.publicKey(), millis, agent.sign(unsigned.subject(hasher)));
    }

    public boolean isAuthentic(SignatureCheck signatures, Hasher hasher) {
        return signatures.verify(key, subject(hasher), signature);
    }

    @Override
    public Domain domain() {
        return Domain.SUPPORT;
    }

    @Override
    public RecordWriter unsigned() {
        return new RecordWriter()
                .u8(FORMAT)
                .u8(WeightRule.FACTORS.number())
                .bytes(key)
                .u64(millis);
    }

    /** Encodes statements: their number, then each one. */
    public static Bytes encode(List<Support> statements) {
        RecordWriter to = new RecordWriter().u16(statements.size());
        statements.forEach(each -> to.bytes(each.encode()));
        return to.toBytes();
    }

    /** Decodes statements; null if the bytes are malformed. Does not verify the signatures. */
    public static @Nullable List<Support> read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        List<Support> statements = from.list(from.u16(), each -> {
            each.check(each.u8() == FORMAT && each.u8() == WeightRule.FACTORS.number());
            return new Support(each.bytes(SignatureCheck.PUBLIC_KEY_BYTES), each.u64(), each.bytes(SIGNATURE_BYTES));
        });
        return from.ifComplete(statements);
    }
}
