package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Stats;
import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.choice.AgentSelector;
import io.murmur.protocol.choice.Criterion;
import io.murmur.protocol.choice.Preference;
import io.murmur.protocol.choice.RankedAgent;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses agents for a task. An agent that {@link AgentSelector} passes over in a part of the swarm is passed over in
 * the whole too, also with zone spreading, so each part needs to send only its own choice.
 *
 * <p>Relative preferences take two gathers: {@link #survey} finds the extremes, and {@link #fittedTo} chooses.
 */
public record BestQuery(MemberFilter filter, SelectionRequest request) implements GatherQuery<BestQuery.Best> {
    /**
     * The choice among some candidates.
     *
     * @param agents best first
     * @param stats the numbers of all candidates, for each preference of the request
     */
    public record Best(List<RankedAgent> agents, int candidates, List<Stats> stats) {
        /** Creates the answer to a request without preferences. */
        public Best(List<RankedAgent> agents, int candidates) {
            this(agents, candidates, List.of());
        }
    }

    private record Candidate(Member member, @Nullable AgentCondition condition, Map<String, Long> numbers) {}

    /** Returns the query that finds the ranges of relative preferences, or null if there are none. */
    public @Nullable BestQuery survey() {
        return request.preferences().stream().anyMatch(Preference::relative)
                ? new BestQuery(filter, new SelectionRequest(1, new TreeMap<>(), false, "", request.preferences()))
                : null;
    }

    /** Returns this query with the ranges that its {@link #survey} found. */
    public BestQuery fittedTo(Best surveyed) {
        List<Preference> fitted = new ArrayList<>();
        for (Preference preference : request.preferences()) {
            Stats stats = surveyed.stats.get(fitted.size());
            fitted.add(preference.fittedTo(stats.min(), stats.max()));
        }
        return new BestQuery(filter, request.with(fitted));
    }

    @Override
    public String kind() {
        return "best";
    }

    @Override
    public Best empty() {
        return new Best(
                List.of(),
                0,
                request.preferences().stream().map(_ -> Stats.NONE).toList());
    }

    @Override
    public Best answer(GroupState group) {
        List<Member> members = filter.select(group);
        LongFunction<Map<String, Long>> numbers = id -> numbers(name -> number(group, id, name));
        List<Stats> stats = request.preferences().stream()
                .map(preference -> members.stream()
                        .map(member -> number(group, member.id(), preference.name()))
                        .filter(Objects::nonNull)
                        .map(Stats::of)
                        .reduce(Stats.NONE, Stats::plus))
                .toList();
        return new Best(
                AgentSelector.of(members, id -> group.facts().get(id).condition(), numbers, request),
                members.size(),
                stats);
    }

    private static @Nullable Long number(GroupState group, long id, String name) {
        Reading reading = group.facts().get(id).readings().get(name);
        return reading == null || reading.text() ? null : reading.value();
    }

    /** Looks up the number for each preference, in their order. */
    private Map<String, Long> numbers(Function<String, @Nullable Long> lookUp) {
        if (request.preferences().isEmpty()) {
            return Collections.emptyMap();
        }
        SortedMap<String, Long> numbers = new TreeMap<>();
        for (Preference preference : request.preferences()) {
            Long number = lookUp.apply(preference.name());
            if (number != null) {
                numbers.put(preference.name(), number);
            }
        }
        return Collections.unmodifiableSortedMap(numbers);
    }

    @Override
    public Best merge(Best one, Best other) {
        List<Candidate> both = Stream.concat(one.agents.stream(), other.agents.stream())
                .map(agent -> new Candidate(agent.member(), agent.condition(), agent.numbers()))
                .toList();
        List<Stats> stats = IntStream.range(0, one.stats.size())
                .mapToObj(i -> one.stats.get(i).plus(other.stats.get(i)))
                .toList();
        return new Best(select(both), Fields.sum(one.candidates, other.candidates), stats);
    }

    private List<RankedAgent> select(List<Candidate> candidates) {
        Map<Long, Candidate> byId = new LinkedHashMap<>();
        candidates.forEach(candidate -> byId.put(candidate.member.id(), candidate));
        return AgentSelector.of(
                byId.values().stream().map(Candidate::member).toList(),
                id -> Objects.requireNonNull(byId.get(id)).condition,
                id -> Objects.requireNonNull(byId.get(id)).numbers,
                request);
    }

    @Override
    public void write(RecordWriter to) {
        filter.write(to.u8(Queries.BEST));
        Fields.list(
                to,
                request.weights().entrySet(),
                (out, weight) -> Fields.constant(out, weight.getKey()).u8(weight.getValue()));
        to.u8(request.count())
                .u8(request.preferences().size() << 1 | (request.apart() ? 1 : 0))
                .text(request.context());
        for (Preference each : request.preferences()) {
            Fields.flag(to.text(each.name()).u8(each.weight()).u64(each.worst()).u64(each.best()), each.relative());
        }
    }

    static BestQuery readQuery(RecordReader from) {
        MemberFilter filter = MemberFilter.read(from);
        Map<Criterion, Integer> weights = new EnumMap<>(Criterion.class);
        Fields.list(from, in -> Map.entry(Fields.constant(in, Criterion.values()), in.u8()))
                .forEach(weight -> weights.put(weight.getKey(), weight.getValue()));
        int count = from.u8();
        int options = from.u8();
        SelectionRequest request = new SelectionRequest(count, weights, (options & 1) == 1, Fields.text(from));
        return new BestQuery(
                filter,
                request.with(from.list(
                        options >> 1,
                        in -> new Preference(Fields.text(in), in.u8(), in.u64(), in.u64(), Fields.flag(in)))));
    }

    @Override
    public void write(RecordWriter to, Best best) {
        Fields.list(to, best.agents, this::writeCandidate);
        to.u32(best.candidates);
        best.stats.forEach(each -> each.write(to));
    }

    private void writeCandidate(RecordWriter to, RankedAgent agent) {
        AgentCondition condition = agent.condition();
        Fields.member(to, agent.member());
        Fields.flag(to, condition != null);
        if (condition != null) {
            to.u8(condition.load()).u8(condition.latency());
        }
        for (Preference preference : request.preferences()) {
            Long number = agent.numbers().get(preference.name());
            Fields.flag(to, number != null);
            if (number != null) {
                to.u64(number);
            }
        }
    }

    @Override
    public Best read(RecordReader from) {
        List<Candidate> candidates = Fields.list(
                from,
                in -> new Candidate(
                        Fields.member(in),
                        Fields.flag(in) ? new AgentCondition(in.u8(), in.u8()) : null,
                        numbers(_ -> Fields.flag(in) ? in.u64() : null)));
        return new Best(
                select(candidates),
                Fields.count(from),
                from.list(request.preferences().size(), Stats::read));
    }
}
