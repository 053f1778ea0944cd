package io.murmur.sidecar.api.http;

import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.UnitQuery;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.SwarmDocument;
import io.murmur.sidecar.feature.swarm.UnitDocuments.SubtreeDocument;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A made-up tree of three levels with a fan-out of 100. Its answers come from the real queries, which run over all
 * groups in this process instead of the network.
 */
final class SyntheticTree {
    private static final int FANOUT = 100;
    private static final long LOOPBACK = 0x0000_FFFF_7F00_0001L;
    private static final Parameter ID = Parameter.query("id", "");

    private final int size;
    private final List<GroupState> groups = new ArrayList<>();
    private final AtomicInteger largestList = new AtomicInteger();
    private final AtomicInteger laterPages = new AtomicInteger();

    /** The last agent is dead. */
    SyntheticTree(int size) {
        this.size = size;
        for (int first = 0; first < size; first += FANOUT) {
            List<Descriptor> chain = List.of(unit(0, first), unit(1, first - first % (FANOUT * FANOUT)), unit(2, 0));
            groups.add(new GroupState(
                    chain.getFirst().group(), Roster.of(group(first)), Facts.NONE, State.empty(Limits.DEFAULT), chain));
        }
    }

    private Member member(int number) {
        return new Member(
                SplitMix64.next(number),
                new Address(0, LOOPBACK + number, 7946),
                0,
                number == size - 1 ? Status.DEAD : Status.ALIVE,
                "agent-" + number,
                new Zone("eu-west/" + number / (FANOUT * FANOUT) % 3));
    }

    /** Returns the members of the group that starts with an agent. */
    List<Member> group(int first) {
        return IntStream.range(first, Math.min(size, first + FANOUT))
                .mapToObj(this::member)
                .toList();
    }

    private Descriptor unit(int level, int first) {
        Member leader = member(first);
        List<Contact> nodes = List.of(new Contact(leader.id(), leader.address()));
        return new Descriptor(SplitMix64.next(leader.id() + level), level, 1, 0, nodes, leader.zone());
    }

    /** Returns the most members that one response has listed. */
    int largestList() {
        return largestList.get();
    }

    /** Returns how many requests were for a page of members after the first. */
    int laterPages() {
        return laterPages.get();
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/swarm", _ -> ApiResponse.json(200, overview())),
                Route.get("/v1/tree/{id}", request -> ApiResponse.json(200, subtree(request))));
    }

    static Parameter[] memberParameters() {
        return new Parameter[] {GatherParameters.GROUP, GatherParameters.LIMIT, GatherParameters.AFTER, ID};
    }

    MembersDocument members(ApiRequest request) throws ApiException {
        List<Long> ids = request.all(ID).stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(HexFormat::fromHexDigitsToLong)
                .toList();
        return members(new MemberQuery(
                MemberFilter.ofIds(ids), GatherParameters.afterId(request), request.number(GatherParameters.LIMIT)));
    }

    private MembersDocument members(MemberQuery query) {
        Page<MemberQuery.Row> page = gather(query);
        List<MemberDocument> rows =
                page.rows().stream().map(SyntheticTree::document).toList();
        largestList.accumulateAndGet(rows.size(), Math::max);
        laterPages.addAndGet(query.after() == 0 ? 0 : 1);
        return new MembersDocument(
                rows, page.live(), page.matching(), page.more() ? rows.getLast().id() : null, coverage());
    }

    private static MemberDocument document(MemberQuery.Row row) {
        MemberDocument it = MemberDocument.of(row.member(), 0);
        return new MemberDocument(
                it.id(),
                it.name(),
                it.zone(),
                it.address(),
                it.status(),
                0,
                false,
                null,
                Encodings.hex(row.group()),
                null,
                null);
    }

    private SwarmDocument overview() {
        MembersDocument dead = members(new MemberQuery(MemberFilter.DEAD, 0, 5));
        return new SwarmDocument(dead.total(), dead.members(), false, List.of(), List.of(), coverage(), null, 0);
    }

    private SubtreeDocument subtree(ApiRequest request) throws ApiException {
        String name = request.keyText();
        long id = name.equals("top") ? unit(2, 0).group() : HexFormat.fromHexDigitsToLong(name);
        UnitQuery.Answer answer = gather(new UnitQuery(id));
        largestList.accumulateAndGet(answer.members().size(), Math::max);
        return Objects.requireNonNull(SubtreeDocument.of(
                id, new Covered<>(answer, coverage()), member(0).id()));
    }

    private <A> A gather(GatherQuery<A> query) {
        return groups.stream().map(query::answer).reduce(query.empty(), query::merge);
    }

    private CoverageDocument coverage() {
        return new CoverageDocument("swarm", size - 1, groups.size(), 0, 0, false, null, 0);
    }
}
