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
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LivePageScenarioTest {
    private static final int AGENTS = 500;

    /** A client that, like a browser, builds its picture from the events alone. */
    private static final class Viewer {
        private final BufferedReader events;
        private byte[] pixels = new byte[0];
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
                pixels = new byte[data.get("agents").asInt()];
            }
            apply(pixels, Base64.getDecoder().decode(data.get("changes").asText()));
            return data;
        }
    }

    private static void apply(byte[] pixels, byte[] changes) {
        int[] at = {0};
        int agent = 0;
        while (at[0] < changes.length) {
            agent += number(changes, at);
            int end = agent + number(changes, at);
            Arrays.fill(pixels, agent, end, changes[at[0]++]);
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
        Scenario update = Scenario.update(agents, 3, TimingKind.LOCKSTEP, 0);
        RunRecorder recorder = new RunRecorder(List.of(page.listener()), update);
        Simulation.run(
                update,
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
        byte[] all = new byte[2 * AGENTS];
        Arrays.fill(all, LivePicture.HOLDS);
        assertArrayEquals(all, viewer.pixels);
    }

    @Test
    void applyingTheChangesYieldsTheNewPicture() {
        Random random = new Random(7);
        for (int round = 0; round < 200; round++) {
            byte[] before = new byte[1 + random.nextInt(700)];
            byte[] now = new byte[before.length];
            for (int i = 0; i < now.length; i++) {
                before[i] = (byte) random.nextInt(2);
                now[i] = (byte) (random.nextInt(200) < round ? random.nextInt(4) : before[i]);
            }
            byte[] page = before.clone();
            apply(page, PixelChanges.diff(before, now));
            assertArrayEquals(now, page);
            assertArrayEquals(now, before, "the first picture is updated in place");
        }
    }

    @Test
    void rejectsForeignHostsUnknownPathsAndAPortInUse() throws IOException {
        try (LivePage page = new LivePage(0)) {
            assertTrue(get(page, "/", "localhost").startsWith("HTTP/1.1 200"));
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
