package io.murmur.sidecar.feature.service;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.service.WorkerInstances.Held;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.InBothTopologies;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tags that are lists, and the instances of workers. */
@Timeout(60)
@Tag("slow")
class TagListsIT extends InBothTopologies {
    @Test
    void aListMeetsAConditionOnAnyOfItsItems() throws Exception {
        Sidecar owner = swarm.start("{agent: {name: lister, tags: {skills: [search, code]}}}");
        Requests api = Requests.to(owner);
        Requests other = Requests.to(swarm.start());
        api.put("/v1/services/web", "{\"port\": 80, \"tags\": {\"speaks\": [\"en\", \"de\"]}}");
        api.put("/v1/tags/text", "a, b");
        api.put("/v1/tags/array", "[\"a\", \"b\"]");
        api.send(api.request("/v1/tags/one")
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString("[\"a\"]")));
        assertProblem(400, api.put("/v1/tags/bad", "[\"a\", null]"));
        assertProblem(400, api.put("/v1/tags/bad", "a,b=c"));
        assertEquals(
                Map.of("skills", "search,code", "text", "a,b", "array", "a,b", "one", "a"),
                owner.registrations().localTags().values());

        for (String path : List.of("members?where=", "choose?where=", "services/web?where=speaks=de,")) {
            Eventually.until(() -> other.get("/v1/" + path + "skills=code,skills=search,skills!=cod")
                    .body()
                    .contains("lister"));
            for (String unmet : List.of("skills=cod", "skills!=code", "skills=code,skills=draw")) {
                assertEquals(-1, other.get("/v1/" + path + unmet).body().indexOf("lister"), path + unmet);
            }
        }
    }

    @Test
    void workersReuseTheirIdsAndAreNoTargets() throws Exception {
        Registrations owner = swarm.start().registrations();
        Requests other = Requests.to(swarm.start());
        Held first = owner.workers().hold("search", Map.of(), "");
        Held second = owner.workers().hold("search", Map.of("skills", "a,b"), "");
        Eventually.until(
                () -> other.get("/v1/services/search?where=skills=b").body().contains(second.id()));
        assertEquals(
                "[]",
                Eventually.read(() -> other.get("/v1/targets?service=search"), r -> r.statusCode() == 200)
                        .body()
                        .strip());

        first.close();
        Held third = owner.workers().hold("search", Map.of(), "");
        first.close();
        second.close();

        assertEquals(first.id(), third.id());
        Eventually.until(() -> owner.localInstances().stream()
                .map(instance -> instance.spec().id())
                .toList()
                .equals(List.of(third.id())));
        assertThrows(RegistrationException.class, () -> owner.workers().hold("No Label", Map.of(), ""));
        assertThrows(RegistrationException.class, () -> owner.deregister("search/" + third.id()));
    }
}
