package io.murmur.client;

import static io.murmur.protocol.testing.Eventually.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.client.service.Application;
import io.murmur.client.service.Registration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ApplicationIT {
    @Test
    void itsLatestWritesReturnAfterARestartAndEndWithIt() throws Exception {
        try (LocalSwarm swarm = LocalSwarm.flat(2)) {
            MurmurClient murmur = swarm.client(1);
            Application app = murmur.application();
            app.tag("skills", "none");
            app.tag("skills", List.of("search", "code"));
            app.register(Registration.of("web", 80).withTag("speaks", List.of("en", "de")));
            app.report("queue", 3);
            app.put("key", "old");
            assertThrows(MurmurException.class, () -> app.tag("not a name", "x"));

            int port = swarm.port(1);
            swarm.stop(1);
            swarm.add(port);
            app.put("key", "new");

            assertEquals(Map.of("skills", "search,code"), murmur.tags().get());
            assertEquals(
                    1,
                    murmur.services().find("web", "speaks=de", "skills=code").instances().stream()
                            .filter(instance -> instance.agentName().equals("agent-2"))
                            .count());
            assertEquals("new", murmur.entries().get("key").orElseThrow().text());

            app.close();
            until(() ->
                    murmur.tags().get().isEmpty() && murmur.entries().get("key").isEmpty());
            assertThrows(IllegalStateException.class, () -> app.put("key", "late"));
        }
    }
}
