package io.murmur.protocol.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class TrustedRevocationsTest {
    private static final Bytes OLD = Bytes.of(new byte[] {1});
    private static final Bytes NEW = Bytes.of(new byte[] {2});
    private static final Bytes FOREIGN = Bytes.of(new byte[] {3});

    /** A signature is the signer's key. */
    private static TrustedRevocations of(List<Revocation> all, Bytes... authorities) {
        TrustedRevocations table = new TrustedRevocations(
                List.of(authorities), (key, _, signature) -> key.equals(signature), new Hasher(), 8);
        all.forEach(table::add);
        return table;
    }

    @Property(tries = 200)
    void retiringLosesExactlyWhatWasNotCarriedInAnyOrder(@ForAll long seed) {
        Random random = new Random(seed);
        List<Revocation> all = new ArrayList<>();
        for (int each = 0; each < 10; each++) {
            all.add(Revocation.of(random.nextLong(4), random.nextLong(3), random.nextLong(2), 100)
                    .signed(List.of(OLD, NEW, FOREIGN).get(random.nextInt(3))));
        }
        TrustedRevocations table = of(all, NEW, OLD);
        Map<Long, Revocation> before = table.toMap();
        Collections.shuffle(all, random);
        assertEquals(before, of(all, NEW, OLD).toMap());

        Map<Long, Revocation> after = of(all, NEW).toMap();
        before.forEach((id, revocation) -> {
            assertEquals(revocation, table.get(id));
            assertNotEquals(FOREIGN, revocation.signature());
            assertEquals(revocation.equals(after.get(id)), table.isCarried(revocation));
        });
        table.trust(List.of(NEW));
        assertEquals(after, table.toMap());
    }
}
