package io.murmur.sidecar.feature.swarm;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.gather.Gather;
import io.murmur.hierarchical.query.gather.question.ForgetQuery;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.event.EventDocuments.QueryDocument;
import io.murmur.sidecar.feature.event.EventDocuments.ReplyDocument;
import io.murmur.sidecar.feature.service.Catalogue;
import io.murmur.sidecar.feature.service.ChoiceDocuments.ChosenAgentsDocument;
import io.murmur.sidecar.feature.service.ChoiceDocuments.ChosenDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.SwarmDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.CountDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Members, choices, counts and queries in one tree of three groups or more. The tests that stop agents run last. */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TreeMembersIT {
    private static final int AGENTS = 10;
    private static final Set<String> DATABASES = Set.of("agent-0", "agent-3", "agent-6", "agent-9");
    private static final TestSwarm SWARM = new TestSwarm();

    @BeforeAll
    static void start() throws Exception {
        SWARM.startTree(AGENTS, i -> "{agent: {tags: {role: %s}}}".formatted(i % 3 == 0 ? "db" : "web"));
        for (Sidecar agent : SWARM.agents()) {
            Eventually.until(() -> members(agent, "?where=role=db&limit=9").live() == DATABASES.size()
                    && members(agent, "?where=role=web&limit=9").live() == AGENTS - DATABASES.size());
        }
    }

    @AfterAll
    static void stop() {
        SWARM.close();
    }

    private static Sidecar asker() {
        return SWARM.agents().getFirst();
    }

    /** Returns the largest group that does not have the asker. */
    private static List<Sidecar> farGroup() {
        return SWARM.groups().stream()
                .filter(group -> !group.contains(asker()))
                .reduce((one, other) -> one.size() >= other.size() ? one : other)
                .orElseThrow();
    }

    private static String name(Sidecar agent) {
        return agent.node().self().name();
    }

    private static String id(Sidecar agent) {
        return Encodings.hex(agent.node().self().id());
    }

    private static Set<String> namesOf(List<Sidecar> agents) {
        return agents.stream().map(TreeMembersIT::name).collect(Collectors.toSet());
    }

    private static Set<String> names(MembersDocument page) {
        return page.members().stream().map(MemberDocument::name).collect(Collectors.toSet());
    }

    private static <T> T read(HttpResponse<String> response, Class<T> type) {
        assertEquals(200, response.statusCode(), response.body());
        return Json.read(response.body(), type);
    }

    private static MembersDocument members(Sidecar agent, String query) throws IOException, InterruptedException {
        return read(Requests.to(agent).get("/v1/members" + query), MembersDocument.class);
    }

    /** A gather is partial if a stall of the machine outlasts its deadline. */
    private static MembersDocument whole(Sidecar agent, String query) throws Exception {
        return Eventually.read(
                () -> members(agent, query), page -> !present(page.coverage()).partial());
    }

    private static QueryDocument query(String parameters) throws IOException, InterruptedException {
        Requests api = Requests.to(asker());
        return read(
                api.send(api.request("/v1/queries/version" + parameters).POST(BodyPublishers.noBody())),
                QueryDocument.class);
    }

    /**
     * A query first counts its recipients with a gather, and does not know their number if that is partial. Even in a
     * settled tree, an input that has waited for a second makes it so, and no earlier check can rule that out.
     */
    private static QueryDocument countedQuery(String where) throws Exception {
        return Eventually.read(
                () -> query("?within=20s&where=" + where),
                query -> !present(query.coverage()).partial());
    }

    private static CoverageDocument present(@Nullable CoverageDocument coverage) {
        return Objects.requireNonNull(coverage);
    }

    @Test
    @Order(1)
    void everyAgentListsTheSwarmWithItsGroups() throws Exception {
        int groups = SWARM.groups().size();
        assertTrue(groups >= 3);
        for (Sidecar agent : SWARM.agents()) {
            MembersDocument all = whole(agent, "");
            assertEquals(namesOf(SWARM.agents()), names(all));
            assertEquals(AGENTS, all.live());
            assertEquals(
                    groups,
                    all.members().stream().map(MemberDocument::group).distinct().count());
            assertEquals(DATABASES, names(whole(agent, "?where=role=db&status=live")));
        }
        Sidecar far = farGroup().getFirst();
        assertEquals(Set.of(name(far)), names(whole(asker(), "?name=" + name(far))));
        assertEquals(Set.of(name(far), name(asker())), names(whole(asker(), "?id=" + id(far) + "," + id(asker()))));
        MembersDocument group = members(far, "?group=true&status=live");
        assertEquals(namesOf(farGroup()), names(group));
        assertTrue(present(group.coverage()).coversGroupOnly());
    }

    @Test
    @Order(1)
    void pagesListEachMemberOnceAndCountThemAll() throws Exception {
        List<String> ids = new ArrayList<>();
        for (String after = ""; after != null; ) {
            MembersDocument page = whole(asker(), "?limit=3" + after);
            assertEquals(AGENTS, page.live());
            assertTrue(page.members().size() <= 3);
            page.members().forEach(member -> ids.add(member.id()));
            after = page.next() == null ? null : "&after=" + page.next();
        }
        assertEquals(SWARM.agents().stream().map(TreeMembersIT::id).sorted().toList(), ids);

        String some = CommandRun.at(asker(), "members", "--limit", "4").expect(0);
        assertTrue(some.endsWith("10 live of 10 known\nmore: --after " + ids.get(3) + "\n"), some);
        String rest = CommandRun.at(asker(), "members", "--json", "--after", ids.get(3))
                .expect(0);
        assertEquals(
                ids.subList(4, AGENTS),
                Json.read(rest, MembersDocument.class).members().stream()
                        .map(MemberDocument::id)
                        .toList());
        CommandRun databases = CommandRun.at(asker(), "members", "--where", "role=db", "--status", "live");
        assertTrue(databases.expect(0).matches("(?s)NAME .* GROUP +TAGS\n.*\n4 live of 4 known\n"), databases.out());
        assertEquals("", databases.err());
        assertTrue(CommandRun.at(asker(), "members", "--group").expect(0).endsWith("known in this agent's group\n"));
    }

    @Test
    @Order(1)
    void theFirstPageOfALargerSwarmIncludesTheAgentsGroup() throws Exception {
        Node node = asker().node();
        MembersDocument page = new Members(node, new Catalogue())
                .firstPageAndRoster(
                        MemberFilter.ALL, GatherRequest.SWARM.run(node, new MemberQuery(MemberFilter.ALL, 0, 1)));
        assertTrue(names(page).containsAll(namesOf(SWARM.groups().getFirst())));
        assertEquals(AGENTS, page.live());
        assertEquals(
                SWARM.agents().stream()
                        .map(TreeMembersIT::id)
                        .sorted()
                        .findFirst()
                        .orElseThrow(),
                page.next());
    }

    @Test
    @Order(1)
    void idsOfAllGroupsResolveToNames() throws Exception {
        List<Long> ids = new ArrayList<>(
                LongStream.rangeClosed(1, 2 * MemberFilter.IDS_MAX).boxed().toList());
        SWARM.agents().forEach(agent -> ids.add(agent.node().self().id()));
        assertEquals(
                namesOf(SWARM.agents()),
                new MemberFinder(asker().node())
                        .byId(ids).values().stream().map(Member::name).collect(Collectors.toSet()));
    }

    @Test
    @Order(1)
    @Tag("slow")
    void aClientThatPollsReusesOneGather() throws Exception {
        Eventually.until(
                () -> present(members(asker(), "?where=role=web").coverage()).ageMillis() > 2_500);
        String fresh = CommandRun.at(asker(), "members", "--where", "role=web", "--json")
                .expect(0);
        assertTrue(present(Json.read(fresh, MembersDocument.class).coverage()).ageMillis() < 2_500, fresh);
    }

    @Test
    @Order(1)
    void badInputIsRefusedOrGivesAPartialAnswer() throws Exception {
        Requests api = Requests.to(asker());
        for (String query : List.of(
                "where=role",
                "within=5ms",
                "within=2m",
                "within=soon",
                "after=x",
                "after=",
                "limit=0",
                "limit=1001",
                "id=12",
                "name=",
                "status=left",
                "group=yes")) {
            String parameter = query.substring(0, query.indexOf('='));
            String detail = assertProblem(400, api.get("/v1/members?" + query)).detail();
            assertTrue(detail.startsWith(parameter.equals("where") ? "a condition" : parameter), detail);
        }
        assertProblem(400, api.get("/v1/choose?where=role=" + "x".repeat(200)));
        assertProblem(400, api.get("/v1/choose?within=1ms"));
        assertTrue(CommandRun.at(asker(), "members", "--within", "soon")
                .expectError(2)
                .contains("--within must be"));

        CommandRun tooLong = CommandRun.at(asker(), "members", "--where", "role!=" + "x".repeat(1_000));
        assertTrue(tooLong.expect(0).contains(name(asker()) + " *"));
        assertTrue(tooLong.err().matches("murmur: the answer is partial: .*the filter is too long.*\n"), tooLong.err());
    }

    @Test
    @Order(1)
    void everyAgentMakesTheSameChoice() throws Exception {
        Set<List<String>> choices = new HashSet<>();
        for (Sidecar agent : SWARM.agents()) {
            ChosenAgentsDocument choice = Eventually.read(
                    () -> read(
                            Requests.to(agent).get("/v1/choose?count=3&task=backup&where=role=db"),
                            ChosenAgentsDocument.class),
                    chosen -> !present(chosen.coverage()).partial());
            assertEquals(DATABASES.size(), choice.of());
            choices.add(choice.agents().stream().map(ChosenDocument::name).toList());
        }
        assertEquals(1, choices.size(), choices.toString());
        assertTrue(DATABASES.containsAll(choices.iterator().next()));
        int size = farGroup().size();
        String group = CommandRun.at(farGroup().getFirst(), "choose", "--group").expect(0);
        assertTrue(group.endsWith("1 of " + size + " agents\n"), group);
    }

    @Test
    @Order(1)
    void theHoldersOfAKeyAreExactWhileOtherKeysAreWritten() throws Exception {
        Requests api = Requests.to(asker());
        assertEquals(200, api.put("/v1/entries/held", "x").statusCode());
        Eventually.until(
                () -> CommandRun.at(asker(), "count", "--key", "held").out().contains(": 10 hold it"));
        for (Sidecar writer : SWARM.agents()) {
            byte[] key = name(writer).getBytes(StandardCharsets.UTF_8);
            writer.node().put(key, key, Scope.SWARM).join();
            CountDocument count = read(api.get("/v1/count/held"), CountDocument.class);
            assertEquals(AGENTS, count.holders());
            assertFalse(present(count.coverage()).partial());
        }
    }

    @Test
    @Order(1)
    void aQueryKnowsItsRecipientsAndTheirNames() throws Exception {
        QueryDocument query = countedQuery("role=db");
        assertEquals(DATABASES.size(), query.asked());
        assertEquals(
                DATABASES, query.answers().stream().map(ReplyDocument::agent).collect(Collectors.toSet()));
        for (ReplyDocument reply : query.answers()) {
            assertEquals(reply.id(), reply.agentId());
            assertEquals(reply.agent(), reply.agentName());
        }
        assertEquals(0, countedQuery("role=none").asked());
        String all = Eventually.read(
                () -> CommandRun.at(asker(), "query", "version", "--within", "20s")
                        .expect(0),
                out -> out.matches("(?s).*\\d+ of \\d+ agents responded.*"));
        assertTrue(all.endsWith("10 of 10 agents responded\n"), all);
    }

    @Test
    @Order(1)
    void writersOfOtherGroupsHaveNames() throws Exception {
        Sidecar far = farGroup().getFirst();
        CommandRun.at(far, "put", "mood", "fine", "--writers", "self").expect(0);
        Eventually.until(() -> CommandRun.at(asker(), "get", "mood", "--writers", name(far))
                .out()
                .equals("fine\n"));
        assertTrue(
                CommandRun.at(asker(), "list", "--writers", name(far)).expect(0).endsWith(name(far) + "\n"));
    }

    @Test
    @Order(2)
    void anyAgentForgetsADeadMemberOfAnotherGroup() throws Exception {
        String groups = " in " + SWARM.groups().size() + " groups";
        assertEquals(
                "all is well: agent-0 is in a swarm of 10" + groups,
                CommandRun.soon(asker(), "doctor").lines().findFirst().orElseThrow());
        List<Sidecar> group = farGroup();
        Sidecar victim = group.stream()
                .filter(agent ->
                        Objects.requireNonNull(agent.node().view().leadership()).leader()
                                != agent.node().self().id())
                .findFirst()
                .orElseThrow();
        assertTrue(CommandRun.at(asker(), "forget", name(victim)).expectError(1).contains("only a dead member"));
        assertProblem(404, Requests.to(asker()).delete("/v1/members/1234"));

        SWARM.stop(victim);
        Eventually.until(() -> CommandRun.at(asker(), "doctor").out().contains("; 1 dead"));
        MembersDocument dead = Eventually.read(() -> whole(asker(), "?status=dead&limit=5"), page -> page.total() > 0);
        assertEquals(Set.of(name(victim)), names(dead));
        assertTrue(CommandRun.at(asker(), "forget", name(victim)).expect(0).contains(id(victim)));
        Eventually.until(() -> members(asker(), "?status=dead&limit=5").total() == 0);
        SWARM.awaitTree();
    }

    @Test
    @Order(3)
    @Tag("slow")
    void aKilledGroupMakesEveryAnswerPartial() throws Exception {
        List<Sidecar> killed = SWARM.groups().stream()
                .filter(group -> !group.contains(asker()))
                .reduce((one, other) -> one.size() <= other.size() ? one : other)
                .orElseThrow();
        SWARM.kill(killed);
        Requests api = Requests.to(asker());

        CommandRun list = CommandRun.at(asker(), "members", "--within", "500ms");
        assertTrue(list.expect(0).contains(name(asker()) + " *"));
        assertTrue(list.err().startsWith("murmur: the answer is partial: it covers "), list.err());
        assertTrue(CommandRun.at(asker(), "choose", "--within", "500ms").err().contains("partial"));
        assertProblem(503, api.delete("/v1/members/" + id(killed.getFirst()) + "?within=500ms"));

        Eventually.until(() -> !read(api.get("/v1/swarm?within=500ms"), SwarmDocument.class)
                .lostGroups()
                .isEmpty());
        Eventually.until(() -> query("?within=1s").answered() == SWARM.agents().size());
        QueryDocument query = query("?within=1s");
        assertNull(query.asked(), "a partial count is no total");
        query.answers().forEach(answer -> assertNotNull(answer.agent()));
        assertEquals(200, api.put("/v1/entries/late", "x").statusCode());
        assertTrue(CommandRun.at(asker(), "count", "--partial", "--key", "late")
                .out()
                .contains(": at least "));
        String counted = "is in a swarm of at least " + SWARM.agents().size();
        String diagnosis = Eventually.read(
                        () -> CommandRun.at(asker(), "doctor"), run -> run.out().contains(counted))
                .expect(1);
        assertTrue(diagnosis.contains("murmur forget --group "), diagnosis);
    }

    @Test
    @Order(4)
    @Tag("slow")
    void anAgentThatIsThrottledOrCutOffListsItsGroup() throws Exception {
        List<Sidecar> own = SWARM.groups().getFirst();
        SWARM.kill(SWARM.agents().stream().filter(agent -> !own.contains(agent)).toList());

        // Gathers that wait for the stopped groups use up the agent's allowance, but only until those are given up.
        var waiting = LongStream.rangeClosed(1, Gather.OWN_MAX)
                .mapToObj(id -> asker().node().gathers().start(new ForgetQuery(id), Duration.ofMinutes(1)))
                .toList();
        MembersDocument throttled = members(asker(), "?where=role!=busy");
        assertEquals("throttled", present(throttled.coverage()).reason());
        waiting.forEach(CompletableFuture::join);
        List<MembersDocument> lists = List.of(throttled, members(asker(), "?where=role!=cut"));
        for (MembersDocument list : lists) {
            assertTrue(names(list).containsAll(namesOf(own)));
            assertEquals(own.size(), list.live());
            assertTrue(present(list.coverage()).partial());
        }
    }
}
