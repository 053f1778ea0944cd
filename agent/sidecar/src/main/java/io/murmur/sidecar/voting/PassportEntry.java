package io.murmur.sidecar.voting;

import io.murmur.hierarchical.voting.chain.Passports;
import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.node.Node;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tells the swarm an agent's passport, as an entry that only this agent can write. */
final class PassportEntry {
    private final Node node;
    private final Hasher hasher = new Hasher();
    private CompletableFuture<?> writing = CompletableFuture.completedFuture(null);

    PassportEntry(Node node) {
        this.node = node;
    }

    /**
     * Writes the entry, unless it says this already. A write that was refused is made at the next call.
     *
     * @param passport null if the agent has none. What the entry says then has ended by itself
     */
    void tell(@Nullable Passport passport) {
        if (passport == null || !writing.isDone()) {
            return;
        }
        byte[] key = Passports.key(passport.key(), hasher);
        byte[] value = passport.encode().toArray();
        Entry told = node.view().find(Scope.SWARM, Scope.SWARM.place(key, hasher));
        if (told == null || !Arrays.equals(told.value(), value)) {
            writing = node.put(key, value, Scope.SWARM);
        }
    }
}
