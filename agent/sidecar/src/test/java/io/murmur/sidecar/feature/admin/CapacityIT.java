package io.murmur.sidecar.feature.admin;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Capacity;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InitSwarm;
import io.murmur.sidecar.testing.KeyFileSource;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All agents of a swarm stop writing at one capacity, which only an operator changes. */
@Timeout(180)
class CapacityIT {
    private static final long MEBI = 1 << 20;
    private static final Map<String, String> HEAP_OF_12_MIB = Map.of("MURMUR_LIMITS_HEAP", "64MiB");

    @TempDir
    private Path folder = Path.of("");

    private static void awaitCapacity(long entryBytes, List<Sidecar> agents) {
        agents.forEach(agent ->
                Eventually.read(() -> agent.node().budget().writable().memoryBytesMax(), bytes -> bytes == entryBytes));
    }

    private static boolean has(Sidecar agent, String name) {
        return new Publisher(agent.node()).current(name) != null;
    }

    /** Writes values of a length until one is rejected, and returns how many fit. */
    private static int fill(Sidecar agent, int length) throws Exception {
        for (int i = 0; ; i++) {
            int status = Requests.to(agent)
                    .put("/v1/entries/" + length + "/" + i, ("%0" + length + "d").formatted(i))
                    .statusCode();
            if (status != 200) {
                assertEquals(507, status);
                return i;
            }
        }
    }

    @Test
    void anyAdminOfAPlainSwarmSetsWhereAllWritersStop() throws Exception {
        try (TestSwarm swarm = new TestSwarm("api: {writeWait: 30s}")) {
            Sidecar first = swarm.start();
            Sidecar second = swarm.start();
            swarm.awaitMembers();
            assertTrue(CommandRun.soon(first, "capacity").contains("These are this agent's limits"));
            assertTrue(CommandRun.at(first, "capacity", "1KiB").expectError(2).contains("from 64KiB"));

            CommandRun.at(first, "capacity", "128KiB", "--large-values=100KiB").expect(0);
            awaitCapacity(128 << 10, swarm.agents());
            assertEquals(2, fill(second, 40_000));
            assertEquals(12, fill(second, 10_000));
            TestSwarm.awaitTrouble(second, Trouble.MEMORY, "the swarm's capacity of 128 KiB");

            CommandRun.at(second, "capacity", "1MiB").expect(0);
            awaitCapacity(MEBI, swarm.agents());
            CommandRun.at(first, "put", "later", "x".repeat(10_000)).expect(0);
            Eventually.until(() -> !has(first, SwarmCapacity.CHANGED));
            assertTrue(has(second, SwarmCapacity.CHANGED));
        }
    }

    @Test
    void aSmallAgentJoinsAndIsNamedWithARemedyThatWorks() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", Map.of("MURMUR_LIMITS_HEAP", "128MiB"));
            swarm.setUp("ben", "join", swarm.token()).expect(0);
            Sidecar ben = swarm.start("ben", HEAP_OF_12_MIB);

            Eventually.read(
                    () -> CommandRun.at(ada, "doctor"),
                    run -> run.code() == 0 && run.out().contains("warning: ben at"));
            assertEquals(new Capacity(32 * MEBI, 16 * MEBI), ben.node().budget().swarm());
            assertEquals(12 * MEBI, ben.node().budget().writable().memoryBytesMax(), "a setting still applies");
            assertTrue(Requests.to(ben).get("/v1/health").body().contains("\"ok\""));

