package io.murmur.sim.operation;

import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.facts.Where;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.hierarchical.query.gather.question.BestQuery;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.HolderQuery;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.choice.AgentSelector;
import io.murmur.protocol.choice.Preference;
import io.murmur.protocol.choice.RankedAgent;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.State;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.facts.FactPlan;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the answers of gathers with the simulator's own knowledge of every agent. */
final class GatherJudge {
    private final Swarm swarm;
    private final Truth truth;
    private final FactPublisher facts;
    private final AggregateJudge aggregates;

    GatherJudge(Swarm swarm, Truth truth, FactPublisher facts) {
        this.swarm = swarm;
        this.truth = truth;
        this.facts = facts;
        this.aggregates = new AggregateJudge(swarm, truth, facts.values());
    }

    /**
     * Records the differences from the truth, and returns the answer in words.
     *
     * @param asked the round before which the gather started
     * @param held for a count of holders, those that there were then
     */
    @SuppressWarnings("unchecked") // a query determines the type of its answer
    String judge(GatherQuery<?> query, Gathered<?> result, long asked, BitSet held, Judgement to) {
        if (result.coverage().changing()) {
            to.allowRepeats();
        }
        to.count("agents covered", result.coverage().agents(), truth.count(asked, index -> true));
        Object answer = result.answer();
        return switch (query) {
            case MemberQuery members -> members(members, (Page<MemberQuery.Row>) answer, asked, to);
            case BestQuery best -> best(best, (BestQuery.Best) answer, asked, to);
            case HolderQuery holders -> holders(holders, (Integer) answer, asked, held, to);
            case TallyQuery _ -> tally((Page<TallyQuery.Row>) answer, asked, to);
            case AggregateQuery aggregate -> aggregates.judge(aggregate, (Total) answer, asked, to);
            default -> throw new IllegalArgumentException("no operation asks " + query);
        };
    }

    private String members(MemberQuery query, Page<MemberQuery.Row> page, long asked, Judgement to) {
        BitSet matching = matching(query.filter());
        to.count("matching", page.matching(), truth.count(asked, matching::get));
        BitSet listed = listed(page.rows().stream().map(MemberQuery.Row::member).toList(), matching, asked, to);
        long last = page.more() ? page.rows().getLast().member().id() : -1;
        live(matching::get)
                .filter(index -> !listed.get(index)
                        && Long.compareUnsigned(swarm.population().id(index), last) <= 0)
                .forEach(index -> to.lacks(index, truth.isCertain(index, asked)));
        return String.format(Locale.ROOT, "the first %,d of %,d", page.rows().size(), page.matching());
    }

    private String best(BestQuery query, BestQuery.Best best, long asked, Judgement to) {
        BitSet matching = matching(query.filter());
        to.count("candidates", best.candidates(), truth.count(asked, matching::get));
        BitSet listed = listed(best.agents().stream().map(RankedAgent::member).toList(), matching, asked, to);
        List<Member> candidates = live(matching::get)
                .mapToObj(index -> swarm.population().member(index, 0))
                .toList();
        for (RankedAgent chosen : select(candidates, query)) {
            int index = Population.indexOf(chosen.member());
            if (!listed.get(index)) {
                to.lacks(
                        index,
                        truth.isCertain(index, asked)
                                && outranksAny(chosen.member(), best, query)
                                && IntStream.concat(IntStream.of(index), listed.stream())
                                        .noneMatch(agent -> hasNewNumbers(agent, query, asked)));
            }
        }
        return String.format(Locale.ROOT, "%d of %,d", best.agents().size(), best.candidates());
    }

    /** Chooses by the numbers that the agents last reported. */
    private List<RankedAgent> select(List<Member> members, BestQuery query) {
        Map<Long, Map<String, Long>> numbers = new HashMap<>();
        for (Preference preference : query.request().preferences()) {
            int number = FactPlan.readingNumber(preference.name());
            members.forEach(member -> numbers.computeIfAbsent(member.id(), _ -> new TreeMap<>())
                    .put(preference.name(), facts.values().latest(Population.indexOf(member), number)));
        }
        return AgentSelector.of(members, _ -> null, id -> numbers.getOrDefault(id, Map.of()), query.request());
    }

    private boolean hasNewNumbers(int agent, BestQuery query, long asked) {
        return !query.request().preferences().isEmpty()
                && facts.values().outdated(agent, 0, truth, asked).findAny().isPresent();
    }

    /** Returns whether a member would have been chosen before one that was, which may have died since. */
    private boolean outranksAny(Member member, BestQuery.Best best, BestQuery query) {
        List<Member> rivals = best.agents().stream().map(RankedAgent::member).collect(Collectors.toList());
        rivals.add(member);
        return select(rivals, query).stream().anyMatch(agent -> agent.member().equals(member));
    }

    /** Checks that the listed members are live and match, and returns their indices. */
    private BitSet listed(List<Member> members, BitSet matching, long asked, Judgement to) {
        BitSet listed = new BitSet();
        for (Member member : members) {
            int index = Population.indexOf(member);
            if (!truth.isPossible(index, asked)) {
                to.lists(index, false);
            } else {
                listed.set(index);
                if (!truth.isLive(index) || !matching.get(index)) {
                    to.lists(index, matching.get(index) || truth.isNew(index, asked));
                }
            }
        }
        return listed;
    }

    private String holders(HolderQuery query, int answered, long asked, BitSet before, Judgement to) {
        BitSet now = holders(query);
        to.count("holders", answered, truth.count(asked, now::get, index -> now.get(index) != before.get(index)));
        return String.format(Locale.ROOT, "%,d holders", answered);
    }

    /** Returns the agents that hold an entry or a later one with its value, running or not. */
    @SuppressWarnings("ReferenceEquality") // neighbours share one state
    BitSet holders(HolderQuery query) {
        BitSet holders = new BitSet();
        State last = null;
        Entry entry = null;
        for (int index = 0; index < truth.capacity(); index++) {
            Agent agent = swarm.agent(index);
            if (agent != null && agent.state() != last) {
                last = agent.state();
                entry = last.get(query.key());
            }
            if (agent != null && entry != null && entry.version() >= query.version()) {
                holders.set(index, entry.kind() != Kind.REFERENCE || swarm.stores(index, entry.reference()));
            }
        }
        return holders;
    }

    private String tally(Page<TallyQuery.Row> page, long asked, Judgement to) {
        Map<String, Integer> answered = new TreeMap<>();
        live(index -> true).mapToObj(facts::keys).distinct().forEach(keys -> answered.put(value(keys), 0));
        page.rows().forEach(row -> answered.put(row.value(), row.count()));
        IntPredicate changing = index -> truth.isRecent(facts.keysRound(index), asked);
        answered.forEach((keys, count) -> to.count(
                "agents with keys [" + keys + "]",
                count,
                truth.count(asked, index -> value(facts.keys(index)).equals(keys), changing)));
        return page.rows().stream()
                .map(row -> String.format(Locale.ROOT, "%,d hold [%s]", row.count(), row.value()))
                .collect(Collectors.joining(", "));
    }

    private static String value(List<Integer> keys) {
        return keys.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Returns the agents whose tags pass a filter, running or not. */
    private BitSet matching(MemberFilter filter) {
        BitSet matching = new BitSet();
        for (int index = 0; index < truth.capacity(); index++) {
            matching.set(index, filter.where().isEmpty() || Where.all(filter.where(), facts.tags(index)));
        }
        return matching;
    }

    private IntStream live(IntPredicate matches) {
        return IntStream.range(0, truth.capacity()).filter(truth::isLive).filter(matches);
    }
}
