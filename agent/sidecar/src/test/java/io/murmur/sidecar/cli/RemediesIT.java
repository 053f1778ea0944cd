package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.feature.log.SwarmLog;
import io.murmur.sidecar.host.store.DiscardedValue;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.host.store.SavedStates;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InitSwarm;
import io.murmur.sidecar.testing.ShiftedAgent;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Provokes problems in a swarm from {@code murmur init}, runs the commands that they print, and finds them gone. */
@Timeout(120)
class RemediesIT {
    /** The remedies that a test runs, as {@link RemediesTest} names them. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Runs {
        String[] value();
    }

    private final Path folder;
    private final InitSwarm swarm;
    private final Map<String, String> variables = new HashMap<>();

    /** What the operator types for placeholders, and for files in the working directory. */
    private final Map<String, String> typed = new HashMap<>();

    RemediesIT(@TempDir Path folder) {
        this.folder = folder;
        swarm = new InitSwarm(folder);
        typed.put("authority.key", folder + "/ada/authority.key");
        typed.put("agent.request", folder + "/agent.request");
    }

    @AfterEach
    void stopAgents() {
        swarm.close();
    }

    private Sidecar start(String name) throws Exception {
        return swarm.start(name, variables);
    }

    private Sidecar startAdaAndBen() throws Exception {
        start("ada");
        return swarm.join("ben", swarm.token());
    }

    private Path data(String name) {
        return folder.resolve(name).resolve("data");
    }

    private static String reason(Sidecar agent, Trouble trouble) {
        return Eventually.read(() -> agent.node().troubles().reason(trouble), text -> text.contains("`murmur "));
    }

    private static String finding(Sidecar agent, String start) {
        String all = Eventually.read(() -> CommandRun.at(agent, "doctor").out(), out -> out.contains(start));
        return all.substring(all.indexOf(start)).lines().findFirst().orElseThrow();
    }

    /** Returns the words of a text's first command with a name. */
    private String[] command(String text, String name) {
        Matcher printed = Pattern.compile("`murmur (" + name + "[^`>]*)").matcher(text);
        assertTrue(printed.find(), text);
        return Stream.of(printed.group(1).strip().split(" ", -1))
                .map(word -> typed.getOrDefault(word, word))
                .toArray(String[]::new);
    }

    private static void awaitWell(Sidecar agent, int size) {
        Eventually.read(
                () -> CommandRun.at(agent, "doctor"),
                run -> run.code() == 0 && run.out().contains("in a swarm of " + size));
    }

    private static void awaitGone(Sidecar agent, Trouble trouble) {
        Eventually.read(() -> agent.node().troubles().reason(trouble), String::isEmpty);
    }

    private void joinAsAdvised(Sidecar agent, String advice, String issuer) throws IOException {
        swarm.stop(agent);
        Matcher emptied = Pattern.compile("empty (\\S+),").matcher(advice);
        if (emptied.find()) {
            Files.move(Path.of(emptied.group(1)), folder.resolve("former"));
            Files.createDirectory(Path.of(emptied.group(1)));
        }
        typed.put("NAME", "new");
        typed.put("TOKEN", CommandRun.soon(swarm.agent(issuer), command(advice, "invite")));
        CommandRun.succeed(command(advice, "join"));
    }

    @Test
    @Runs({"PassportAdvice: join --again --no-start", "PassportAdvice: invite"})
    void anEmptyPassport() throws Exception {
        start("ada");
        swarm.setUp("ben", "join", swarm.token()).expect(0);
        Files.writeString(data("ben").resolve("agent.passport"), "");
        Sidecar ben = start("ben");

        joinAsAdvised(ben, reason(ben, Trouble.PASSPORT), "ada");

        awaitWell(start("ben"), 2);
        for (String diagnostic : RemediesTest.DIAGNOSTIC) {
            CommandRun run = swarm.at("ben", diagnostic.split(" ", -1));
            assertTrue(run.code() == 0 || diagnostic.matches("voters|ledger.*"), run::toString);
        }
    }

