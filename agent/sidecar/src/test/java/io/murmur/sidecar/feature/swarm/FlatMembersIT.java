package io.murmur.sidecar.feature.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The list of members in a flat swarm. */
@Timeout(60)
class FlatMembersIT {
    @Test
    void theRosterIsTheWholeSwarmAndIsPagedOnlyOnRequest() throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar ada = swarm.start();
            swarm.start();
            Sidecar leaving = swarm.start();
            swarm.awaitMembers();
            swarm.leave(leaving);
            Requests api = Requests.to(ada);
            Eventually.until(() -> api.get("/v1/members").body().contains("\"status\":\"left\""));

            MembersDocument all = Json.read(api.get("/v1/members").body(), MembersDocument.class);
            assertEquals(List.of(2, 3), List.of(all.live(), all.members().size()));
            assertEquals(new CoverageDocument("swarm", 2, 1, 0, 0, false, null, 0), all.coverage());
            assertNull(all.members().getFirst().group());

            MembersDocument first = Json.read(api.get("/v1/members?limit=2").body(), MembersDocument.class);
            MembersDocument last =
                    Json.read(api.get("/v1/members?after=" + first.next()).body(), MembersDocument.class);
            assertEquals(
                    all.members().stream().map(MemberDocument::id).sorted().toList(),
                    Stream.concat(first.members().stream(), last.members().stream())
                            .map(MemberDocument::id)
                            .toList());
            assertEquals(2, last.live());
            assertNull(last.next());
            assertTrue(CommandRun.at(ada, "members", "--group").expect(0).endsWith("2 live of 3 known\n"));
        }
    }
}
