package io.murmur.sidecar.service;

import io.murmur.config.Tags;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.node.Leadership;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.View;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * In a tree an agent sees only members of its own group die. So the leader of each group tells the others which of its members are
 * dead that have told services. What such a member told before counts no more, and it tells it again if it was only cut off. Without such a leader,
 * {@link HeartbeatDetector} finds the dead later.
 */
final class DeadMemberReports {
    /** The most dead members of a group that are told. */
    private static final int MAX = 500;

    private final Node node;
    private final Catalogue catalogue;
    private final OwnEntries entries;
    private final HeartbeatDetector signs = new HeartbeatDetector();

    DeadMemberReports(Node node, Catalogue catalogue, OwnEntries entries) {
        this.node = node;
        this.catalogue = catalogue;
        this.entries = entries;
    }

    /** Reads which members are told to be dead. */
    static Set<Long> read(Facts facts) {
        return facts.values().keySet().stream()
                .filter(id -> id.matches("[0-9a-f]{16}"))
                .limit(MAX)
                .map(HexFormat::fromHexDigitsToLong)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Tells what has changed. */
    void look() {
        long self = node.self().id();
        Map<Long, Long> owners = catalogue.owners();
        catalogue.silence(signs.look(owners));
        if (catalogue.isAbsent(self, owners.getOrDefault(self, Long.MAX_VALUE))) {
            entries.renew();
        } else if (signs.isDue(self)) {
            entries.renewOneService();
        }
        View view = node.view();
        Leadership leadership = view.leadership();
        boolean leads = leadership != null && leadership.acts(node.nowNanos());
        Map.Entry<Long, Set<Long>> said = catalogue.absentBy(self);
        if (!leads && said == null) {
            return;
        }
        Set<Long> absent = new TreeSet<>();
        owners.forEach((owner, version) -> {
            Member member = view.roster().find(owner);
            boolean dead = member != null && member.status() == Status.DEAD;
            boolean lives = member != null && member.status().live();
            boolean told = said != null && said.getValue().contains(owner) && version < said.getKey();
            if ((dead && leads) || (told && !lives)) {
                absent.add(owner);
            }
        });
        tell(absent);
    }

    private void tell(Set<Long> absent) {
        Map<String, String> values = new TreeMap<>();
        absent.stream().limit(MAX).forEach(id -> values.put(HexFormat.of().toHexDigits(id), "dead"));
        var _ = entries.say(Catalogue.ABSENT, values.isEmpty() ? null : new Facts(values, Tags.NONE).encode());
    }
}
