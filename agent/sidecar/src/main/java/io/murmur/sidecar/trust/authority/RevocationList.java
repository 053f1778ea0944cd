package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whom the authority no longer trusts, as one agent knew it. The authority has signed each revocation and retirement,
 * but not that the list is complete.
 *
 * @param syncedMillis the time up to which the agent was in sync, by its clock
 * @param partial whether the agent knew that it might lack some
 * @param authorities the keys that it trusted, so that another swarm's empty list cannot pass for this one's
 * @param revocations by agent id
 * @param enrolled the ids of the agents whose enrolments count in spite of the retirements
 */
public record RevocationList(
        long syncedMillis,
        boolean partial,
        List<Bytes> authorities,
        Map<Long, Revocation> revocations,
        List<Delegation> retirements,
        Set<Long> enrolled) {
    private static final int WHOLE = 1;

    /** The same fields. It is a format of its own, so that a verifier that does not know the mark refuses the list. */
    private static final int PARTIAL = 2;

    /** Reads the lists in a file, and verifies them with the keys that the reader trusts. */
    public static List<RevocationList> readAll(Path file, List<Bytes> trusted, SignatureCheck signatures)
            throws SwarmFileException {
        List<RevocationList> lists = SwarmFile.REVOCATIONS.readAllStrictly(file);
        if (!lists.stream().allMatch(list -> list.isFrom(trusted, signatures))) {
            throw new SwarmFileException(
                    false,
                    file + " is from another swarm or authority. After `murmur ca rotate`, give --authority both keys");
        }
        return lists;
    }

    /** Returns whether any of some lists is partial, or null if there are none. */
    public static @Nullable Boolean anyPartial(List<RevocationList> lists) {
        return lists.isEmpty() ? null : lists.stream().anyMatch(RevocationList::partial);
    }

    /** Returns whether the list is for one of these authorities, and has only their signatures. */
    public boolean isFrom(List<Bytes> trusted, SignatureCheck signatures) {
        Hasher hasher = new Hasher();
        return !Collections.disjoint(authorities, trusted)
                && Stream.concat(revocations.values().stream(), retirements.stream())
                        .allMatch(each -> trusted.stream().anyMatch(key -> each.isSignedBy(key, signatures, hasher)));
    }

    /** Returns why the holder of a passport does not count, or null. It ignores times, because a thief can sign any. */
    public @Nullable String objection(Credential credential) {
        long holder = OwnerKey.idOf(credential.passport().key());
        Revocation revocation = credential.revocation(key -> revocations.get(OwnerKey.idOf(key)));
        if (revocation != null) {
            long id = revocation.id(new Hasher());
            return id == holder
                    ? "is revoked"
                    : "has its passport from the revoked issuer "
                            + HexFormat.of().toHexDigits(id);
        }
        for (Delegation retirement : retirements) {
            if (retirement.id() == holder) {
                return "is a retired issuer";
            }
            if (credential.issuers().contains(retirement.issuer()) && !enrolled.contains(holder)) {
                return "has its passport from the retired issuer "
                        + HexFormat.of().toHexDigits(retirement.id()) + ", and no enrolment from before the retirement";
            }
        }
        return null;
    }

    Bytes encode() {
        RecordWriter to = new RecordWriter()
                .u8(partial ? PARTIAL : WHOLE)
                .u64(syncedMillis)
                .u8(authorities.size());
        authorities.forEach(to::bytes);
        to.u32(revocations.size());
        new TreeMap<>(revocations).values().forEach(each -> to.sized(each.encode()));
        to.u32(retirements.size());
        retirements.forEach(each -> to.bytes(each.encode()));
        to.u32(enrolled.size());
        enrolled.stream().sorted().forEach(to::u64);
        return to.toBytes();
    }

    /** Decodes a list; null if the bytes are malformed. Verifies no signature. */
    static @Nullable RevocationList read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        int format = from.u8();
        from.check(format == WHOLE || format == PARTIAL);
        long syncedMillis = from.u64();
        List<Bytes> authorities = from.list(from.u8(), item -> item.bytes(SignatureCheck.PUBLIC_KEY_BYTES));
        Map<Long, Revocation> revocations = new TreeMap<>();
        for (Bytes encoded : from.list(from.u32(), item -> item.sized(Credential.BYTES_MAX))) {
            Revocation each = Revocation.read(encoded);
            from.check(each != null && revocations.put(each.id(hasher), each) == null);
        }
        List<Delegation> retirements = from.list(from.u32(), Delegation::read);
        from.check(syncedMillis >= 0 && retirements.stream().allMatch(Delegation::isRetirement));
        Set<Long> enrolled = Set.copyOf(from.list(from.u32(), RecordReader::u64));
        return from.isComplete()
                ? new RevocationList(syncedMillis, format == PARTIAL, authorities, revocations, retirements, enrolled)
                : null;
    }
}
