package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each command against one agent. The tests share the agent, so each uses its own keys and service names. */
@Timeout(60)
class MurmurIT {
    private static final TestSwarm SWARM = new TestSwarm();

    @BeforeAll
    static void start() {
        SWARM.start("agent: {name: cli}");
    }

    @AfterAll
    static void stop() {
        SWARM.close();
    }

    private static CommandRun run(String... words) {
        return CommandRun.at(SWARM.agents().getFirst(), words);
    }

    private static String ok(String... words) {
        return run(words).expect(0);
    }

    /** Runs a watch until it exits, repeating a change so that one arrives after the watch has connected. */
    private static String watch(Runnable change, String... words) {
        CompletableFuture<String> watch = CompletableFuture.supplyAsync(() -> ok(words));
        Eventually.until(() -> {
            change.run();
            return watch.isDone();
        });
        return watch.join();
    }

    private static String version(String written) {
        return written.substring(written.lastIndexOf(' ') + 1).strip();
    }

    private static void assertContains(String expected, String actual) {
        assertTrue(actual.contains(expected), actual);
    }

    @Test
    void getPrintsWhatPutWrote() {
        run("get", "greeting").expectError(1);
        assertTrue(ok("put", "greeting", "hello you").startsWith("greeting written"));
        assertEquals("hello you\n", ok("get", "greeting"));
    }

    @Test
    void anOptionBeforeASubcommandAppliesToIt() {
        String api = CommandRun.api(SWARM.agents().getFirst());
        assertEquals("3", CommandRun.succeed("counter", "--api", api, "add", "leading", "3"));
        assertContains("\"value\":3", CommandRun.succeed("counter", "--json", "--api=" + api, "get", "leading"));
    }

    @Test
    void anOptionBeforeASubcommandThatLacksItIsRejected() {
        assertContains(
                "--limit", run("jobs", "--limit", "1", "stop", "--team", "a").expectError(2));
    }

    @Test
    void aUsageErrorIsNotFollowedByTheHelp() {
        assertEquals(
                List.of("Run `murmur counter add --help` for usage."),
                run("counter", "add", "leading", "1.5")
                        .expectError(2)
                        .lines()
                        .skip(1)
                        .toList());
    }

    @Test
    void getPrintsALargeValueInFull() {
        String large = "long ".repeat(8_000);
        ok("put", "large", large);
        assertEquals(large + "\n", ok("get", "large"));
    }

    @Test
    void getEncodesTextThatLooksLikeBase64() {
        ok("put", "tricky", "base64:/w==");
        assertEquals("base64:YmFzZTY0Oi93PT0=\n", ok("get", "tricky"));
    }

    @Test
    void putNeedsAValue() {
        assertContains("VALUE or --file", run("put", "valueless").expectError(2));
    }

    @Test
    void putIfAbsentWritesOnlyOnce() {
        ok("put", "once", "first", "--if-absent", "--copies", "1");
        run("put", "once", "second", "--if-absent").expectError(1);
        assertEquals("first\n", ok("get", "once"));
    }

    @Test
    void putIfMatchNeedsTheCurrentVersion() {
        String version = version(ok("put", "guarded", "first"));
        String stale = run("put", "guarded", "second", "--if-match", "1.0").expectError(1);
        assertContains(version, stale);
        run("put", "guarded", "second", "--if-absent", "--if-match", version).expectError(2);
        ok("put", "guarded", "second", "--if-match", version);
        assertEquals("second\n", ok("get", "guarded"));
    }

    @Test
    void putRejectsReservedOwnedKeys() {
        assertContains("murmur/", run("put", "--own", "murmur/voter", "x").expectError(1));
    }

    @Test
    void putRejectsUnknownOrEmptyWriters() {
        run("put", "--writers", "nobody,cli", "plan", "x").expectError(1);
        run("put", "--writers", "", "plan", "x").expectError(1); // as from an unset shell variable
        run("get", "plan").expectError(1);
    }

    @Test
    void deleteRemovesAnEntry() {
        ok("put", "doomed", "x");
        assertTrue(ok("delete", "doomed").startsWith("doomed deleted"));
        run("get", "doomed").expectError(1);
    }

    @Test
    void deleteIfMatchNeedsTheCurrentVersion() {
        String stale = version(ok("put", "rewritten", "first"));
        String current = version(ok("put", "rewritten", "second"));
        run("delete", "rewritten", "--if-match", stale).expectError(1);
        ok("delete", "rewritten", "--if-match", current);
    }

    @Test
    void ifVersionIsASynonymOfIfMatch() {
        String first = version(ok("put", "synonym", "first"));
        String second = version(ok("put", "synonym", "second", "--if-version", first));
        run("delete", "synonym", "--if-version", first).expectError(1);
        ok("delete", "synonym", "--if-version", second);
    }

