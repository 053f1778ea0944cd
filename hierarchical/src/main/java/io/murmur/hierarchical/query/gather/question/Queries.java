package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.protocol.wire.RecordReader;

/** The codes and decoding of all queries. */
public final class Queries {
    static final int MEMBERS = 1;
    static final int BEST = 2;
    static final int TALLY = 3;
    static final int HOLDERS = 4;
    static final int FORGET = 5;
    static final int INSTANCES = 6;
    static final int SERVICES = 7;
    static final int AGGREGATE = 8;
    static final int UNIT = 9;
    static final int AGENT_SERVICES = 10;
    static final int TRACE = 11;
    static final int SOURCE = 12;

    private Queries() {}

    /**
     * Reads a query.
     *
     * @throws IllegalArgumentException if its kind is unknown or a field is out of range
     */
    public static GatherQuery<?> read(RecordReader from) {
        int code = from.u8();
        return switch (code) {
            case MEMBERS -> MemberQuery.readQuery(from);
            case BEST -> BestQuery.readQuery(from);
            case TALLY -> TallyQuery.readQuery(from);
            case HOLDERS -> new HolderQuery(from.hash(), from.u64());
            case FORGET -> new ForgetQuery(from.u64());
            case INSTANCES -> InstanceQuery.readQuery(from);
            case SERVICES -> new ServiceQuery(Fields.text(from), from.u16());
            case AGGREGATE -> new AggregateQuery(Definition.read(from), from.u64());
            case UNIT -> new UnitQuery(from.u64());
            case AGENT_SERVICES -> new ServiceQuery(Fields.text(from), from.u16(), from.u64());
            case TRACE -> new TraceQuery(from.u64(), from.u64(), from.u16());
            case SOURCE -> new SourceQuery(from.hash());
            default -> throw new IllegalArgumentException("unknown kind of query: " + code);
        };
    }
}
