package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.query.facts.Where;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Comparator;
import java.util.List;

/**
 * Lists the instances of a service, in the order of their agents' ids and then their own.
 *
 * @param where conditions on the tags of an instance, or else of its agent
 * @param afterOwner the agent of the last instance of the previous page; 0 for the first page
 * @param afterId the id of that instance
 */
public record InstanceQuery(
        String service, List<Where> where, boolean healthyOnly, long afterOwner, String afterId, int limit)
        implements PagedQuery<InstanceRow> {
    public InstanceQuery {
        where = List.copyOf(where);
        PagedQuery.requireLimit(limit);
    }

    /** Returns the query for the page that follows an instance. */
    public InstanceQuery after(InstanceRow last) {
        return new InstanceQuery(service, where, healthyOnly, last.owner(), last.id(), limit);
    }

    /** Returns whether an instance follows the cursor. */
    public boolean isAfterCursor(long owner, String id) {
        return owner == afterOwner ? id.compareTo(afterId) > 0 : Long.compareUnsigned(owner, afterOwner) > 0;
    }

    @Override
    public String kind() {
        return "instances";
    }

    @Override
    public Page<InstanceRow> answer(GroupState group) {
        List<InstanceRow> all = InstanceRow.select(
                group,
                (instance, agent) -> instance.name().equals(service)
                        && (instance.healthy() || !healthyOnly)
                        && Where.all(where, instance.tags(), agent.tags()));
        return page(
                all.stream().filter(row -> isAfterCursor(row.owner(), row.id())).toList(),
                all.size(),
                InstanceRow.countHealthy(all));
    }

    @Override
    public Comparator<InstanceRow> order() {
        return InstanceRow.ORDER;
    }

    /** Two groups list an agent that is moving between them. */
    @Override
    public InstanceRow combine(InstanceRow one, InstanceRow other) {
        boolean first =
                one.version() == other.version() ? one.group() <= other.group() : one.version() > other.version();
        return first ? one : other;
    }

    @Override
    public void write(RecordWriter to) {
        Fields.where(to.u8(Queries.INSTANCES).text(service), where);
        Fields.flag(to, healthyOnly);
        to.u64(afterOwner).text(afterId).u16(limit);
    }

    static InstanceQuery readQuery(RecordReader from) {
        return new InstanceQuery(
                Fields.text(from), Fields.where(from), Fields.flag(from), from.u64(), Fields.text(from), from.u16());
    }

    @Override
    public void writeRow(RecordWriter to, InstanceRow row) {
        row.write(to);
    }

    @Override
    public InstanceRow readRow(RecordReader from) {
        return InstanceRow.read(from);
    }
}
