package io.murmur.hierarchical.query.gather.question;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Comparator;
import java.util.List;

/**
 * Lists services in the order of their names. A page's totals count instances.
 *
 * @param after the last name of the previous page; empty for the first page
 * @param agent the agent whose instances count; 0 for all agents
 */
public record ServiceQuery(String after, int limit, long agent) implements PagedQuery<ServiceQuery.Row> {
    public ServiceQuery {
        PagedQuery.requireLimit(limit);
    }

    /** Lists the services of all agents. */
    public ServiceQuery(String after, int limit) {
        this(after, limit, 0);
    }

    /** A service, and the number of its instances at live agents. */
    public record Row(String name, int instances, int healthy) {}

    @Override
    public String kind() {
        return "services";
    }

    @Override
    public Page<Row> answer(GroupState group) {
        List<InstanceRow> all = InstanceRow.select(group, (_, facts) -> agent == 0 || facts.owner() == agent);
        List<Row> rows = all.stream()
                .filter(instance -> instance.name().compareTo(after) > 0)
                .map(instance -> new Row(instance.name(), 1, instance.healthy() ? 1 : 0))
                .toList();
        return page(rows, all.size(), InstanceRow.countHealthy(all));
    }

    @Override
    public Comparator<Row> order() {
        return Comparator.comparing(Row::name);
    }

    @Override
    public Row combine(Row one, Row other) {
        return new Row(one.name, Fields.sum(one.instances, other.instances), Fields.sum(one.healthy, other.healthy));
    }

    @Override
    public void write(RecordWriter to) {
        to.u8(agent == 0 ? Queries.SERVICES : Queries.AGENT_SERVICES)
                .text(after)
                .u16(limit);
        if (agent != 0) {
            to.u64(agent);
        }
    }

    @Override
    public void writeRow(RecordWriter to, Row row) {
        to.text(row.name).u32(row.instances).u32(row.healthy);
    }

    @Override
    public Row readRow(RecordReader from) {
        return new Row(Fields.text(from), Fields.count(from), Fields.count(from));
    }
}