            String[] remedy = CommandRun.soon(ben, "doctor")
                    .replaceFirst("(?s).*`murmur (capacity [^`]+)`.*", "$1")
                    .split(" ", -1);
            assertTrue(CommandRun.at(ben, remedy).expectError(1).contains("An issuer"));
            CommandRun.at(ada, remedy).expect(0);
            Eventually.until(() -> !ben.node().budget().isSmall());
        }
    }

    @Test
    void aLargeValueIsReplacedAtTheCapacityUnlessThatTakesMoreRoom() throws Exception {
        try (TestSwarm swarm = new TestSwarm("limits: {contents: 80000B}")) {
            Sidecar agent = swarm.start();
            Requests api = Requests.to(agent);
            String path = "/v1/entries/40000/0";
            assertEquals(2, fill(agent, 40_000));
            for (String letter : List.of("a", "b", "c")) {
                assertEquals(200, api.put(path, letter.repeat(40_000)).statusCode());
                assertTrue(agent.node().budget().contentBytes() <= 120_000);
            }
            assertProblem(507, api.put(path, "d".repeat(40_001)));

            CommandRun.at(agent, "capacity", "1MiB", "--large-values=20KiB").expect(0);
            assertEquals(200, api.put(path, "e".repeat(30_000)).statusCode());
            assertEquals(200, api.put("/v1/entries/twin", "e".repeat(30_000)).statusCode());
            assertProblem(507, api.put(path, "f".repeat(30_000)));
        }
    }

    @Test
    void anAgentWithALoweredSettingIsSmall() throws Exception {
        try (TestSwarm swarm = new TestSwarm("api: {writeWait: 30s}")) {
            Sidecar plain = swarm.start();
            Sidecar bytes = swarm.start("limits: {state: 300KiB}");
            Sidecar count = swarm.start("limits: {entries: 1000}");
            swarm.awaitMembers();
            CommandRun.soon(plain, "capacity", "2MiB");
            awaitCapacity(2 * MEBI, swarm.agents());

            assertFalse(plain.node().budget().isSmall());
            assertTrue(CommandRun.soon(bytes, "capacity").contains("sized for 300 KiB"));
            assertTrue(CommandRun.soon(count, "capacity").contains("sized for 250 KiB"));
            assertTrue(bytes.node().budget().heap().toString().endsWith("but limits.state is 300 KiB"));
            assertTrue(count.node().budget().heap().toString().endsWith("but limits.entries is 1000"));
        }
    }

    @Test
    void aFullAgentSaysWhetherToDeleteMoreOrToWait() throws Exception {
        try (TestSwarm swarm = new TestSwarm("limits: {entries: 100}")) {
            Sidecar agent = swarm.start();
            Requests api = Requests.to(agent);
            fill(agent, 1);
            for (int i = 0; i < 10; i++) {
                assertEquals(200, api.delete("/v1/entries/1/" + i).statusCode());
                if (i == 3 || i == 9) {
                    String advice = i == 3 ? "a sixteenth of the limit; deleted keys take 4 %" : "wait about a minute";
                    assertTrue(api.put("/v1/entries/new", "x").body().contains(advice), advice);
                    TestSwarm.awaitTrouble(agent, Trouble.MEMORY, advice);
                }
            }
        }
    }

    @Test
    void anAgentWithRoomAgainNoLongerSaysThatItRejectsWrites() throws Exception {
        try (TestSwarm swarm = new TestSwarm("limits: {state: 200KiB}")) {
            Sidecar agent = swarm.start();
            fill(agent, 4_000);
            TestSwarm.awaitTrouble(agent, Trouble.MEMORY, "it rejects writes");
            // To between 14/16 and 15/16, where the problem stays.
            for (int i = 0; agent.node().budget().fill() > 15 / 16.0; i++) {
                assertEquals(
                        200, Requests.to(agent).delete("/v1/entries/4000/" + i).statusCode());
            }
            TestSwarm.awaitTrouble(agent, Trouble.MEMORY, "nearly full");
        }
    }

    @Test
    void aMisspeltFieldChangesNothing() throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar agent = swarm.start();
            var response = Requests.to(agent).put("/v1/capacity", "{\"entryBytes\": 1048576, \"largeValuesBytes\": 1}");
            assertProblem(400, response);
            assertTrue(response.body().contains("largeValuesBytes"), response::body);
            assertNull(agent.node().budget().swarm());
        }
    }

    @Test
    void aMemberWithoutAPermitCannotChangeIt() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", HEAP_OF_12_MIB);
            Sidecar liar = swarm.join("liar", swarm.token());
            awaitCapacity(12 * MEBI, List.of(liar));

            CapacityRecord forged = new CapacityRecord(Capacity.of(MEBI), System.currentTimeMillis(), null);
            Outcome outcome = new Publisher(liar.node())
                    .writeOnce(SwarmCapacity.CHANGED, forged.encode(), Lifetime.FOREVER)
                    .join();
            Entry written = assertInstanceOf(Outcome.Written.class, outcome).entry();
            Eventually.until(() -> written.equals(ada.node().view().state().get(written.key())));

            assertTrue(CommandRun.soon(ada, "capacity").contains("of 12 MiB"));
        }
    }

    @Test
    @Tag("slow")
    void aChangeOutlastsRestartsAndTheReplacementOfTheAuthority() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", Map.of());
            swarm.join("ben", swarm.token());
            CommandRun.at(ada, "capacity", "2MiB").expect(0);
            awaitCapacity(2 * MEBI, swarm.agents());
            CommandRun.soon(ada, "ca", "rotate", swarm.key(), "--new=" + folder.resolve("next.key"));

            swarm.stop(ada);
            ada = swarm.start("ada", Map.of());
            awaitCapacity(
                    2 * MEBI,
                    List.of(
                            ada,
                            swarm.join("cleo", CommandRun.soon(ada, "invite").strip())));
        }
    }

    private Sidecar startIssuer(TestSwarm swarm, int number, String name, String bind) throws Exception {
        CommandRun.succeed(
                "join",
                "--no-start",
                "--token-file=" + folder.resolve("secret/issuer-" + number + ".token"),
                "--name=" + name,
                "--dir=" + folder.resolve(name),
                "--bind=" + bind,
                "--api=127.0.0.1:0");
        return swarm.start(KeyFileSource.in(folder.resolve(name), Map.of()));
    }

    private List<String> initSecret() {
        List<String> binds = List.of("127.0.0.1:" + Ports.free(), "127.0.0.1:" + Ports.free());
        CommandRun.succeed(
                "init",
                "--secret=" + folder.resolve("secret"),
                "--key=" + folder.resolve("authority.key"),
                "--address=" + binds.get(0),
                "--address=" + binds.get(1),
                "--capacity=8MiB");
        return binds;
    }

    @Test
    @Tag("slow")
    void anIssuerOnAnEmptyDiskDoesNotUndoAChange() throws Exception {
        List<String> binds = initSecret();
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar first = startIssuer(swarm, 0, "first", binds.get(0));
            Sidecar second = startIssuer(swarm, 1, "second", binds.get(1));
            awaitCapacity(8 * MEBI, swarm.agents());
            CommandRun.at(first, "capacity", "2MiB").expect(0);
            Eventually.until(() -> has(second, SwarmCapacity.CHANGED) && !has(second, SwarmCapacity.INITIAL));

            swarm.stop(first);
            Sidecar again = startIssuer(swarm, 0, "again", binds.get(0));
            awaitCapacity(2 * MEBI, swarm.agents());
            Eventually.until(() -> !has(again, SwarmCapacity.INITIAL));
        }
    }

    @Test
    @Tag("slow")
    void anIssuersTokenOfAnEarlierReleaseSetsNoCapacity() throws Exception {
        List<String> binds = initSecret();
        Path token = folder.resolve("secret/issuer-0.token");
        Files.writeString(token, Files.readString(token).replaceFirst("(?s)The capacity.*", ""));
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar issuer = startIssuer(swarm, 0, "issuer", binds.get(0));
            assertFalse(Files.exists(folder.resolve("issuer/data/initial.capacity")));
            assertNull(issuer.node().budget().swarm());
        }
    }
}
