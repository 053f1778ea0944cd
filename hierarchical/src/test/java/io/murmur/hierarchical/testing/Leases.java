package io.murmur.hierarchical.testing;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.ElectionSettings;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The ground truth of which heartbeats reached which members. */
final class Leases {
    private final Map<Beat, Long> expiryNanos = new HashMap<>();
    private final Map<Hearer, Long> grantedNanos = new HashMap<>();
    private final Set<Hearing> hearings = new HashSet<>();

    /** Each leader's current and previous configuration. Leases from the previous one count until they expire. */
    private final Map<Long, Configuration> present = new HashMap<>();

    private final Map<Long, Configuration> previous = new HashMap<>();

    private record Beat(long term, int round) {}

    private record Hearer(long member, long term) {}

    private record Hearing(long member, Beat beat) {}

    /** Records until when a heartbeat lets its leader act, on its own clock. */
    void sent(Node node, ElectionMessage.Heartbeat heartbeat, ElectionSettings settings) {
        if (heartbeat.origin() == node.id) {
            expiryNanos.putIfAbsent(
                    new Beat(heartbeat.term(), heartbeat.round()),
                    node.clockNanos() + settings.actingNanos(heartbeat.leaseNanos()));
        }
    }

    void heard(long member, ElectionMessage.Heartbeat heartbeat) {
        Beat beat = new Beat(heartbeat.term(), heartbeat.round());
        hearings.add(new Hearing(member, beat));
        grantedNanos.merge(
                new Hearer(member, heartbeat.term()), expiryNanos.getOrDefault(beat, Long.MIN_VALUE), Math::max);
    }

    /** Records the configuration from which a leader steps, which it may do in the input that grants its lease. */
    void stepped(Node leader, Configuration before) {
        present.put(leader.id, before);
    }

    boolean hasHeard(long member, long term, int round) {
        return hearings.contains(new Hearing(member, new Beat(term, round)));
    }

    /**
     * Returns whether a quorum of the leader's current or previous configuration received a heartbeat whose lease
     * has not expired.
     */
    boolean cover(Node leader, Configuration configuration) {
        Configuration known = present.put(leader.id, configuration);
        if (known != null && !known.equals(configuration)) {
            previous.put(leader.id, known);
        }
        Configuration before = previous.getOrDefault(leader.id, configuration);
        return covers(leader, configuration) || covers(leader, before);
    }

    private boolean covers(Node leader, Configuration configuration) {
        Ids members = configuration.members();
        int heard = 0;
        for (int i = 0; i < members.size(); i++) {
            Long until =
                    grantedNanos.get(new Hearer(members.at(i), leader.election().term()));
            boolean bound = until != null && leader.clockNanos() < until;
            heard += bound || members.at(i) == leader.id ? 1 : 0;
        }
        return heard >= configuration.quorum();
    }
}
