package io.murmur.hierarchical.voting.epoch;

import static io.murmur.hierarchical.voting.epoch.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * The authority's word that an agent belongs to the swarm, for some time.
 *
 * @param key the agent's public key
 * @param serial no other passport of this authority has it
 * @param name of the agent, for humans
 * @param principal the person or team that answers for the agent
 * @param weight how much its vote counts in an epoch that is made from passports; 0 for an agent without a vote
 * @param fromMillis since when it holds, in milliseconds since 1970
 * @param untilMillis the first moment at which it holds no longer
 * @param signature the authority's, of {@link #subject}
 */
public record Passport(
        Bytes key,
        long serial,
        String name,
        String principal,
        int weight,
        long fromMillis,
        long untilMillis,
        Bytes signature) {
    /** The most votes of one agent. More count as many. */
    public static final int WEIGHT_MAX = 1_000_000;

    /** The longest principal, in bytes of UTF-8. */
    public static final int PRINCIPAL_BYTES_MAX = 128;

    private static final int FORMAT = 1;

    /** Why a passport does not hold. */
    public enum Flaw {
        /** Another authority issued it, or somebody changed it. */
        FOREIGN,
        /** Its time has not come. */
        EARLY,
        /** Its time is over. */
        EXPIRED
    }

    /** Returns whether its agent may vote. */
    public boolean votes() {
        return weight > 0;
    }

    /** Returns the same passport with another signature. */
    public Passport signed(Bytes by) {
        return new Passport(key, serial, name, principal, weight, fromMillis, untilMillis, by);
    }

    /** Returns what the authority signs. */
    public Hash subject(Hasher hasher) {
        byte[] bytes = unsigned().toArray();
        return hasher.hash(Domain.PASSPORT, bytes, 0, bytes.length);
    }

    /** Returns why this passport of an authority does not hold at a time; null if it holds. */
    public @Nullable Flaw flaw(Bytes authority, long nowMillis, SignatureCheck signatures, Hasher hasher) {
        if (!signatures.isBy(authority, subject(hasher), signature)) {
            return Flaw.FOREIGN;
        }
        return nowMillis < fromMillis ? Flaw.EARLY : nowMillis < untilMillis ? null : Flaw.EXPIRED;
    }

    private RecordWriter unsigned() {
        return new RecordWriter()
                .u8(FORMAT)
                .bytes(key)
                .u64(serial)
                .text(name)
                .text(principal)
                .u32(weight)
                .u64(fromMillis)
                .u64(untilMillis);
    }

    /** Returns the only encoding. */
    public Bytes encode() {
        return unsigned().bytes(signature).toBytes();
    }

    /** Reads a passport; null if the bytes are none. Its signature may still be forged. */
    public static @Nullable Passport read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == FORMAT);
        Passport passport = new Passport(
                from.bytes(EpochVoter.KEY_BYTES),
                from.u64(),
                from.text(Member.NAME_BYTES_MAX),
                from.text(PRINCIPAL_BYTES_MAX),
                from.u32(),
                from.u64(),
                from.u64(),
                from.bytes(SIGNATURE_BYTES));
        from.check(passport.weight >= 0 && passport.fromMillis >= 0 && passport.untilMillis > passport.fromMillis);
        return from.isWhole() ? passport : null;
    }
}
