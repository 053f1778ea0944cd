package io.murmur.sidecar.bench;

import io.murmur.hierarchical.query.facts.Where;
import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.choice.AgentSelector;
import io.murmur.protocol.choice.Criterion;
import io.murmur.protocol.choice.RankedAgent;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.feature.service.Catalogue;
import io.murmur.sidecar.feature.service.TagMatcher;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Measures {@code murmur choose 5 --by load,latency --spread zone --where role=worker} on synthetic members in 100
 * zones.
 */
final class Choosing {
    private static final int AGENTS_ASKED = 5;
    private static final int RUNS = 100;
    private static final List<Where> WORKERS = Where.parseAll("role=worker");
    private static final SelectionRequest WISH =
            new SelectionRequest(5, Map.of(Criterion.LOAD, 1, Criterion.LATENCY, 1), true, "job");

    private final Catalogue catalogue = new Catalogue();
    private final Roster roster;

    /** Builds the view of an agent that learned of the members in a random order. */
    private Choosing(int size, Random order) {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= size; i++) {
            Zone zone = new Zone("region-" + i % 10 + "/rack-" + i / 10 % 10);
            members.add(new Member(
                    new SplittableRandom(i).nextLong(), new Address(0, i, 1), 0, Status.ALIVE, "agent-" + i, zone));
        }
        Collections.shuffle(members, order);
        List<Entry> entries =
                members.stream().flatMap(member -> entries(member.id())).toList();
        Limits limits = new Limits(
                Limits.KEY_BYTES_CEILING, Limits.VALUE_BYTES_CEILING, Limits.ENTRIES_CEILING, Long.MAX_VALUE);
        catalogue.update(State.empty(limits).apply(entries));
        roster = Roster.of(members);
    }

    /** Each member is a worker in one of 100 racks, and publishes its load. */
    private static Stream<Entry> entries(long id) {
        AgentCondition condition = new AgentCondition(Math.floorMod(id, 19), Math.floorMod(id, 11));
        return Stream.of(
                entry(id, "condition", condition.encode()),
                entry(
                        id,
                        "tags",
                        "{\"tags\":{\"role\":\"worker\",\"rack\":\"r%d\"}}"
                                .formatted(Math.floorMod(id, 100))
                                .getBytes(StandardCharsets.UTF_8)));
    }

    private static Entry entry(long id, String name, byte[] value) {
        byte[] key = OwnedName.of(
                        List.of(new Writer(id, id)), (OwnedName.RESERVED + name).getBytes(StandardCharsets.UTF_8))
                .key();
        return Entry.put(new Origin(1, id, Scope.SWARM), key, value, new Hasher());
    }

    private List<RankedAgent> choose() {
        return AgentSelector.of(
                TagMatcher.members(roster, Zone.NONE, WORKERS, catalogue::tags), catalogue::condition, WISH);
    }

    static void measure(int size) {
        Set<List<RankedAgent>> answers = new HashSet<>();
        for (int agent = 0; agent < AGENTS_ASKED; agent++) {
            Choosing known = new Choosing(size, new Random(agent));
            System.gc(); // promotes the members to the old generation, as in a long-running agent
            Millis times = new Millis();
            for (int run = 0; run < RUNS; run++) {
                long start = System.nanoTime();
                answers.add(known.choose());
                times.add(System.nanoTime() - start);
            }
            System.out.printf(
                    "choose: %d of %d members, at agent %d: %s%n",
                    known.choose().size(), size, agent, times);
        }
        System.out.printf("choose: different answers: %d%n", answers.size());
    }
}
