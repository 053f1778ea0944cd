package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.hierarchical.query.facts.ServiceFact;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * An instance of a service, with what other groups need to know of its agent.
 *
 * @param owner its agent's id
 * @param group its agent's group
 * @param value as {@link ServiceFact#value}
 */
public record InstanceRow(
        long owner,
        long group,
        Zone zone,
        String name,
        String id,
        long version,
        boolean healthy,
        Bytes value,
        Map<String, String> agentTags) {
    /** The longest name or id, which are DNS labels. */
    public static final int LABEL_BYTES_MAX = 63;

    /** The order of the instances of one service. */
    public static final Comparator<InstanceRow> ORDER =
            Comparator.comparing(InstanceRow::owner, Long::compareUnsigned).thenComparing(InstanceRow::id);

    private static final int VALUE_BYTES_MAX = 0xFFFF;

    /** Returns the instances at the live members of a group that pass a test. */
    public static List<InstanceRow> select(GroupState group, BiPredicate<ServiceFact, MemberFacts> test) {
        List<InstanceRow> rows = new ArrayList<>();
        for (MemberFacts facts : group.facts().members()) {
            for (ServiceFact service : facts.services()) {
                Member member = test.test(service, facts) ? group.roster().find(facts.owner()) : null;
                if (member != null && member.status().live()) {
                    rows.add(new InstanceRow(
                            member.id(),
                            group.group(),
                            member.zone(),
                            service.name(),
                            service.id(),
                            service.version(),
                            service.healthy(),
                            service.value(),
                            facts.tags()));
                }
            }
        }
        return rows;
    }

    public static int countHealthy(List<InstanceRow> rows) {
        return (int) rows.stream().filter(InstanceRow::healthy).count();
    }

    public void write(RecordWriter to) {
        Fields.flag(
                to.u64(owner).u64(group).text(zone.label()).text(name).text(id).u64(version), healthy);
        Fields.tags(to.sized(value), agentTags);
    }

    public static InstanceRow read(RecordReader from) {
        return new InstanceRow(
                from.u64(),
                from.u64(),
                new Zone(Fields.text(from)),
                Fields.text(from),
                Fields.text(from),
                from.u64(),
                Fields.flag(from),
                from.sized(VALUE_BYTES_MAX),
                Fields.tags(from));
    }
}
