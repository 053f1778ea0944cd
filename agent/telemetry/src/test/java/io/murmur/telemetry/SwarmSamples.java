package io.murmur.telemetry;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.facts.FactEvent;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.hierarchical.query.gather.question.BestQuery;
import io.murmur.hierarchical.query.gather.question.ForgetQuery;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.HolderQuery;
import io.murmur.hierarchical.query.gather.question.InstanceQuery;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.ServiceQuery;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.query.index.Lookup;
import io.murmur.hierarchical.query.index.LookupStatus;
import io.murmur.hierarchical.query.index.LookupStatus.Freshness;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.hierarchical.query.values.OwnersGone;
import io.murmur.hierarchical.tree.bridge.FlatAgentsEvent;
import io.murmur.hierarchical.tree.group.RequestServed;
import io.murmur.hierarchical.tree.group.TopEvent;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.protocol.handover.HandedOver;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.host.WorkSpan;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.telemetry.metric.SwarmGauges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Sample events of gathers, lookups, the top, facts and legacy agents, of every type and outcome. */
final class SwarmSamples {
    static final Coverage WHOLE = new Coverage(1_200, 9, 0, 0, false);
    static final Coverage PARTIAL = new Coverage(1_000, 8, 1, 3, false);
    static final long NANOS = 40_000_000;

    private SwarmSamples() {}

    static List<GatherQuery<?>> queries() {
        return List.of(
                new MemberQuery(MemberFilter.ALL, 0, 10),
                new BestQuery(MemberFilter.ALL, new SelectionRequest(5, Map.of(), false, "task")),
                new TallyQuery(MemberFilter.ALL, TallyQuery.By.STATUS),
                new HolderQuery(EventSamples.CONTENT, 7),
                new AggregateQuery(new Definition("disk", Shape.PLAIN, false), 0),
                new ForgetQuery(EventSamples.PEER),
                new ServiceQuery("", 10),
                new InstanceQuery("web", List.of(), true, 0, "", 10),
                new UnlistedQuery());
    }

    /** A kind of query that the registry does not list. */
    private record UnlistedQuery() implements GatherQuery<Integer> {
        @Override
        public String kind() {
            return "groups";
        }

        @Override
        public Integer empty() {
            return 0;
        }

        @Override
        public Integer answer(GroupState group) {
            return 1;
        }

        @Override
        public Integer merge(Integer one, Integer other) {
            return one + other;
        }

        @Override
        public void write(RecordWriter to) {}

        @Override
        public void write(RecordWriter to, Integer answer) {
            to.u8(answer);
        }

        @Override
        public Integer read(RecordReader from) {
            return from.u8();
        }
    }

    static <A> Event gather(GatherQuery<A> query, Gathered.Outcome outcome) {
        Coverage coverage = outcome == Gathered.Outcome.WHOLE ? WHOLE : PARTIAL;
        return new GatherEvent.Completed<>(7, query, new Gathered<>(query.empty(), coverage, outcome, NANOS), null);
    }

    static Event answer(boolean first, Coverage coverage, Freshness freshness) {
        Lookup lookup = new Lookup(List.of(), new LookupStatus(40, 38, true, coverage, freshness, 0));
        return new IndexEvent.Answered("web", lookup, first, first ? NANOS : 0, null);
    }

    static List<Event> changes() {
        return List.of(
                new TopEvent.GroupLost(new MissingGroup(TreeSamples.GROUP, 1)),
                new TopEvent.GroupResolved(TreeSamples.GROUP, false),
                new TopEvent.GroupResolved(TreeSamples.BEFORE, true),
                new TopEvent.GenerationBegan(1, new SwarmTerm(TreeSamples.GROUP, 2 * SwarmTerm.GENERATION + 5)),
                new TopEvent.LevelDropped(1, TreeSamples.GROUP),
                new FlatAgentsEvent(true),
                new FlatAgentsEvent(false),
                new FactEvent.Dropped(3),
                new FactEvent.Rewritten(2),
                new OwnersGone(TreeSamples.GROUP, 4),
                new HandedOver(
                        List.of(Entry.tombstone(new Origin(1, 1, Scope.SWARM), new byte[] {1}, new Hasher())),
                        HandedOver.Obstacle.FULL),
                new Refused(EventSamples.PEER, Refusal.IMPERSONATION),
                new Refused(Refused.UNKNOWN, Refusal.RATE),
                answer(false, WHOLE, Freshness.CURRENT),
                new IndexEvent.Expired("db", false),
                new IndexEvent.Expired("cache", true),
                new IndexEvent.Refused(EventSamples.PEER));
    }

    static List<Event> all() {
        List<Event> events = new ArrayList<>(changes());
        queries().forEach(query -> events.add(gather(query, Gathered.Outcome.WHOLE)));
        Stream.of(Gathered.Outcome.values())
                .forEach(end -> events.add(gather(queries().getFirst(), end)));
        Stream.of(Freshness.values()).forEach(freshness -> events.add(answer(true, WHOLE, freshness)));
        events.add(answer(true, PARTIAL, Freshness.CURRENT));
        return events;
    }

    /** Returns the events that only traced work has. They are in no counter. */
    static List<Event> traced() {
        WorkSpan span = WorkSpan.under(new CreationContext(1, 2, 3, CreationContext.SAMPLED, 1), 7, 0)
                .end(NANOS);
        List<Event> events = new ArrayList<>(List.of(
                new GatherEvent.Called(1, TreeSamples.GROUP, 11, EventSamples.PEER, false, span),
                new RequestServed(RequestServed.Kind.COUNT, EventSamples.PEER, span),
                new RequestServed(RequestServed.Kind.LOOKUP, EventSamples.PEER, span)));
        queries()
                .forEach(query ->
                        events.add(new GatherEvent.Served(query, EventSamples.PEER, TreeSamples.GROUP, WHOLE, span)));
        return events;
    }

    static SwarmGauges.Reading reading() {
        return new SwarmGauges.Reading(2, true);
    }
}
