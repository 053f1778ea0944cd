package io.murmur.sim.live;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.recording.RunRecorder;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import io.murmur.sim.signal.OperationTracer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LivePageScenarioTest {
    private static final int AGENTS = 500;

    /** A client that, like a browser, builds its picture from the events alone. */
    private static final class Viewer {
        private final BufferedReader events;
        private int[] pixels = new int[0];
        private int[] groupOf = new int[0];
        private List<LiveTree.Tile> tiles = List.of();
        private String last = "";

        Viewer(LivePage page) throws IOException {
            events = new BufferedReader(new InputStreamReader(
                    URI.create(page.address() + "changes").toURL().openStream(), StandardCharsets.UTF_8));
        }

        /** Applies the next event and returns its data. */
        JsonNode next() throws IOException {
            last = events.readLine().substring("event: ".length());
            JsonNode data = new ObjectMapper().readTree(events.readLine().substring("data: ".length()));
            assertEquals("", events.readLine());
            if (data.get("fresh").asBoolean()) {
                pixels = new int[data.get("agents").asInt()];
                groupOf = new int[pixels.length];
            }
            if (data.has("tiles")) {
                tiles = List.of(new ObjectMapper().treeToValue(data.get("tiles"), LiveTree.Tile[].class));
                apply(groupOf, Base64.getDecoder().decode(data.get("moves").asText()));
            }
            apply(pixels, Base64.getDecoder().decode(data.get("changes").asText()));
            return data;
        }
    }

    private static void apply(int[] pixels, byte[] changes) {
        int[] at = {0};
        int agent = 0;
        while (at[0] < changes.length) {
            agent += number(changes, at);
            int end = agent + number(changes, at);
            Arrays.fill(pixels, agent, end, number(changes, at));
            agent = end;
        }
    }

    private static int number(byte[] bytes, int[] at) {
        int value = 0;
        int shift = 0;
        while (bytes[at[0]] < 0) {
            value |= (bytes[at[0]++] & 127) << shift;
            shift += 7;
        }
        return value | bytes[at[0]++] << shift;
    }

    private static void play(LivePage page, int agents, long seed) {
        play(page, Scenario.update(agents, 3, TimingKind.LOCKSTEP, 0), seed);
    }

    private static void play(LivePage page, Scenario scenario, long seed) {
        RunRecorder recorder = new RunRecorder(List.of(page.listener()), scenario);
        Simulation.run(
                scenario,
                new Options(seed, 2, 0),
                Progress.NONE,
                OperationTracer.disabled((first, count) -> (agent, nowNanos, event) -> {}),
                recorder);
    }

    @Test
    void aClientReceivesEveryAgentAndTheFinalPicture() throws IOException {
        Viewer viewer;
        try (LivePage page = new LivePage(0)) {
            viewer = new Viewer(page);
            assertEquals(0, viewer.next().get("agents").asInt(), "no run has started");
            play(page, AGENTS, 1);
            while (viewer.next().get("holders").asInt() < AGENTS) {
                assertEquals("picture", viewer.last);
            }
            play(page, 2 * AGENTS, 2);
        }
        JsonNode end = viewer.next();
        while (viewer.last.equals("picture")) {
            end = viewer.next();
        }
        assertEquals("end", viewer.last);
        assertEquals(2, end.get("seed").asInt());
        int[] all = new int[2 * AGENTS];
        Arrays.fill(all, LivePicture.HOLDS);
        assertArrayEquals(all, viewer.pixels);
    }

    @Test
    void aClientSeesGroupsInTheirUnitAndOnlyRunningLeaders(@TempDir Path directory) throws IOException {
        try (LivePage page = new LivePage(0)) {
            for (int roundsMax : new int[] {2, 80}) {
                Path file = Files.writeString(directory.resolve("tree.yaml"), """
                    agents: 300
                    topology: hierarchical
                    roundsMax: %d
                    faults: [{kind: crash, at: 1, share: 0.34, of: leaders}]
                    """.formatted(roundsMax));
                play(page, ScenarioReader.read(file.toString()), 1);
                Viewer viewer = new Viewer(page);
                JsonNode status = viewer.next();

                assertEquals(
                        0.2 * status.get("round").asInt(),
                        status.get("swarmSeconds").asDouble(),
                        1e-9);
                // agents may still remember a unit that has been replaced
                assertEquals(
                        4, viewer.tiles.stream().filter(LiveTree.Tile::live).count());
                int leaders = 0;
                for (int agent = 0; agent < 300; agent++) {
                    assertEquals(viewer.groupOf[agent - agent % 100], viewer.groupOf[agent]);
                    LiveTree.Tile group = viewer.tiles.get(viewer.groupOf[agent] - 1);
                    LiveTree.Tile unit = viewer.tiles.get(group.parent() - 1);
                    assertEquals(new LiveTree.Tile(1, 0, unit.leader(), true), unit);
                    leaders += group.leader() == agent ? 1 : 0;
                }
                int crashed = status.get("stopped").asInt();
                assertTrue(crashed > 0);
                assertEquals(roundsMax == 2 ? 3 - crashed : 3, leaders, "after round " + status.get("round"));
            }
        }
    }

    @Test
    void applyingTheChangesYieldsTheNewPicture() {
        Random random = new Random(7);
        for (int round = 0; round < 200; round++) {
            int[] before = new int[1 + random.nextInt(700)];
            int[] now = new int[before.length];
            for (int i = 0; i < now.length; i++) {
                before[i] = random.nextInt(2);
                now[i] = random.nextInt(200) < round ? random.nextInt(4) * 5_000 : before[i];
            }
            int[] page = before.clone();
            apply(page, PixelChanges.diff(before, now));
            assertArrayEquals(now, page);
            assertArrayEquals(now, before, "the first picture is updated in place");
        }
    }

    @Test
    void rejectsForeignHostsUnknownPathsAndAPortInUse() throws IOException {
        try (LivePage page = new LivePage(0)) {
            assertTrue(get(page, "/", "localhost").startsWith("HTTP/1.1 200"));
            assertTrue(get(page, "/live.js", "localhost").contains("text/javascript"));
            assertTrue(get(page, "/", "other.example").startsWith("HTTP/1.1 403"), "a foreign Host header");
            assertTrue(get(page, "/etc/passwd", "localhost").startsWith("HTTP/1.1 404"));
            int port = URI.create(page.address()).getPort();
            assertThrows(BindException.class, () -> new LivePage(port).close());
        }
    }

    private static String get(LivePage page, String path, String host) throws IOException {
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), URI.create(page.address()).getPort())) {
            OutputStream out = socket.getOutputStream();
            out.write(("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
