package io.murmur.hierarchical.gather.query;

import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.choice.AgentSelector;
import io.murmur.protocol.choice.Criterion;
import io.murmur.protocol.choice.RankedAgent;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses agents for a task. An agent that {@link AgentSelector} passes over in a part of the swarm is passed over in
 * the whole too, also with zone spreading, so each part needs to send only its own choice.
 */
public record BestQuery(MemberFilter filter, SelectionRequest request) implements GatherQuery<BestQuery.Best> {
    /**
     * The choice among some candidates.
     *
     * @param agents best first
     */
    public record Best(List<RankedAgent> agents, int candidates) {}

    private record Candidate(Member member, @Nullable AgentCondition condition) {}

    @Override
    public String kind() {
        return "best";
    }

    @Override
    public Best empty() {
        return new Best(List.of(), 0);
    }

    @Override
    public Best answer(GroupState group) {
        List<Member> members = filter.select(group);
        return new Best(AgentSelector.of(members, id -> group.facts().get(id).condition(), request), members.size());
    }

    @Override
    public Best merge(Best one, Best other) {
        List<Candidate> both = Stream.concat(one.agents.stream(), other.agents.stream())
                .map(agent -> new Candidate(agent.member(), agent.condition()))
                .toList();
        return new Best(select(both), Fields.sum(one.candidates, other.candidates));
    }

    private List<RankedAgent> select(List<Candidate> candidates) {
        Map<Long, Candidate> byId = new LinkedHashMap<>();
        candidates.forEach(candidate -> byId.put(candidate.member.id(), candidate));
        return AgentSelector.of(
                byId.values().stream().map(Candidate::member).toList(),
                id -> Objects.requireNonNull(byId.get(id)).condition,
                request);
    }

    @Override
    public void write(RecordWriter to) {
        filter.write(to.u8(Queries.BEST));
        Fields.list(
                to,
                request.weights().entrySet(),
                (out, weight) -> Fields.constant(out, weight.getKey()).u8(weight.getValue()));
        Fields.flag(to.u8(request.count()), request.apart());
        to.text(request.context());
    }

    static BestQuery readQuery(RecordReader from) {
        MemberFilter filter = MemberFilter.read(from);
        Map<Criterion, Integer> weights = new EnumMap<>(Criterion.class);
        Fields.list(from, in -> Map.entry(Fields.constant(in, Criterion.values()), in.u8()))
                .forEach(weight -> weights.put(weight.getKey(), weight.getValue()));
        return new BestQuery(filter, new SelectionRequest(from.u8(), weights, Fields.flag(from), Fields.text(from)));
    }

    @Override
    public void write(RecordWriter to, Best best) {
        Fields.list(to, best.agents, BestQuery::writeCandidate);
        to.u32(best.candidates);
    }

    private static void writeCandidate(RecordWriter to, RankedAgent agent) {
        AgentCondition condition = agent.condition();
        Fields.member(to, agent.member());
        Fields.flag(to, condition != null);
        if (condition != null) {
            to.u8(condition.load()).u8(condition.latency());
        }
    }

    @Override
    public Best read(RecordReader from) {
        List<Candidate> candidates = Fields.list(
                from,
                in -> new Candidate(Fields.member(in), Fields.flag(in) ? new AgentCondition(in.u8(), in.u8()) : null));
        return new Best(select(candidates), Fields.count(from));
    }
}