    @Test
    @Tag("slow")
    @Runs("PassportAdvice: join --no-start --name")
    void aClone() throws Exception {
        start("ada");
        swarm.setUp("ben", "join", swarm.token()).expect(0);
        try (Stream<Path> files = Files.walk(folder.resolve("ben"))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        folder.resolve("copy").resolve(folder.resolve("ben").relativize(file)));
            }
        }
        Path config = folder.resolve("copy/murmur.yaml");
        Files.writeString(config, Files.readString(config).replace("/ben/", "/copy/"));
        Sidecar ben = start("ben");
        awaitWell(ben, 2);
        variables.put("MURMUR_AGENT_BIND", "127.0.0.1:" + Ports.free());
        Sidecar copy = start("copy");

        joinAsAdvised(copy, reason(copy, Trouble.IDENTITY), "ada");

        awaitWell(start("copy"), 3);
        awaitWell(ben, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void anExpelledAgentBlamesNeitherItsSeedsNorTheNetwork(boolean hasStarted) throws Exception {
        Sidecar ada = start("ada");
        swarm.setUp("ben", "join", swarm.token()).expect(0);
        String id = "%016x".formatted(DiskStore.identity(data("ben")).id());
        if (hasStarted) {
            awaitWell(start("ben"), 2);
        }
        CommandRun.soon(ada, "expel", id, swarm.key());
        Sidecar ben = hasStarted ? swarm.agent("ben") : start("ben");

        String advice = finding(ben, "admission:");
        String all = CommandRun.at(ben, "doctor").out();
        assertFalse(all.matches("(?s).*(seeds:|UDP|network|murmur forget|murmur delegate).*"), all);
        joinAsAdvised(ben, advice, "ada");

        awaitGone(start("ben"), Trouble.ADMISSION);
        swarm.awaitMembers();
    }

    @Test
    @Tag("slow")
    @Runs("SetupCheck: delegate --member --key")
    void aSoleIssuerAndThenARevokedOne() throws Exception {
        Sidecar ben = startAdaAndBen();
        typed.put("NAME", "ben");
        CommandRun.soon(swarm.agent("ada"), command(finding(ben, "issuers: only"), "delegate"));
        Eventually.read(() -> CommandRun.at(ben, "doctor").out(), out -> !out.contains("issuers:"));
        swarm.leave(swarm.agent("ada"));
        Sidecar cleo = swarm.join("cleo", CommandRun.soon(ben, "invite"));
        variables.put(
                "MURMUR_AGENT_JOIN", "127.0.0.1:" + ben.node().self().address().port());
        awaitWell(start("ada"), 3);
        CommandRun.soon(swarm.agent("ada"), "revoke", "--member=ben", "--force", swarm.key());
        String advice = finding(cleo, "the issuer of its passport is revoked");
        swarm.stop(ben);
        variables.clear();

        joinAsAdvised(cleo, advice, "ada");

        start("cleo");
        swarm.awaitMembers();
        awaitGone(swarm.agent("cleo"), Trouble.ADMISSION);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    @Runs({
        "CutOffWatch: forget",
        "SwarmCheck: forget",
        "SetupCheck: delegate --member self --key",
        "Admissions: delegate --retire --key"
    })
    void theOnlyOtherMemberIsLost(boolean byDoctor) throws Exception {
        Sidecar ben = startAdaAndBen();
        finding(ben, "issuers: only ada");
        try (SwarmLog log = new SwarmLog()) {
            ben.add(log.start(ben.node(), ben.voting().board()::view));
            swarm.kill(List.of(swarm.agent("ada")));
            typed.put("MEMBER", "ada");

            String advice = byDoctor ? finding(ben, "tombstones: held") : reason(ben, Trouble.ISOLATED);
            CommandRun.at(ben, command(advice, "forget")).expect(0);
            CommandRun.soon(ben, command(finding(ben, "issuers: this agent"), "delegate"));
            CommandRun.soon(ben, command(finding(ben, "is not live"), "delegate"));
            Eventually.read(() -> CommandRun.at(ben, "doctor").out(), out -> !out.contains("--retire"));

            awaitWell(ben, 1);
        }
    }

    @Test
    @Tag("slow")
    @Runs({"TreeTroubles: forget --group", "SwarmCheck: forget --group"})
    void aLostGroup() throws Exception {
        variables.putAll(Map.of("MURMUR_TREE_GROUP_MAX", "4", "MURMUR_TREE_GROUP_MIN", "2"));
        Sidecar ada = start("ada");
        for (String name : List.of("ben", "cleo", "dan", "eve")) {
            swarm.setUp(name, "join", swarm.token()).expect(0);
            start(name);
        }
        swarm.awaitTree();
        swarm.groups().stream().filter(group -> !group.contains(ada)).forEach(swarm::kill);

        String[] forget = command(reason(ada, Trouble.LOST), "forget");
        assertEquals(List.of(forget), List.of(command(finding(ada, "lost group:"), "forget")));
        CommandRun.at(ada, forget).expect(0);

        awaitWell(ada, swarm.size());
    }

    @Test
    @Tag("slow")
    @Runs("KeyRotation: reload")
    void aKeyThatCannotBeSaved() throws Exception {
        Sidecar ben = startAdaAndBen();
        Files.delete(data("ben").resolve("swarm.key"));
        var _ = swarm.at("ada", "keys", "add");
        String advice = reason(ben, Trouble.KEYRING);

        Files.copy(data("ada").resolve("swarm.key"), data("ben").resolve("swarm.key"));
        CommandRun.at(ben, command(advice, "reload")).expect(0);

        awaitWell(ben, 2);
    }

    @Test
    @Tag("slow")
    @Runs("OwnDelegation: delegate --key --member self")
    void aMissingDelegation() throws Exception {
        Files.delete(data("ada").resolve(DelegationFile.NAME));
        Sidecar ada = start("ada");

        CommandRun.at(ada, command(reason(ada, Trouble.DELEGATION), "delegate")).expect(0);

        awaitWell(ada, 1);
    }

    @Test
    @Tag("slow")
    @Runs({"PassportAdvice: request", "PassportAdvice: ca issue --key"})
    void aVotersPassportEndsSoon() throws Exception {
        Path file = data("ada").resolve("agent.passport");
        Authority past = new Authority(
                SwarmFile.AUTHORITY_KEY.read(folder.resolve("ada/authority.key")),
                InstantSource.offset(InstantSource.system(), Duration.ofDays(-80)),
                new SecureRandom());
        SwarmFile.PASSPORT.replace(
                file,
                past.issue(
                        PassportRequest.of(DiskStore.identity(data("ada")), "ada"), "blue", 3, Duration.ofDays(100)));
        Sidecar ada = start("ada");
        String advice = reason(ada, Trouble.RENEWAL);

        Files.writeString(
                folder.resolve("agent.request"),
                CommandRun.at(ada, command(advice, "request")).expect(0));
        CommandRun.succeed(command(advice, "ca issue"));
        Files.copy(folder.resolve("agent.passport"), file, StandardCopyOption.REPLACE_EXISTING);

        awaitWell(ada, 1);
        assertEquals(3, SwarmFile.PASSPORT.read(file).weight());
    }

    @Test
    @Tag("slow")
    @Runs({"RenewalTrouble: invite --uses --ttl", "RenewalTrouble: invite delete"})
    void aJoinTokenEndsSoon() throws Exception {
        try (ShiftedAgent agent = new ShiftedAgent(folder, "later")) {
            agent.setUp("init");
            agent.start();
            Eventually.read(() -> agent.command("invite", "--ttl=30d"), run -> run.code() == 0);
            // The issuer notes that a token is long-lived at its next tick, in which it also checks its delegation.
            Path delegation = Files.move(agent.file(DelegationFile.NAME), folder.resolve("aside"));
            Eventually.read(() -> agent.command("health").out(), out -> out.contains("murmur delegate"));
            Files.move(delegation, agent.file(DelegationFile.NAME), StandardCopyOption.REPLACE_EXISTING);
            Eventually.read(() -> agent.command("doctor"), run -> run.code() == 0);
            agent.setDay(24);
            String advice = Eventually.read(() -> agent.command("health").out(), out -> out.contains("invite delete"));
            typed.putAll(Map.of("N", "5", "DURATION", "30d"));

            agent.command(command(advice, "invite --")).expect(0);
            agent.command(command(advice, "invite delete")).expect(0);

            Eventually.read(() -> agent.command("doctor"), run -> run.code() == 0);
        }
    }

    @Test
    @Tag("slow")
    @Runs("Tokens: token --file")
    void aMissingTokenFile() throws Exception {
        Path file = folder.resolve("tokens");
        CommandRun.succeed("token", "app", "read", "--file=" + file);
        variables.put("MURMUR_API_TOKENS", file.toString());
        Sidecar ada = start("ada");
        Files.delete(file);
        typed.putAll(Map.of("NAME", "app", "ROLE", "read"));

        CommandRun.succeed(command(reason(ada, Trouble.TOKENS), "token"));

        awaitGone(ada, Trouble.TOKENS);
        String socket = CommandRun.at(ada, "invite").expectError(1).strip().replaceFirst(".*--api ", "");
        CommandRun.at(socket.replace("$HOME/.murmur/swarm", folder + "/ada"), "invite")
                .expect(0);
    }

    @Test
    @Tag("slow")
    @Runs("DiscardedWatch: discarded --drop")
    void discardedValues() throws Exception {
        try (DiskStore store = DiskStore.open(data("ada"), 1 << 20, Duration.ofDays(1), new Troubles())) {
            Entry entry = Entry.put(new Origin(1, 2, Scope.SWARM), new byte[] {'k'}, new byte[1], new Hasher());
            store.discarded().add(List.of(new DiscardedValue(entry, null, System.currentTimeMillis())), 1 << 20);
            store.track(() -> SavedStates.of(State.of(List.of()), 1));
            store.saved().join();
        }
        Sidecar ada = start("ada");

        CommandRun.at(ada, command(reason(ada, Trouble.DISCARDED), "discarded --"))
                .expect(0);

        awaitWell(ada, 1);
    }

    @Test
    @Runs("DoctorCommand: doctor --config")
    void anAgentThatDoesNotStart() throws IOException {
        Files.delete(data("ada").resolve("swarm.key"));
        typed.put("FILE", folder + "/ada/murmur.yaml");
        String advice = CommandRun.at("unix:" + data("ada").resolve("api.sock"), "doctor")
                .expect(1);

        assertTrue(CommandRun.of(command(advice, "doctor")).expect(1).contains("swarm.key"));
    }
}
