package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The current authority's order to replace one list of trusted keys with another. It applies only to an agent that
 * trusts exactly {@code before}, so a replayed plan changes nothing, and an operator's edit is never overwritten.
 *
 * @param before the first of these keys signs the plan
 * @param after shares a key with {@code before}, so that the agents never lack a common authority
 */
public record AuthorityPlan(List<Bytes> before, List<Bytes> after, Bytes signature) {
    /** An authority and its successor. */
    public static final int KEYS_MAX = 2;

    private static final int FORMAT = 1;

    static AuthorityPlan signed(OwnerKey authority, List<Bytes> before, List<Bytes> after) {
        return new AuthorityPlan(before, after, authority.sign(new AuthorityPlan(before, after, Bytes.NONE).subject()));
    }

    public boolean isSigned(SignatureCheck signatures) {
        return signatures.verify(before.getFirst(), subject(), signature);
    }

    /**
     * Returns the plans that an agent with these keys applies, in that order. The result does not depend on the order
     * of {@code plans}. Plans that lead in a circle are not applied, or the agent would never come to rest.
     */
    public static List<AuthorityPlan> path(
            List<Bytes> keys, Collection<AuthorityPlan> plans, SignatureCheck signatures) {
        List<AuthorityPlan> path = new ArrayList<>();
        List<List<Bytes>> visited = new ArrayList<>(List.of(keys));
        while (true) {
            AuthorityPlan next = plans.stream()
                    .filter(plan -> plan.before.equals(visited.getLast()))
                    .sorted(Comparator.comparing(AuthorityPlan::subject))
                    .filter(plan -> plan.isSigned(signatures))
                    .findFirst()
                    .orElse(null);
            if (next == null) {
                return List.copyOf(path);
            }
            if (visited.contains(next.after)) {
                return List.copyOf(path.subList(0, visited.indexOf(next.after)));
            }
            path.add(next);
            visited.add(next.after);
        }
    }

    /** Returns the hash that the authority signs, which also identifies the plan. */
    public Hash subject() {
        return unsigned().digest(Domain.AUTHORITY_PLAN, new Hasher());
    }

    private RecordWriter unsigned() {
        RecordWriter to = new RecordWriter().u8(FORMAT);
        for (List<Bytes> keys : List.of(before, after)) {
            to.u8(keys.size());
            keys.forEach(to::bytes);
        }
        return to;
    }

    public Bytes encode() {
        return unsigned().bytes(signature).toBytes();
    }

    /** Decodes a plan; null if the bytes are malformed. Does not verify the signature. */
    public static @Nullable AuthorityPlan read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        AuthorityPlan plan = new AuthorityPlan(keys(from), keys(from), from.bytes(SignatureCheck.SIGNATURE_BYTES));
        from.check(!plan.before.equals(plan.after) && !Collections.disjoint(plan.before, plan.after));
        return from.ifComplete(plan);
    }

    private static List<Bytes> keys(RecordReader from) {
        int count = from.u8();
        from.check(count <= KEYS_MAX);
        List<Bytes> keys = from.list(count, item -> item.bytes(SignatureCheck.PUBLIC_KEY_BYTES));
        from.check(Set.copyOf(keys).size() == count);
        return keys;
    }
}
