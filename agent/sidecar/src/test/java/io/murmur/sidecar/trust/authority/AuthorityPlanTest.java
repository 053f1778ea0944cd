package io.murmur.sidecar.trust.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class AuthorityPlanTest {
    private static final SignatureCheck SIGNATURES = new VoteSignatures();
    private static final List<OwnerKey> KEYS = IntStream.range(0, 4)
            .mapToObj(_ -> OwnerKey.generate(new SecureRandom(), new Hasher()))
            .toList();

    /** Two replacements in a row. */
    private static final List<List<Bytes>> STEPS =
            List.of(keys(0), keys(0, 1), keys(1, 0), keys(1), keys(1, 2), keys(2, 1), keys(2));

    private static final List<AuthorityPlan> HONEST = IntStream.range(1, STEPS.size())
            .mapToObj(step -> plan(STEPS.get(step - 1), STEPS.get(step)))
            .toList();

    private static List<Bytes> keys(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(each -> KEYS.get(each).publicKey())
                .toList();
    }

    private static AuthorityPlan plan(List<Bytes> before, List<Bytes> after) {
        OwnerKey current = KEYS.stream()
                .filter(key -> key.publicKey().equals(before.getFirst()))
                .findFirst()
                .orElseThrow();
        return AuthorityPlan.signed(current, before, after);
    }

    private static List<Bytes> apply(List<Bytes> keys, List<AuthorityPlan> plans) {
        List<AuthorityPlan> path = AuthorityPlan.path(keys, plans, SIGNATURES);
        return path.isEmpty() ? keys : path.getLast().after();
    }

    @Property(tries = 30)
    void plansInAnyOrderNeverLeadBackAndAllOfThemLeadToTheLastKey(@ForAll long seed) {
        Random random = new Random(seed);
        List<AuthorityPlan> arrived = new ArrayList<>();
        List<Bytes> keys = STEPS.get(random.nextInt(STEPS.size()));
        for (int each = 0; each < 8; each++) {
            arrived.add(HONEST.get(random.nextInt(HONEST.size())));
            List<Bytes> next = apply(keys, arrived);
            assertTrue(STEPS.indexOf(next) >= STEPS.indexOf(keys));
            keys = next;
        }
        assertEquals(keys(2), apply(keys, HONEST));
    }

    @Property(tries = 30)
    void anyPlansLeadToOneResultThatStays(@ForAll long seed) {
        Random random = new Random(seed);
        List<AuthorityPlan> plans = new ArrayList<>();
        for (int each = 0; each < 10; each++) {
            plans.add(plan(STEPS.get(random.nextInt(4)), STEPS.get(random.nextInt(4))));
        }
        List<Bytes> result = apply(keys(0), plans);
        Collections.shuffle(plans, random);
        assertEquals(result, apply(keys(0), plans));
        assertEquals(result, apply(result, plans));
    }

    @Test
    void onlyTheCurrentKeyChangesTheKeys() {
        for (List<Bytes> keys : STEPS) {
            for (OwnerKey signer : KEYS) {
                List<Bytes> after = List.of(KEYS.getLast().publicKey(), keys.getFirst());
                assertEquals(
                        signer.publicKey().equals(keys.getFirst()) ? after : keys,
                        apply(keys, List.of(AuthorityPlan.signed(signer, keys, after))));
            }
        }
    }

    @Test
    void theFormatOfRelease04IsRead() {
        String old = "01".repeat(32);
        String next = "02".repeat(32);
        Bytes written = Bytes.of(HexFormat.of().parseHex("0101" + old + "02" + old + next + "03".repeat(64)));
        AuthorityPlan plan = Objects.requireNonNull(AuthorityPlan.read(written));
        assertEquals(List.of(written.part(2, 32)), plan.before());
        assertEquals(List.of(written.part(35, 32), written.part(67, 32)), plan.after());
        assertEquals(written, plan.encode());
    }

    @Test
    void anOperatorsEditIsLeftAlone() {
        assertEquals(keys(0, 3), apply(keys(0, 3), HONEST));
    }

    @Test
    void aChangedOrTruncatedPlanIsRefused() {
        AuthorityPlan plan = HONEST.get(1);
        assertEquals(plan, AuthorityPlan.read(plan.encode()));
        assertNull(AuthorityPlan.read(plan(keys(0), keys(1)).encode()));
        for (int at = 0; at < plan.encode().length(); at++) {
            byte[] bytes = plan.encode().toArray().clone();
            bytes[at] ^= 1;
            AuthorityPlan changed = AuthorityPlan.read(Bytes.of(bytes));
            assertTrue(changed == null || !changed.isSigned(SIGNATURES));
            assertNull(AuthorityPlan.read(plan.encode().part(0, at)));
        }
    }
}
