package io.murmur.protocol.path;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Draws the addresses of agents that need no relay themselves, and so can be witnesses and relays. */
final class DirectAgents {
    private static final int LEARNED_MAX = 16;
    private static final int DRAWS_MAX = 8;

    private final AgentContext local;
    /** From responses, the latest last. An agent needs them before it joins, and in a group of relayed members. */
    private final List<Address> learned = new ArrayList<>(0);

    private SeedList seeds = SeedList.of(List.of());
    private List<Subnet> subnets = List.of();

    DirectAgents(AgentContext local) {
        this.local = local;
    }

    void seeds(SeedList list) {
        seeds = list;
    }

    void subnets(List<Subnet> list) {
        subnets = List.copyOf(list);
    }

    /** A subnet counts as at least a /24 or /64, because clouds and VPNs give an interface a single address. */
    boolean areNeighbours(Address one, Address other) {
        return one.isNear(other) || subnets.stream().anyMatch(each -> each.contains(one) && each.contains(other));
    }

    void learn(Address address) {
        learned.remove(address);
        learned.add(address);
        if (learned.size() > LEARNED_MAX) {
            learned.removeFirst();
        }
    }

    /** Returns a configured seed, or null. */
    @Nullable
    Address seed() {
        return any(seeds.configured().stream()
                .filter(seed -> !seed.equals(local.self().address()))
                .toList());
    }

    /** Returns whether the operator has placed the swarm outside an address's subnet. */
    boolean areSeedsFarFrom(Address address) {
        return !seeds.configured().isEmpty()
                && seeds.configured().stream().noneMatch(seed -> areNeighbours(seed, address));
    }

    /**
     * Returns a live member or the relay of one, if possible, or null if no agent is known.
     *
     * @param widely whether those have been silent. Only then are seeds drawn, which the whole swarm shares
     */
    @Nullable
    Address draw(boolean widely, Predicate<Address> excluded) {
        for (int i = 0; i < DRAWS_MAX; i++) {
            Address drawn = switch (local.random().nextInt(widely ? 5 : i < DRAWS_MAX / 2 ? 1 : 2)) {
                case 0 -> local.peers() > 0 ? addressOf(local.randomPeer()) : any(learned);
                case 1 -> any(learned);
                case 2 -> seed();
                case 3 -> any(seeds.remembered());
                default ->
                    addressOf(local.roster()
                            .at(local.random().nextInt(local.roster().slots())));
            };
            if (drawn != null && !drawn.relay().equals(local.self().address()) && !excluded.test(drawn.relay())) {
                return drawn.relay();
            }
        }
        return null;
    }

    private static @Nullable Address addressOf(@Nullable Member member) {
        return member == null ? null : member.address();
    }

    private @Nullable Address any(List<Address> addresses) {
        return addresses.isEmpty() ? null : addresses.get(local.random().nextInt(addresses.size()));
    }
}
