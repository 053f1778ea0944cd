package io.murmur.sidecar.feature.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ServiceSpec;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstanceDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstancesDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.ServiceDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.ServicesDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.DnsClient;
import io.murmur.sidecar.testing.DnsClient.Response;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Lookups, watches, DNS and targets cover all groups of a tree. The tests that kill agents run last. */
@Timeout(90)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TreeServicesIT {
    private static final int AGENTS = 10;
    /** Per agent: together more than the index lists. */
    private static final int MANY = 15;

    private static final TestSwarm SWARM = new TestSwarm();
    private static List<Sidecar> agents = List.of();

    @BeforeAll
    static void start() {
        agents = SWARM.startTree(AGENTS, i -> {
            StringBuilder yaml = new StringBuilder(
                    "{agent: {tags: {number: '%d'}}, dns: {bind: '127.0.0.1:0'}, services: {register: [{name: web, port: 80, address: 127.0.1.%d}"
                            .formatted(i, i + 1));
            for (int id = 0; id < MANY; id++) {
                yaml.append(", {name: many, id: i%d, port: %d}".formatted(id, id + 1));
            }
            return yaml + "]}}";
        });
    }

    @AfterAll
    static void stop() {
        SWARM.close();
    }

    private static Sidecar seeker() {
        return agents.getFirst();
    }

    private static List<List<Sidecar>> otherGroups() {
        return SWARM.groups().stream()
                .filter(group -> !group.contains(seeker()))
                .toList();
    }

    private static InstancesDocument find(String query) throws Exception {
        return find(seeker(), query);
    }

    private static InstancesDocument find(Sidecar agent, String query) throws Exception {
        return Json.read(Requests.to(agent).get("/v1/services/" + query).body(), InstancesDocument.class);
    }

    /** A gather is partial if a stall of the machine outlasts its deadline. */
    private static InstancesDocument whole(String query) throws Exception {
        return Eventually.read(() -> find(query), found -> !isPartial(found.coverage()));
    }

    private static ServicesDocument services(String query) throws Exception {
        Requests api = Requests.to(seeker());
        return Eventually.read(
                () -> Json.read(api.get("/v1/services?" + query).body(), ServicesDocument.class),
                page -> !isPartial(page.coverage()));
    }

    private static boolean isPartial(@Nullable CoverageDocument coverage) {
        return Objects.requireNonNull(coverage).partial();
    }

    private static int targets(String query) throws Exception {
        HttpResponse<String> response = Requests.to(seeker()).get("/v1/targets?" + query);
        return response.statusCode() == 200 ? response.body().split("\"targets\"", -1).length - 1 : -1;
    }

    private static boolean isWhole(InstancesDocument found, int instances) {
        CoverageDocument coverage = Objects.requireNonNull(found.coverage());
        return found.instances().size() == instances && !coverage.partial() && coverage.agents() == AGENTS;
    }

    @Test
    @Order(1)
    void findsTheInstancesOfAllGroupsOwnFirstAndByTheirAgentsTags() throws Exception {
        Eventually.until(() -> isWhole(find("web"), AGENTS));
        assertEquals(
                seeker().node().self().name(),
                find("web").instances().getFirst().agentName());
        for (int i = 0; i < AGENTS; i++) {
            // An agent publishes its tags after its services.
            String query = "web?where=number=" + i;
            assertEquals(
                    List.of(agents.get(i).node().self().name()),
                    Eventually.read(() -> find(query).instances(), some -> !some.isEmpty()).stream()
                            .map(InstanceDocument::agentName)
                            .toList());
        }
        assertEquals(
                seeker().node().view().roster().live(),
                find("web?group=true").instances().size());
        assertTrue(isWhole(whole("nothing"), 0));
        assertEquals(List.of(), find("No%20Name").instances());
    }

    @Test
    @Order(2)
    void aLargeServiceIsCountedFilteredAndPagedThroughGathers() throws Exception {
        int all = AGENTS * MANY;
        Eventually.until(
                () -> Objects.equals(all, find("many?most=5").total()) && isWhole(find("many?most=1000"), all));
        for (int i = 0; i < AGENTS; i++) {
            assertEquals(MANY, whole("many?where=number=" + i).instances().size());
        }
        List<InstanceDocument> paged = new ArrayList<>();
        for (String after = ""; after != null; ) {
            InstancesDocument page = whole("many?limit=40" + after);
            paged.addAll(page.instances());
            after = page.next() == null ? null : "&after=" + page.next();
        }
        assertEquals(List.of(all, all), List.of(paged.size(), Set.copyOf(paged).size()));
        assertEquals(all, targets("service=many"));
        assertEquals(MANY, targets("service=many&where=number=3"));
        Requests.assertProblem(400, Requests.to(seeker()).get("/v1/services/many?after=x"));
    }

    @Test
    @Order(3)
    void listsTheServicesOfAllGroups() throws Exception {
        ServicesDocument first = services("limit=1");
        assertEquals(List.of(new ServiceDocument("many", AGENTS * MANY, AGENTS * MANY)), first.services());
        ServicesDocument rest = services("after=" + first.next());
        assertEquals(List.of(new ServiceDocument("web", AGENTS, AGENTS)), rest.services());
        assertNull(rest.next());
    }

    @Test
    @Order(4)
    void theFirstDnsQueryForAServiceOrMemberOfAnotherGroupIsAnswered() throws Exception {
        Sidecar remote = otherGroups().getFirst().getFirst();
        try (DnsClient dns = new DnsClient(remote)) {
            assertFirstQueryIsDenied(remote, dns, ".service.murmur");
            assertEquals(new Response(0, AGENTS), dns.query("web.service.murmur"));
            Member member = seeker().node().self();
            assertEquals(new Response(0, 1), dns.query(member.name() + ".member.murmur"));
            assertEquals(new Response(0, 1), dns.query(Encodings.hex(member.id()) + ".member.murmur"));
            assertFirstQueryIsDenied(remote, dns, ".member.murmur");

            int unknown = 0;
            for (int i = 0; i < 40; i++) {
                dns.send("nobody-" + i + ".member.murmur");
            }
            for (int i = 0; i < 40; i++) {
                unknown += dns.receive().code() == DnsClient.SERVFAIL ? 1 : 0;
            }
            assertTrue(unknown >= 20, "a query beyond the rate limit cannot know, but only " + unknown + " said so");
        }
    }

    /** An agent denies nothing while the tree is changing. Each attempt has a new name, so that it is a first query. */
    private static void assertFirstQueryIsDenied(Sidecar agent, DnsClient dns, String branch) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        Response response = Eventually.read(
                () -> {
                    Eventually.until(() -> isWhole(find(agent, "nothing"), 0));
                    return dns.query("absent-" + attempts.incrementAndGet() + branch);
                },
                received -> received.code() != DnsClient.SERVFAIL);
        assertEquals(new Response(DnsClient.NXDOMAIN, 0), response);
    }

    @Test
    @Order(5)
    void aWatchOfALargeServiceFindsInstancesBeyondTheIndex() throws Exception {
        for (int i = 0; i < AGENTS; i++) {
            try (Events events = Requests.to(seeker()).events("/v1/services/many/watch?where=number=" + i, null)) {
                InstancesDocument first = Eventually.read(
                        () -> Json.read(events.next().data(), InstancesDocument.class),
                        found -> !isPartial(found.coverage()));
                assertEquals(MANY, first.instances().size());
            }
        }
    }

    @Test
    @Order(6)
    @Tag("slow")
    void aWatchSeesAnInstanceComeAndGoWithItsGroupWhileTargetsOutlastThePartialAnswer() throws Exception {
        List<Sidecar> doomed = Collections.min(otherGroups(), Comparator.comparingInt(List::size));
        assertEquals(AGENTS, targets("service=web"));
        try (Events events = Requests.to(seeker()).events("/v1/services/late/watch", null)) {
            assertEquals(
                    List.of(),
                    Json.read(events.next().data(), InstancesDocument.class).instances());
            doomed.getFirst()
                    .registrations()
                    .register(ServiceSpec.read("late", "{port: 80}"))
                    .join();
            awaitInstances(events, 1);
            SWARM.kill(doomed);
            assertTrue(
                    Objects.requireNonNull(awaitInstances(events, 0).coverage()).partial());
        }
        Eventually.until(() -> find("web").instances().size() == AGENTS - doomed.size());
        assertEquals(AGENTS, Eventually.read(() -> targets("service=web"), listed -> listed >= 0));
        try (DnsClient dns = new DnsClient(seeker())) {
            assertEquals(DnsClient.SERVFAIL, dns.query("late.service.murmur").code(), "a lost group may still have it");
        }
    }

    private static InstancesDocument awaitInstances(Events events, int instances) throws IOException {
        while (true) {
            InstancesDocument found = Json.read(events.next().data(), InstancesDocument.class);
            if (found.instances().size() == instances) {
                return found;
            }
        }
    }

    @Test
    @Order(7)
    @Tag("slow")
    void anAgentThatIsCutOffServesWhatItHasAndDeniesNothing() throws Exception {
        int known = find("web").instances().size();
        int others = otherGroups().stream().mapToInt(List::size).sum();
        SWARM.agents().stream()
                .filter(agent -> !agent.equals(seeker()))
                .forEach(agent -> agent.node().kill());
        InstancesDocument stale = Eventually.read(
                () -> find("web"),
                found -> "cut_off"
                        .equals(Objects.requireNonNull(found.coverage()).reason()));
        assertTrue(stale.instances().size() > others && stale.instances().size() <= known, stale.toString());
        Eventually.until(() -> Objects.requireNonNull(find("web").coverage()).ageMillis() > 0);
        assertEquals(-1, targets("service=web"));
        try (DnsClient dns = new DnsClient(seeker())) {
            assertTrue(dns.query("web.service.murmur").answers() > others);
            assertEquals(DnsClient.SERVFAIL, dns.query("unheard.service.murmur").code());
            assertEquals(DnsClient.SERVFAIL, dns.query("unheard.member.murmur").code());
        }
    }
}
