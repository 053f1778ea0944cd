package io.murmur.hierarchical.tree.top;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TieBreakers;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TopCodec;
import io.murmur.hierarchical.tree.wire.TopMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills the {@link TieBreakers} of one unit that this agent leads. Only an agent that keeps accepting the offer becomes a
 * voter, because a dead one would raise the quorum without ever being part of it.
 */
final class SeatOffers {
    private final AgentContext local;
    private final LocalGroups groups;
    private final long unit;
    private Map<Long, Offer> offers = Collections.emptyMap();

    private static final class Offer {
        final Backoff backoff = new Backoff();
        boolean accepted;
        /** Whether the last response was a refusal. The agent is asked again, but its seat is offered to another. */
        boolean declined;
    }

    SeatOffers(AgentContext local, LocalGroups groups, long unit) {
        this.local = local;
        this.groups = groups;
        this.unit = unit;
    }

    long unit() {
        return unit;
    }

    /** Renews the offers to the holders, and offers each vacant seat to the next candidate. */
    void tick(LocalGroup membership) {
        assert membership.leads() && membership.level() > 0 : "offers seats without leading a unit";
        int vacant = TieBreakers.VOTERS_MIN - groups.votingGroups(membership.level());
        Map<Long, Offer> next = new LinkedHashMap<>();
        for (Contact candidate : vacant > 0 ? candidates(membership.level()) : List.<Contact>of()) {
            Offer offer = offers.getOrDefault(candidate.id(), new Offer());
            if (offer.backoff.attempt()) {
                local.sendUrgent(
                        candidate.address(), TopCodec.wrap(new TopMessage.SeatOffer(membership.level(), unit)));
            }
            offer.accepted &= !offer.backoff.isSilent();
            next.put(candidate.id(), offer);
            if (!offer.declined && !offer.backoff.isSilent() && --vacant == 0) {
                break;
            }
        }
        offers = next;
        publish(membership);
    }

    /**
     * Returns the holders, then the nodes of this agent's own groups from the highest, then those of the others. With
     * the seat in the leader's own group, a unit of two survives the loss of the whole other group.
     */
    private List<Contact> candidates(int level) {
        KnownTree tree = groups.tree();
        Directory directory = tree.directory(level);
        if (directory == null) {
            return List.of();
        }
        Stream<Descriptor> others = IntStream.range(0, directory.size()).mapToObj(directory::at);
        return Stream.concat(tree.chain().subList(0, level).reversed().stream(), others)
                .filter(group -> !group.isEphemeral() || local.isEphemeral())
                .flatMap(group -> group.nodes().stream())
                .filter(node -> node.id() != local.id() && !directory.isLedBy(node.id()) && !isDown(node.id()))
                .distinct()
                .sorted(Comparator.comparing(node -> !holds(node.id())))
                .toList();
    }

    private boolean isDown(long agent) {
        Member peer = local.roster().find(agent);
        return peer != null && peer.status() == Status.DEAD;
    }

    private boolean holds(long agent) {
        Offer offer = offers.get(agent);
        return offer != null && offer.accepted;
    }

    /** Returns false if the sender was not offered a seat. */
    boolean receive(TopMessage.SeatResponse response, long from, LocalGroup membership) {
        Offer offer = offers.get(from);
        if (offer != null) {
            offer.backoff.reset();
            offer.accepted = response.accepted();
            offer.declined = !response.accepted();
            publish(membership);
        }
        return offer != null;
    }

    private void publish(LocalGroup membership) {
        assert membership.group() == unit : "fills the seats of another unit";
        assert !offers.containsKey(local.id()) : "offered itself a seat";
        assert offers.values().stream()
                        .noneMatch(offer -> offer.accepted && (offer.declined || offer.backoff.isSilent()))
                : "a silent or unwilling agent holds a seat";
        long[] holders = offers.keySet().stream()
                .mapToLong(Long::longValue)
                .filter(this::holds)
                .limit(Math.max(0, TieBreakers.VOTERS_MIN - groups.votingGroups(membership.level())))
                .toArray();
        groups.seats().fill(unit, Ids.of(holders));
    }
}
