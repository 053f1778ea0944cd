package io.murmur.program.driver;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.program.Peer;
import io.murmur.program.Scope;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The only implementation of {@link Peer}. */
record KnownPeer(long agent, Address address) implements Peer {
    static KnownPeer of(Peer peer) {
        if (peer instanceof KnownPeer known) {
            return known;
        }
        throw new IllegalArgumentException("a peer must come from the context or a callback, unlike " + peer);
    }

    static @Nullable Peer random(Agent agent, Scope scope, long nowNanos, RandomGenerator random) {
        if (scope == Scope.SWARM
                && agent.extension() instanceof Hierarchy tree
                && tree.tree().top() > 0) {
            Contact drawn = tree.links().randomPeer(nowNanos);
            return drawn == null ? null : new KnownPeer(drawn.id(), drawn.address());
        }
        Roster roster = agent.roster();
        // so many draws find even a single live peer among the dead
        for (long left = roster.live() > 1 ? 32L * roster.slots() : 0; left > 0; left--) {
            Member member = roster.draw(random.nextLong());
            if (member != null && member.id() != agent.id() && member.status().live()) {
                return new KnownPeer(member.id(), member.address());
            }
        }
        return null;
    }

    @Override
    public String id() {
        return HexFormat.of().toHexDigits(agent);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KnownPeer peer && peer.agent == agent;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(agent);
    }

    @Override
    public String toString() {
        return id();
    }
}
