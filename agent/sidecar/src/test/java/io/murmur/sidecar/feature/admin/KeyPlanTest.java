package io.murmur.sidecar.feature.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.keys.KeyPlan;
import io.murmur.hierarchical.keys.KeyPlanner;
import io.murmur.hierarchical.keys.KeyStep;
import io.murmur.hierarchical.keys.KeyTally;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.PlannedKeys;
import io.murmur.sidecar.trust.security.WrappedKey;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KeyPlanTest {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String OLD = Keyring.generate(RANDOM);
    private static final String NEW = Keyring.generate(RANDOM);

    private final Keyring old = ring(OLD);
    private final KeyPlan added = after(null, old, KeyStep.Kind.ADD, NEW);

    private static KeyPlan after(@Nullable KeyPlan before, Keyring ring, KeyStep.Kind kind, String key) {
        return new KeyPlanner(ring.keyIds(), before, new KeyTally(List.of(), KeyTally.Extent.WHOLE))
                .plan(new KeyStep(kind, Keyring.keyId(key)), PlannedKeys.wrapper(ring(OLD, NEW), RANDOM));
    }

    private static Keyring ring(String... keys) {
        return Keyring.of("plan", List.of(keys));
    }

    private static KeyPlan sent(KeyPlan plan) {
        KeyPlan read = KeyPlan.read(plan.encode().toArray());
        assertNotNull(read);
        assertEquals(plan, read);
        return read;
    }

    @Test
    void anAgentDecryptsANewKeyWithAnOldOne() {
        assertEquals(ring(OLD, NEW), PlannedKeys.apply(sent(added), old));
    }

    @Test
    void anAgentWithOnlyTheOldKeyCatchesUpUntilThatKeyIsRemoved() {
        KeyPlan used = after(added, ring(OLD, NEW), KeyStep.Kind.USE, NEW);
        assertEquals(ring(NEW, OLD), PlannedKeys.apply(sent(used), old));
        KeyPlan removed = after(used, ring(NEW, OLD), KeyStep.Kind.REMOVE, OLD);
        assertEquals(ring(NEW), PlannedKeys.apply(sent(removed), ring(NEW, OLD)));
        assertEquals(
                old,
                PlannedKeys.apply(sent(removed), old),
                "it cannot open the new one any more, and keeps what it has");
    }

    @Test
    void aPermittedPlanHasItsPermitFirstAndAnotherStaysInTheReleasedFormat() {
        String plan = "01" + "01" + "1a2b00" + "00";
        String permit = "01" + "000000000000000a" + "0000000000000001" + "0000000000000002" + "07".repeat(64);
        byte[] bytes = HexFormat.of().parseHex("02" + permit + plan);
        IssuedPlan read = Objects.requireNonNull(IssuedPlan.read(bytes));
        assertEquals(List.of(0x1a2b), read.plan().numbers());
        assertTrue(Objects.requireNonNull(read.permit()).covers(10, 1));
        assertEquals(Bytes.of(bytes), read.encode());
        assertEquals(Bytes.of(HexFormat.of().parseHex(plan)), new IssuedPlan(read.plan(), null).encode());
    }

    @Test
    void aKeyringEditedByHandOverridesThePlan() {
        Keyring byHand = ring(OLD, Keyring.generate(RANDOM));
        assertEquals(byHand, PlannedKeys.apply(added, byHand));
    }

    @Test
    void nonMembersCannotDecryptTheNewKey() {
        Keyring nonMember = Keyring.of("plan", List.of(Keyring.generate(RANDOM)));
        byte[] wrapped = added.items().getLast().wrapped().toArray();
        assertNull(WrappedKey.unwrap(nonMember, wrapped));
        assertNull(WrappedKey.unwrap(Keyring.of("other swarm", List.of(OLD)), wrapped));
    }

    /**
     * The fixture was produced by an independent program from the protocol description; its keys are the bytes 0 to 31
     * and 32 to 63.
     */
    @Test
    void readsAPlanInFormatOne() {
        String plan = "0102416b4214c16465666768696a6b6c6d6e6f70717273f225a35e80fa228d87e6"
                + "4dea5ececeefaa0d91fb2543ffbe6ae42a896df44b305551f713f598186ff64145"
                + "e15c73bf7a14c100011234";
        KeyPlan read = KeyPlan.read(HexFormat.of().parseHex(plan));
        assertNotNull(read);
        byte[] bytes = new byte[64];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) i;
        }
        String first = Base64.getEncoder().encodeToString(Arrays.copyOf(bytes, 32));
        String second = Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, 32, 64));
        assertEquals(
                Keyring.of("fixture", List.of(second, first)),
                PlannedKeys.apply(read, Keyring.of("fixture", List.of(first))));
        assertEquals(List.of(0x1234), read.retired());
    }

    @Test
    void rejectsMalformedPlans() {
        assertNull(KeyPlan.read(new byte[0]));
        assertNull(KeyPlan.read(new byte[] {1, 9, 0}));
        assertNull(KeyPlan.read(new byte[] {2, 0, 0}));
    }
}
