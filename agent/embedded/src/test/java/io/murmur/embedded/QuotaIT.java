package io.murmur.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.quota.Quota;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.program.Scope;
import io.murmur.program.Settings;
import io.murmur.protocol.testing.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The example of the guide: one class, simulated at 100,000 agents and then embedded. */
@Timeout(600)
class QuotaIT {
    private static final int AGENTS = 100_000;
    private static final int CAPACITY = 200_000;

    @Test
    @Tag("slow")
    void aHundredThousandSimulatedAgentsShareTheCapacity(@TempDir Path directory) throws Exception {
        Path result = directory.resolve("result.json");
        Path output = directory.resolve("output");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx3g",
                "-XX:+UseParallelGC",
                "-XX:+UseCompactObjectHeaders",
                "-cp",
                System.getProperty("java.class.path"),
                "io.murmur.sim.Main"));
        command.addAll(List.of("--agents", Integer.toString(AGENTS), "--topology", "hierarchical", "--seed", "1"));
        command.addAll(List.of("--program", Quota.class.getName(), "--set", "capacity=" + CAPACITY));
        command.addAll(List.of(
                "--set", "busy=0.01", "--bootstrap", "elected", "--duration", "6s", "--json", result.toString()));
        Process simulator = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertEquals(0, simulator.waitFor(), Files.readString(output));
        } finally {
            simulator.destroyForcibly();
        }
        JsonNode run = new ObjectMapper().readTree(result.toFile());
        assertTrue(run.findPath("figures").at("/shares received/sum").asLong() >= AGENTS);
        long allowed = run.findPath("figures").at("/allowed/sum").asLong();
        // each busy agent rounds down by less than 1
        assertTrue(allowed > CAPACITY - AGENTS / 50 && allowed <= CAPACITY, run.findPath("figures")::toString);
    }

    @Test
    void embeddedAgentsFollowTheirDemandAndOutliveTheirLeader() throws Exception {
        try (Agents agents = new Agents()) {
            Map<EmbeddedAgent, Quota> swarm = new LinkedHashMap<>();
            for (String name : List.of("ada", "ben", "cleo", "dan")) {
                Quota quota = new Quota(Settings.of(Map.of("capacity", "600", "period", "500ms")));
                swarm.put(
                        agents.start(agents.builder(name)
                                .topology(Topology.HIERARCHICAL)
                                .program(quota)),
                        quota);
            }
            for (Map.Entry<EmbeddedAgent, Quota> each : swarm.entrySet()) {
                each.getKey().run(context -> each.getValue().demand(context, 300));
            }
            awaitAllowances(swarm, List.of(150L, 150L, 150L, 150L));

            EmbeddedAgent leader = Eventually.read(() -> leaders(swarm), found -> found.size() == 1)
                    .getFirst();
            leader.close();
            swarm.remove(leader);
            awaitAllowances(swarm, List.of(200L, 200L, 200L));

            Map.Entry<EmbeddedAgent, Quota> first = swarm.entrySet().iterator().next();
            first.getKey().run(context -> first.getValue().demand(context, 1_800));
            awaitAllowances(swarm, List.of(450L, 75L, 75L));
        }
    }

    private static void awaitAllowances(Map<EmbeddedAgent, Quota> swarm, List<Long> wanted)
            throws InterruptedException {
        try {
            Eventually.read(() -> allowances(swarm), wanted::equals);
        } catch (AssertionError e) {
            List<String> views = new ArrayList<>();
            for (EmbeddedAgent agent : swarm.keySet()) {
                views.add(agent.call(context -> "%s: leads %s, %d members, share %s"
                        .formatted(
                                context.name(),
                                context.leads(Scope.SWARM),
                                context.members(),
                                context.get("quota/share"))));
            }
            throw new AssertionError(e.getMessage() + "; " + views, e);
        }
    }

    private static List<Long> allowances(Map<EmbeddedAgent, Quota> swarm) throws InterruptedException {
        List<Long> allowances = new ArrayList<>();
        for (Map.Entry<EmbeddedAgent, Quota> each : swarm.entrySet()) {
            allowances.add(each.getKey().call(_ -> each.getValue().allowance()));
        }
        return allowances;
    }

    private static List<EmbeddedAgent> leaders(Map<EmbeddedAgent, Quota> swarm) throws InterruptedException {
        List<EmbeddedAgent> leaders = new ArrayList<>();
        for (EmbeddedAgent agent : swarm.keySet()) {
            if (agent.call(context -> context.leads(Scope.SWARM))) {
                leaders.add(agent);
            }
        }
        return leaders;
    }
}
