package io.murmur.hierarchical.query.gather.question;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.facts.EntryFields;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.facts.Where;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.choice.Criterion;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** However a swarm is divided into groups, merging their encoded answers gives the answer of one flat swarm. */
class MergeProperties {
    private static final MemberFilter WORKERS =
            new MemberFilter(Zone.NONE, Where.parseAll("role=worker"), "", List.of(), false);

    private final Hasher hasher = new Hasher();

    /** Random members and their facts. */
    private record Population(List<Member> members, Facts facts, SeededRandom random) {
        GroupState group(List<Member> some) {
            return new GroupState(1, Roster.of(some), facts, State.empty(Limits.DEFAULT));
        }

        /** Merges along a random tree, trimming each answer to a random size of up to {@code bytes}. */
        <A> A gather(GatherQuery<A> query, List<Member> some, int bytes) {
            int split = some.size() < 4 ? 0 : random.nextInt(some.size());
            A answer = split == 0
                    ? query.answer(group(some))
                    : query.merge(
                            gather(query, some.subList(0, split), bytes),
                            gather(query, some.subList(split, some.size()), bytes));
            RecordWriter to = new RecordWriter();
            query.write(to, query.trim(answer, bytes / 2 + random.nextInt(bytes / 2)));
            RecordReader from = new RecordReader(to.toBytes());
            A received = query.read(from);
            assertTrue(from.isComplete());
            return received;
        }
    }

    private Population population(long seed) {
        SeededRandom random = new SeededRandom(seed);
        List<Member> members = new ArrayList<>();
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < 80; i++) {
            long id = random.nextLong();
            Zone zone = new Zone(
                    List.of("", "eu", "eu/" + random.nextInt(9), "us/" + random.nextInt(3) + "/" + random.nextInt(3))
                            .get(random.nextInt(4)));
            members.add(new Member(id, Swarm.address(i), 0, Status.ofCode(random.nextInt(4)), "é" + i, zone));
            Map<String, String> tags = Map.of("role", random.nextInt(4) == 0 ? "db" : "worker");
            entries.add(fact(
                    id, FactNames.TAGS, new EntryFields(Map.of(), tags).encode().toArray()));
            Readings readings = Readings.NONE.with("queue", Reading.ofMillionths(random.nextInt(9) - 4));
            readings = random.nextInt(4) == 0
                    ? readings
                    : readings.with("disk", new Reading(random.nextLong(), random.nextInt(9) == 0));
            entries.add(fact(id, FactNames.READINGS, readings.encode().toArray()));
            entries.add(fact(id, FactNames.CONDITION, new AgentCondition(random.nextInt(5), 0).encode()));
            entries.add(fact(
                    id,
                    FactNames.KEYS,
                    MemberFacts.encodeKeys(List.of(random.nextInt(3))).toArray()));
        }
        return new Population(members, Facts.of(entries), random);
    }

    private Entry fact(long owner, String name, byte[] value) {
        return Entry.put(
                new Origin(1, owner, Scope.GROUP),
                OwnedKey.of(Hash.of(owner, 0, 0, 0), Swarm.bytes(name)),
                value,
                hasher);
    }

    @Property
    @Tag("slow")
    void choosesTheSameAgents(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 12) int count, @ForAll boolean apart) {
        Population all = population(seed);
        BestQuery query = new BestQuery(WORKERS, new SelectionRequest(count, Map.of(Criterion.LOAD, 1), apart, "task"));
        assertEquals(query.answer(all.group(all.members)), all.gather(query, all.members, 2));
    }

    @Property(seed = "1")
    @Tag("slow")
    void choosesTheSameByReportedNumbers(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 12) int count, @ForAll boolean apart) {
        Population all = population(seed);
        GroupState flat = all.group(all.members);
        BestQuery query = new BestQuery(
                WORKERS, Criteria.parse("load,disk:3:low,queue:2:-1e-6..3e-6").request(count, apart, "task"));
        BestQuery survey = Objects.requireNonNull(query.survey());
        assertEquals(
                query.fittedTo(survey.answer(flat)).answer(flat),
                all.gather(query.fittedTo(all.gather(survey, all.members, 2)), all.members, 2));
    }

    @Property
    void countsTheSame(@ForAll long seed, @ForAll TallyQuery.By by) {
        Population all = population(seed);
        TallyQuery query = new TallyQuery(WORKERS, by);
        assertEquals(query.answer(all.group(all.members)), all.gather(query, all.members, 2_000));
    }

    @Property
    @Tag("slow")
    void trimmedPagesHaveNoGap(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 40) int limit,
            @ForAll @IntRange(min = 2, max = 2_000) int bytes) {
        Population all = population(seed);
        Page<MemberQuery.Row> expected =
                new MemberQuery(WORKERS, 0, PagedQuery.LIMIT_MAX).answer(all.group(all.members));
        List<MemberQuery.Row> rows = new ArrayList<>();
        Page<MemberQuery.Row> page;
        do {
            page = all.gather(
                    new MemberQuery(
                            WORKERS,
                            rows.isEmpty() ? 0 : rows.getLast().member().id(),
                            limit),
                    all.members,
                    bytes);
            assertTrue(page.rows().size() <= limit);
            rows.addAll(page.rows());
        } while (page.more());
        assertEquals(expected, new Page<>(rows, false, page.matching(), page.live()));
    }
}
