package io.murmur.sidecar.cli.admin;

import io.murmur.config.Capacity;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admin.CapacityDocuments.AmountDocument;
import io.murmur.sidecar.feature.admin.CapacityDocuments.CapacityDocument;
import io.murmur.sidecar.host.node.MemoryBudget;
import java.util.List;
import java.util.Optional;

/** Describes the swarm's capacity and its use. */
public record CapacityCheck(CapacityDocument capacity) {
    static final String PATH = "/v1/capacity";

    /** Asks an agent. Empty if it does not respond. */
    public static Optional<CapacityCheck> of(Client client) {
        try {
            return Optional.of(new CapacityCheck(client.get(PATH, CapacityDocument.class)));
        } catch (Failure unknown) {
            return Optional.empty();
        }
    }

    String use() {
        AmountDocument limit = capacity.swarm() == null ? capacity.agent() : capacity.swarm();
        AmountDocument used = capacity.used();
        long percent = 100 * used.entryBytes() / limit.entryBytes();
        long ownPercent = (long) (100 * capacity.fill());
        // Under a lowered setting, an agent may hold more than it is sure to.
        boolean holdsMore = capacity.swarm() == null && percent > ownPercent + 1;
        return "capacity: entries take " + Capacity.size(used.entryBytes()) + (holdsMore ? " of at least " : " of ")
                + Capacity.size(limit.entryBytes())
                + " (" + (holdsMore ? ownPercent : percent) + " %"
                + (ownPercent > percent + 1 ? ", and " + ownPercent + " % of this agent's limits" : "")
                + "), large values " + Capacity.size(used.largeValueBytes()) + " of "
                + Capacity.size(limit.largeValueBytes())
                + (capacity.swarm() == null
                        ? ". These are this agent's limits; `murmur capacity SIZE` sets one for all"
                        : "");
    }

    /** Returns a sentence with some keys whose large values the agent lacks, or the empty string. */
    String missingKeys() {
        List<String> keys =
                capacity.missingKeys().stream().map(Encodings::displayText).toList();
        return keys.isEmpty() ? "" : ". Their keys include " + String.join(", ", keys);
    }

    /** Present if the agent is too small for its swarm. */
    public Optional<String> warning() {
        return Optional.ofNullable(capacity.swarm())
                .filter(_ -> capacity.small())
                .map(swarm -> "warning: "
                        + MemoryBudget.warning(
                                swarm.capacity(), capacity.agent().capacity()));
    }
}