    @ParameterizedTest
    @CsvSource({
        "delete none, 1",
        "delete --prefix=none, 0",
        "set remove none x, 1",
        "map remove none x, 1",
        "aggregate delete none, 1",
        "service deregister none, 1"
    })
    void ifMissingChoosesTheExitCodeOfADeletionThatFindsNothing(String command, int byDefault) {
        run(command.split(" ", -1)).expect(byDefault);
        run((command + " --if-missing=ok").split(" ", -1)).expect(0);
        run((command + " --if-missing=fail").split(" ", -1)).expect(1);
    }

    @Test
    void ifMissingHidesNoOtherFailure() {
        ok("put", "kept", "x");
        run("delete", "kept", "--if-match=1.0", "--if-missing=ok").expectError(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--ephemeral", "--with-owner"})
    void bothNamesMakeAnEntryEphemeral(String option) {
        assertContains("\"lifetime\":\"owner\"", ok("put", "bound", "x", option, "--json"));
    }

    @Test
    void listShowsEntriesAsJson() {
        ok("put", "listed", "in a list");
        assertContains("\"value\":\"in a list\"", ok("list", "--json"));
    }

    @Test
    void watchPrintsTheRequestedNumberOfChanges() {
        String printed = watch(() -> ok("put", "watched", "x"), "watch", "--prefix", "watched", "--count", "2");
        assertTrue(printed.matches("(put watched = x .*\n){2}"), printed);
    }

    @Test
    void watchResumesAfterAnIdThatItPrinted() {
        String printed = watch(() -> ok("put", "seen", "x"), "watch", "--prefix=seen", "--count=1", "--json");
        ok("put", "missed", "y");
        String id = printed.strip().replaceFirst(".*,\"id\":\"(.*)\"}", "$1");
        assertTrue(ok("watch", "--prefix=missed", "--count=1", "--since", id).startsWith("put missed = y"));
    }

    @Test
    void proofVerifiesUnderEitherRoot() {
        ok("put", "proved", "x");
        assertContains("signed by its owner", ok("proof", "proved", "--verify"));
        assertContains("signed by its owner", ok("proof", "proved", "--under", "swarm", "--verify"));
    }

    @Test
    void proofFailsAgainstAnotherRoot() {
        ok("put", "unproved", "x");
        assertContains(
                "NOT PROVED",
                run("proof", "unproved", "--root", "00".repeat(32)).expect(1));
    }

    @Test
    void convergenceReportsAShareOfTheSwarm() {
        ok("put", "spreading", "x");
        assertContains("% of the swarm", ok("convergence", "spreading"));
    }

    @Test
    void scopeSelectsASeparateEntry() {
        ok("put", "scoped", "for all");
        assertTrue(ok("put", "scoped", "for the group", "--scope", "group").startsWith("scoped written"));

        assertEquals("for the group\n", ok("get", "scoped", "--scope", "group"));
        assertContains("for the group", ok("proof", "scoped", "--scope", "group", "--verify"));
        assertContains("for the group", ok("list", "--scope", "group"));
        assertTrue(ok("delete", "scoped", "--scope", "group").startsWith("scoped deleted"));
        assertEquals("for all\n", ok("get", "scoped"));
    }

    @Test
    void ownSelectsASeparateEntry() {
        assertTrue(ok("put", "--own", "mood", "fine").startsWith("mood written"));

        assertEquals("fine\n", ok("get", "--own", "mood"));
        assertEquals("fine\n", ok("get", "mood", "--of", "cli"));
        run("get", "mood").expectError(1);
        run("get", "mood", "--of", "cli", "--writers", "cli").expectError(2);
        assertContains("of the swarm", ok("convergence", "mood", "--own"));
        assertTrue(ok("delete", "--own", "mood").startsWith("mood deleted"));
    }

    @Test
    void listAndProofNameTheWritersOfAnOwnedKey() {
        ok("put", "--own", "mine", "x");

        String listed = ok("list", "--own");
        assertTrue(listed.lines().anyMatch(line -> line.startsWith("mine ") && line.endsWith(" cli")), listed);
        String proof = ok("proof", "mine", "--own", "--verify");
        assertContains("signed by its owner", proof);
        assertContains("\nwriter ", proof);
    }

    /** {@code --scope} is the default here, and makes the command line fall back to picocli. */
    @Test
    void theFastPathPrintsTheSameAsPicocli() {
        for (String value : List.of("plain", "base64:", "a=b", "", "zwei Wörter")) {
            String fast = ok("put", "same", value);
            String full = ok("put", "same", value, "--scope=swarm");
            assertEquals(full.replaceAll("[0-9.]+", ""), fast.replaceAll("[0-9.]+", ""));
            assertEquals(ok("get", "same", "--scope=swarm"), ok("get", "same"));
        }
        assertEquals(
                run("get", "missing", "--scope=swarm").expectError(1),
                run("get", "missing").expectError(1));
    }

    @Test
    void eventWatchPrintsEventsWithTheGivenName() {
        Runnable send = () -> List.of("other", "deploy").forEach(name -> run("event", name, "v1"));
        String printed = watch(send, "event", "--watch", "deploy", "--count", "1");
        assertTrue(printed.matches("deploy v1  \\(from .*\n"), printed);
    }

    @Test
    void serviceFindListsAnInstanceUntilItIsDeregistered() {
        String registered = ok("service", "register", "web", "--id", "web-1", "--port", "8080", "--tag", "tier=gold");
        assertEquals("web at 127.0.0.1:8080 is registered\n", registered);
        Eventually.until(() -> run("service", "find", "web").code() == 0);

        String found = ok("service", "find", "web", "--where", "tier=gold");
        assertTrue(found.matches("PLACE .*\n127.0.0.1:8080 +cli .* web-1 +good +tier=gold\n"), found);
        run("service", "find", "web", "--where", "tier=tin").expectError(1);
        assertTrue(ok("service", "list").lines().anyMatch(line -> line.matches("web +1 of 1")));

        ok("service", "deregister", "web", "--id", "web-1");
        Eventually.until(() -> run("service", "find", "web").code() == 1);
    }

    @Test
    void serviceBeatNeedsARegisteredInstance() {
        run("service", "beat", "worker").expectError(1);
        run("service", "register", "worker", "--port", "9000", "--ttl", "1m");
        ok("service", "beat", "worker");
        Eventually.until(() -> run("service", "find", "worker").code() == 0);
    }

    @Test
    void serviceRegisterRejectsCheckOptionsWithoutACheck() {
        assertContains(
                "need a --check",
                run("service", "register", "db", "--port", "1", "--every", "1s").expectError(2));
    }

    @Test
    void serviceWatchStartsWithTheCurrentInstances() {
        ok("service", "register", "cache", "--port", "6379");
        Eventually.until(() -> run("service", "find", "cache").code() == 0);
        assertEquals(ok("service", "find", "cache") + "\n", ok("service", "watch", "cache", "--count", "1"));
    }

    @Test
    void membersMarksThisAgent() {
        assertContains("cli *", ok("members"));
    }

    @Test
    void forgetRejectsUnknownAndLiveMembers() {
        assertContains("no member has the name", run("forget", "nobody").expectError(1));
        assertContains(
                "only a dead member can be forgotten", run("forget", "cli").expectError(1));
    }

    @Test
    void leaderWatchStartsWithTheCurrentLeader() {
        try (TestSwarm tree = new TestSwarm()) {
            String api = CommandRun.api(tree.start("{agent: {name: ada}, swarm: {topology: hierarchical}}"));
            Eventually.until(() -> CommandRun.at(api, "leader").code() == 0);

            String printed =
                    CommandRun.at(api, "leader", "--watch", "--count", "1").expect(0);
            assertTrue(printed.matches("ada leads.*, this agent.*\n"), printed);
        }
    }

    @Test
    void healthReportsAReadyAgent() {
        assertTrue(ok("health").startsWith("ready"));
    }

    @Test
    void versionIncludesTheAgentsVersion() {
        assertContains("agent  test", ok("version"));
    }

    @Test
    void theSchemeOfTheApiAddressIsOptional() {
        String api = CommandRun.api(SWARM.agents().getFirst());
        assertEquals(CommandRun.at(api, "version"), CommandRun.at("http://" + api, "version"));
    }

    @Test
    void anUnreachableAgentGivesExitCode3() {
        assertContains(
                "cannot connect to an agent",
                CommandRun.at("http://127.0.0.1:1", "members").expectError(3));
    }

    @Test
    void agentPrintsAndAcceptsTheDefaultConfiguration() {
        String printed = CommandRun.of("agent", "--print-config").expect(0);
        assertContains("newsInterval: 5ms", printed);
        assertTrue(printed.lines().noneMatch(line -> line.matches("\\w+: .*")), "it has only sections");
        assertContains("is valid", CommandRun.of("agent", "--check-config").expect(0));
    }

    @Test
    void agentPrintsTheSettingsOfAValidFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("murmur.yaml"), "agent: {name: ada, zone: eu}");
        String printed = CommandRun.of("agent", "--print-config", "--config=" + file, "--zone=us")
                .expect(0);
        assertContains("name: 'ada'", printed);
        assertContains("zone: 'us'", printed);
        Files.writeString(file, "agent: {nmae: ada}");
        assertContains(
                "nmae",
                CommandRun.of("agent", "--print-config", "--config=" + file).expectError(2));
    }

    @Test
    void agentRejectsANewIdentityWithoutADataDirectory() {
        assertContains(
                "needs a --data-dir", CommandRun.of("agent", "--new-identity").expectError(2));
    }

    @Test
    void agentWithoutAKeyExplainsHowToCreateOne() {
        assertContains(
                "--dev-key", CommandRun.of("agent", "--bind", "127.0.0.1:0").expectError(2));
    }
}
