package io.murmur.hierarchical.testing;

import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.wire.ElectionMessage;
import io.murmur.hierarchical.wire.Ids;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The ground truth of which heartbeats reached which members. */
final class Leases {
    private final Map<Beat, Long> sentNanos = new HashMap<>();
    private final Map<Hearer, Long> heardNanos = new HashMap<>();
    private final Set<Hearing> hearings = new HashSet<>();

    /** Each leader's current and previous configuration. Leases from the previous one count until they expire. */
    private final Map<Long, Configuration> present = new HashMap<>();

    private final Map<Long, Configuration> previous = new HashMap<>();

    private record Beat(long term, int round) {}

    private record Hearer(long member, long term) {}

    private record Hearing(long member, Beat beat) {}

    /** Records when a leader first sent a heartbeat, on its own clock. */
    void sent(Node node, ElectionMessage.Heartbeat heartbeat) {
        if (heartbeat.origin() == node.id) {
            sentNanos.putIfAbsent(new Beat(heartbeat.term(), heartbeat.round()), node.clockNanos());
        }
    }

    void heard(long member, ElectionMessage.Heartbeat heartbeat) {
        Beat beat = new Beat(heartbeat.term(), heartbeat.round());
        hearings.add(new Hearing(member, beat));
        heardNanos.merge(new Hearer(member, heartbeat.term()), sentNanos.getOrDefault(beat, Long.MIN_VALUE), Math::max);
    }

    boolean hasHeard(long member, long term, int round) {
        return hearings.contains(new Hearing(member, new Beat(term, round)));
    }

    /**
     * Returns whether a quorum of the leader's current or previous configuration received a heartbeat sent in the last
     * {@code nanos}.
     */
    boolean cover(Node leader, long nanos, Configuration configuration) {
        Configuration known = present.put(leader.id, configuration);
        if (known != null && !known.equals(configuration)) {
            previous.put(leader.id, known);
        }
        Configuration before = previous.getOrDefault(leader.id, configuration);
        return covers(leader, nanos, configuration) || covers(leader, nanos, before);
    }

    private boolean covers(Node leader, long nanos, Configuration configuration) {
        Ids members = configuration.members();
        int heard = 0;
        for (int i = 0; i < members.size(); i++) {
            Long since =
                    heardNanos.get(new Hearer(members.at(i), leader.election().term()));
            boolean bound = since != null && leader.clockNanos() - since < nanos;
            heard += bound || members.at(i) == leader.id ? 1 : 0;
        }
        return heard >= configuration.quorum();
    }
}
