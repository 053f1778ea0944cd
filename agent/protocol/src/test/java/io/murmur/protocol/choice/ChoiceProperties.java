package io.murmur.protocol.choice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Writer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.NullMarked;

/** Checks which agents are selected. */
@NullMarked
class ChoiceProperties {
    private static final Map<Criterion, Integer> BY_BOTH = Map.of(Criterion.LOAD, 2, Criterion.LATENCY, 1);

    private static Member member(long id, String zone) {
        return new Member(id, new Address(0, id, 7946), 0, Status.ALIVE, "agent-" + id, new Zone(zone));
    }

    private static List<Member> members(int count, int zones) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(member(i + 1, "region-" + i % zones + "/rack-" + i % 7));
        }
        return members;
    }

    private static Map<Long, AgentCondition> conditions(List<Member> members, Random random) {
        Map<Long, AgentCondition> conditions = new HashMap<>();
        members.forEach(member -> conditions.put(
                member.id(),
                new AgentCondition(
                        random.nextInt(AgentCondition.LOAD_MAX + 1), random.nextInt(AgentCondition.LATENCY_MAX + 1))));
        return conditions;
    }

    private static List<Long> ids(List<RankedAgent> chosen) {
        return chosen.stream().map(candidate -> candidate.member().id()).toList();
    }

    @Property(tries = 200)
    void theOrderOfTheMembersDoesNotMatter(
            @ForAll Random random, @ForAll @IntRange(min = 1, max = 40) int count, @ForAll boolean apart) {
        List<Member> members = members(60, 4);
        Map<Long, AgentCondition> conditions = conditions(members, random);
        SelectionRequest request = new SelectionRequest(count, BY_BOTH, apart, "job");
        List<Long> chosen = ids(AgentSelector.of(members, conditions::get, request));
        Collections.shuffle(members, random);
        assertEquals(chosen, ids(AgentSelector.of(members, new HashMap<>(conditions)::get, request)));
        assertEquals(count, new HashSet<>(chosen).size());
    }

    @Property(tries = 200)
    void selectsTheHighestScores(@ForAll Random random, @ForAll @IntRange(min = 1, max = 59) int count) {
        List<Member> members = members(60, 4);
        Map<Long, AgentCondition> conditions = conditions(members, random);
        List<RankedAgent> all =
                AgentSelector.of(members, conditions::get, new SelectionRequest(60, BY_BOTH, false, ""));
        List<RankedAgent> chosen =
                AgentSelector.of(members, conditions::get, new SelectionRequest(count, BY_BOTH, false, ""));
        assertEquals(all.subList(0, count), chosen);
        assertTrue(chosen.getLast().score() >= all.get(count).score());
    }

    @Property(tries = 200)
    void zoneSpreadingIsEvenAcrossRegions(@ForAll Random random, @ForAll @IntRange(min = 1, max = 15) int each) {
        List<Member> members = members(60, 4);
        List<RankedAgent> chosen = AgentSelector.of(
                members, conditions(members, random)::get, new SelectionRequest(4 * each, BY_BOTH, true, ""));
        Map<String, Integer> regions = new HashMap<>();
        chosen.forEach(
                candidate -> regions.merge(candidate.member().zone().label().substring(0, 8), 1, Integer::sum));
        assertEquals(Set.of(each), new HashSet<>(regions.values()), regions::toString);
    }

    @Property(tries = 100)
    void removingAnAgentMovesOnlyItsOwnTasks(@ForAll @IntRange(min = 0, max = 59) int gone) {
        List<Member> members = members(60, 4);
        int moved = 0;
        for (int job = 0; job < 50; job++) {
            SelectionRequest request = new SelectionRequest(1, Map.of(), false, "job-" + job);
            long before = ids(AgentSelector.of(members, _ -> null, request)).getFirst();
            List<Member> left = new ArrayList<>(members);
            long missing = left.remove(gone).id();
            long after = ids(AgentSelector.of(left, _ -> null, request)).getFirst();
            assertTrue(before == after || before == missing);
            moved += before == after ? 0 : 1;
        }
        assertTrue(moved < 12, moved + " of 50 tasks moved");
    }

    @Example
    void reportsTheScoreOfEachCriterion() {
        List<Member> members = List.of(member(1, ""), member(2, ""), member(3, ""));
        Map<Long, AgentCondition> conditions =
                Map.of(1L, AgentCondition.of(0.5, 1_000_000), 2L, AgentCondition.of(0.0, 16_000_000));
        SelectionRequest request = new SelectionRequest(3, BY_BOTH, false, "");
        List<RankedAgent> chosen = AgentSelector.of(members, conditions::get, request);
        assertEquals(List.of(2L, 1L, 3L), ids(chosen));
        assertEquals(
                Map.of(Criterion.LOAD, 750, Criterion.LATENCY, 750),
                chosen.get(1).scores(request));
        assertEquals(750, chosen.get(1).score());
        assertEquals(0, chosen.get(2).score());
        assertEquals(
                1,
                AgentSelector.of(members.subList(0, 1), conditions::get, request)
                        .size());
    }

    @Example
    void aConditionRoundTripsThroughItsEntry() {
        Hasher hasher = new Hasher();
        Writer agent = new Writer(77, 8);
        AgentCondition condition = new AgentCondition(3, 4);
        Entry published =
                Entry.put(new Origin(9, 77, Scope.SWARM), AgentCondition.key(agent), condition.encode(), hasher);
        Entry other = Entry.put(new Origin(9, 78, Scope.SWARM), new byte[] {1}, condition.encode(), hasher);
        Entry broken = Entry.put(
                new Origin(9, 79, Scope.SWARM), AgentCondition.key(new Writer(79, 8)), new byte[] {99, 1}, hasher);
        assertEquals(condition, AgentCondition.read(published));
        assertNull(AgentCondition.read(broken));
        assertNull(AgentCondition.read(other));
        assertTrue(!condition.differsFrom(new AgentCondition(4, 5)) && condition.differsFrom(new AgentCondition(5, 4)));
        assertTrue(condition.differsFrom(null));
    }
}
