package io.murmur.hierarchical.query.values;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.protocol.expiry.OwnerLiveness;
import io.murmur.protocol.expiry.Presence;
import io.murmur.protocol.host.AgentContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Declares owners of expiring keys gone. The nodes of each group and unit check one step of every {@link Presence} that
 * leads through it: the top that it lists the unit named next, that unit that it lists the group, and the group that
 * the owner is a live member. An owner that fails a check may only have moved, so it is probed first.
 */
final class OwnerMonitor {
    /** The number of unanswered probes, one per step, after which an owner is gone. */
    private static final int PROBES = 4;
    /** Each node waits this many steps longer than the one before, so that usually only the leader writes. */
    private static final int STEPS_PER_RANK = 12;

    private static final int SAMPLE_MAX = 4;
    private static final int INQUIRIES_MAX = 32;

    private final AgentContext local;
    private final LocalGroups groups;
    private final OwnerLiveness owners;
    /** By the id of the agent, group or unit that is not listed. */
    private final Map<Long, Inquiry> inquiries = new LinkedHashMap<>();

    /** The probing of some of the owners that name one agent, group or unit. */
    private static final class Inquiry {
        final long number;
        final List<Presence> silent;
        /** The number of probes sent to each. Negative while a node before this one has its turn. */
        int probes;

        boolean answered;

        Inquiry(long number, List<Presence> sample, int rank) {
            this.number = number;
            this.silent = sample;
            this.probes = -rank * STEPS_PER_RANK;
        }
    }

    /** The owners whose presence names something that is not listed, and this agent's rank among those who check. */
    private record Unlisted(List<Presence> owners, int rank) {}

    OwnerMonitor(AgentContext local, LocalGroups groups, OwnerLiveness owners) {
        this.local = local;
        this.groups = groups;
        this.owners = owners;
    }

    /** Starts an inquiry for everything that is not listed, and ends those that have become needless. */
    void tick() {
        Map<Long, Unlisted> unlisted = unlisted();
        inquiries.keySet().retainAll(unlisted.keySet());
        unlisted.forEach((id, found) -> {
            if (inquiries.size() < INQUIRIES_MAX && !inquiries.containsKey(id)) {
                inquiries.put(id, new Inquiry(local.nonce(), sample(found.owners), found.rank));
            }
        });
    }

    private List<Presence> sample(List<Presence> all) {
        List<Presence> sample = new ArrayList<>();
        while (sample.size() < SAMPLE_MAX && !all.isEmpty()) {
            sample.add(all.remove(local.random().nextInt(all.size())));
        }
        return sample;
    }

    private Map<Long, Unlisted> unlisted() {
        Map<Long, Unlisted> unlisted = new LinkedHashMap<>();
        List<Presence> presences = null;
        for (int level = 0; level <= groups.highest(); level++) {
            int rank = rank(level);
            if (rank < 0) {
                continue;
            }
            presences = presences == null ? owners.presences() : presences;
            for (Presence presence : presences) {
                long id = unlisted(presence, level);
                if (id != 0) {
                    unlisted.computeIfAbsent(id, _ -> new Unlisted(new ArrayList<>(), rank))
                            .owners
                            .add(presence);
                }
            }
        }
        return unlisted;
    }

    /** Returns this agent's position among the nodes at a level, or -1. Without a leader, it may be in a minority. */
    private int rank(int level) {
        LocalGroup membership = groups.at(level);
        Descriptor unit = groups.tree().unit(level);
        return membership == null || unit == null || unit.group() != membership.group() || !membership.isLed()
                ? -1
                : unit.numberOf(local.id());
    }

    /** Returns the id in a presence that this agent's group or unit at a level should list but does not, or 0. */
    private long unlisted(Presence presence, int level) {
        List<Long> ancestry = presence.ancestry();
        Descriptor unit = groups.tree().unit(level);
        boolean named = unit != null && level < ancestry.size() && ancestry.get(level) == unit.group();
        if (!named && level < groups.tree().top()) {
            return 0;
        }
        if (level == 0) {
            return local.roster().isLive(presence.owner()) ? 0 : named ? presence.owner() : ancestry.getFirst();
        }
        long child = ancestry.get(Math.min(level, ancestry.size()) - 1);
        Directory directory = groups.tree().directory(level);
        return directory == null || directory.find(child) != null ? 0 : child;
    }

    /** Returns whether {@link #step} must be called. */
    boolean isInquiring() {
        return !inquiries.isEmpty();
    }

    /** Sends the next probes, and concludes the inquiries that have sent them all. */
    void step() {
        List<Long> ended = new ArrayList<>();
        inquiries.forEach((id, inquiry) -> {
            if (inquiry.probes == PROBES || inquiry.silent.isEmpty()) {
                ended.add(id);
            } else if (inquiry.probes < 0 || probe(inquiry)) {
                inquiry.probes++;
            }
        });
        Map<Long, Unlisted> unlisted = ended.isEmpty() ? Collections.emptyMap() : unlisted();
        for (long id : ended) {
            Inquiry inquiry = inquiries.remove(id);
            Unlisted still = unlisted.get(id);
            if (inquiry != null && still != null) {
                conclude(id, inquiry, still.owners);
            }
        }
    }

    private boolean probe(Inquiry inquiry) {
        return inquiry.silent.stream()
                .allMatch(target -> local.send(target.address(), new ValueMessage.Probe(inquiry.number).wrap()));
    }

    /** One notice covers a group or unit if no probed owner responded, and none has named it in another place. */
    private void conclude(long id, Inquiry inquiry, List<Presence> unlisted) {
        // A notice for the whole group would also hide the keys of owners that have only moved, until they refute it.
        boolean all = !inquiry.answered
                && unlisted.size() > SAMPLE_MAX
                && unlisted.containsAll(inquiry.silent)
                && owners.presences().stream().filter(each -> each.names(id)).count() == unlisted.size();
        if (all) {
            declareGone(id, unlisted.size());
        } else {
            inquiry.silent.stream().filter(unlisted::contains).forEach(each -> declareGone(each.owner(), 1));
        }
    }

    private void declareGone(long id, int count) {
        owners.declareGone(id);
        local.observe(new OwnersGone(id, count));
    }

    void onAck(long number, long owner) {
        for (Inquiry inquiry : inquiries.values()) {
            inquiry.answered |=
                    inquiry.number == number && inquiry.silent.removeIf(presence -> presence.owner() == owner);
        }
    }
}
