package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.event.Audience;
import io.murmur.protocol.event.SwarmEvent;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The largest event reaches 10,000 agents nearly as fast as a small update. */
@Tag("campaign")
class EventSpreadScenarioTest {
    /** An event's key is longer than the key of a simulated update. */
    private static final int KEY_BYTES = 32;

    private static final int ROUNDS_MORE_MAX = 2;

    @TempDir
    private Path directory = Path.of("");

    private int rounds(int seed, String workload) throws IOException {
        Path scenario = Files.writeString(directory.resolve("one.yaml"), "agents: 10000\n" + workload);
        Path result = directory.resolve("out.json");
        StringWriter out = new StringWriter();
        int code = Main.command()
                .setOut(new PrintWriter(out))
                .execute(
                        "--scenario",
                        scenario.toString(),
                        "--seed",
                        Integer.toString(seed),
                        "--json",
                        result.toString());
        assertEquals(0, code, out::toString);
        JsonNode all = new ObjectMapper().readTree(result.toFile()).at("/rounds/p100");
        assertTrue(all.isNumber(), out::toString);
        return all.intValue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anEventIsAtMostTwoRoundsLaterThanALoneUpdate(int seed) throws IOException {
        Bytes payload = Bytes.of(new byte[SwarmEvent.PAYLOAD_BYTES_MAX]);
        int bytes = new SwarmEvent("deploy", payload, Audience.ALL, null).encode().length + KEY_BYTES;
        int update = rounds(seed, "");
        int event = rounds(seed, "workload: {ending: 1, ttlMillis: 10000, valueBytes: " + bytes + "}\n");
        System.out.printf("seed %d: an event takes %d rounds, an update %d%n", seed, event, update);
        assertTrue(event <= update + ROUNDS_MORE_MAX, "an event took " + event + " rounds, an update " + update);
    }
}
