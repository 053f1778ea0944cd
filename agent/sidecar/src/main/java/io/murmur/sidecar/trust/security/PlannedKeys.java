package io.murmur.sidecar.trust.security;

import io.murmur.hierarchical.keys.KeyPlan;
import io.murmur.hierarchical.keys.KeyPlanner;
import io.murmur.protocol.wire.Bytes;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds the secrets to the kernel's plans, which know only key numbers. */
public final class PlannedKeys {
    private PlannedKeys() {}

    /** Returns the keyring that an agent must change to. */
    public static Keyring apply(KeyPlan plan, Keyring ring) {
        Keyring all = ring;
        for (KeyPlan.Item item : plan.items()) {
            String key = all.keyIds().contains(item.number()) ? null : open(item, ring);
            all = key == null ? all : all.plus(key);
        }
        List<Integer> obtained = all.keyIds();
        return all.only(plan.applyTo(ring.keyIds(), item -> obtained.contains(item.number())));
    }

    private static @Nullable String open(KeyPlan.Item item, Keyring ring) {
        String key = WrappedKey.unwrap(ring, item.wrapped().toArray());
        return key == null || Keyring.keyId(key) != item.number() ? null : key;
    }

    /** Returns a keyring with a new key appended, whose number neither the keyring nor the plan knows. */
    public static Keyring plusNew(Keyring ring, @Nullable KeyPlan newest, SecureRandom random) {
        while (true) {
            String key = Keyring.generate(random);
            int number = Keyring.keyId(key);
            if (!ring.keyIds().contains(number)
                    && (newest == null || !newest.known().contains(number))) {
                return ring.plus(key);
            }
        }
    }

    /** Returns what wraps one key of a keyring under another. */
    public static KeyPlanner.Wrapper wrapper(Keyring ring, SecureRandom random) {
        return (key, under) -> Bytes.of(WrappedKey.wrap(
                ring.only(List.of(under)), ring.only(List.of(key)).encoded().getFirst(), random));
    }
}
