package io.murmur.sidecar.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.ShiftedAgent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Agents from {@code init} and {@code join} return after days. An agent with default settings collects only after an
 * hour of running, so one member has a short retention, and the others adopt its watermark.
 */
@Tag("slow")
@Timeout(600)
class AbsenceIT {
    private static final Map<String, String> COLLECTS_SOON =
            Map.of("MURMUR_GOSSIP_TOMBSTONE", "35s", "MURMUR_MEMBERSHIP_FORGET", "5s", "MURMUR_TREE_FORGET", "20s");
    private static final long POLL_NANOS = 250_000_000;
    private static final String LARGE = "x".repeat(20_000);

    /** The commands for one kind of value, and what a read of it prints. */
    private record Kind(String write, String delete, String read, String shown) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("put plain tea", "delete plain", "get plain", "tea"),
            new Kind("put timed tea --ttl=100d", "delete timed", "list --prefix=timed --json", "endsMillis"),
            new Kind("put large " + LARGE, "delete large", "get large", LARGE),
            new Kind("put --own mood fine", "delete --own mood", "list", "fine"),
            new Kind("counter add jobs 4711", "counter delete jobs", "counter get jobs", "4711"),
            new Kind("set add blocked mal", "set remove blocked mal", "set list blocked", "mal"),
            new Kind("map put owners billing zoe", "map remove owners billing", "map get owners billing", "zoe"));

    private final Path folder;
    private final List<ShiftedAgent> agents = new ArrayList<>();
    private final ShiftedAgent ada;
    private final String token;

    AbsenceIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        ada = new ShiftedAgent(folder, "ada");
        agents.add(ada);
        token = ada.setUp("init").replace("murmur join ", "");
    }

    @AfterEach
    void stop() {
        agents.forEach(ShiftedAgent::close);
    }

    @Test
    void afterThreeDaysAgentsLearnOfEveryDeletion() throws Exception {
        start(ada);
        start(join("ben"));
        List<ShiftedAgent> away = List.of(join("cleo"), join("dan"), join("eve"));
        deleteWhileAway(away, 3);
        await(ada, "proof plain --json", "\"deleted\"");
        returnOneAndThenTheRest(away);
        for (ShiftedAgent agent : away) {
            await(agent, "discarded --json", "\"total\":0");
            assertFalse(run(agent, "health").out().contains("discarded"));
        }
        await(ada, "doctor", "may be away for 30 days");
    }

    @Test
    void afterFortyDaysNoKeyReturnsUnlessItIsRestored() throws Exception {
        start(ada);
        start(collecting(join("ben")));
        ShiftedAgent cleo = join("cleo");
        ShiftedAgent dan = join("dan");
        ShiftedAgent eve = join("eve");
        List<ShiftedAgent> away = List.of(cleo, dan, eve);
        deleteWhileAway(away, 40);
        awaitCollection();
        returnOneAndThenTheRest(away);
        away.forEach(agent -> await(agent, "health", "discarded " + KINDS.size() + " values"));
        await(cleo, "doctor", "`murmur discarded`");

        assertEquals(KINDS.size() + " dropped", run(dan, "discarded --drop").assertSuccess());
        assertFalse(run(dan, "health").out().contains("discarded"));

        cleo.stop();
        start(cleo);
        await(cleo, "discarded", "owners/billing");
        assertEquals("1 restored", run(cleo, "discarded --restore --prefix=pla").assertSuccess());
        run(cleo, "discarded --restore").assertSuccess();
        agents.forEach(agent -> KINDS.forEach(kind -> await(agent, kind.read, kind.shown)));
        await(eve, "discarded --json", "\"total\":0");
    }

    @Test
    void aSwarmThatWasOffForFortyDaysRegainsEveryValue() throws Exception {
        start(ada);
        ShiftedAgent ben = join("ben");
        ShiftedAgent cleo = join("cleo");
        ShiftedAgent empty = collecting(join("dan"));
        start(ben, cleo);
        writeAll();
        ada.stop();
        run(cleo, "put late tea --copies=2").assertSuccess();
        cleo.stop();
        ben.stop();
        setDay(40);

        empty.start();
        await(empty, "health --json", "status");
        start(ada);
        writeAndDeleteLast();
        awaitCollection();
        start(ben);
        start(cleo);
        for (ShiftedAgent agent : agents) {
            await(agent, "get late", "tea");
            KINDS.forEach(kind -> await(agent, kind.read, kind.shown));
            await(agent, "discarded --json", "\"total\":0");
        }
    }

    @Test
    void aSwarmOfTwoReleasesConvergesAfterAnAbsenceOfEither() throws Exception {
        String old = MixedAgents.oldClassPath();
        start(ada);
        ShiftedAgent ben = collecting(join("ben"));
        List<ShiftedAgent> away = List.of(join("cleo"), join("dan"));
        ben.useRelease(old);
        away.getFirst().useRelease(old);
        start(ben);
        deleteWhileAway(away, 40);
        awaitCollection();
        returnOneAndThenTheRest(away);
    }

    private void deleteWhileAway(List<ShiftedAgent> away, int days) throws Exception {
        start(away.toArray(ShiftedAgent[]::new));
        writeAll();
        for (ShiftedAgent agent : away) {
            agent.stop();
        }
        setDay(1);
        for (ShiftedAgent agent : away) {
            // Another swarm's name cuts the agent off, and it would then wait a minute for a peer when it stops.
            Map<String, String> cutOff = Map.of("MURMUR_SWARM_ID", agent.name, "MURMUR_API_DRAIN", "1s");
            agent.variables().putAll(cutOff);
            agent.start();
            agent.variables().keySet().removeAll(cutOff.keySet());
        }
        for (ShiftedAgent agent : away) {
            await(agent, "put offline/" + agent.name + " tea", "version");
            agent.stop();
        }
        KINDS.forEach(kind -> run(ada, kind.delete).assertSuccess());
        writeAndDeleteLast();
        setDay(days);
    }

    private void writeAll() {
        run(ada, "put kept tea").assertSuccess();
        KINDS.forEach(kind -> run(ada, kind.write).assertSuccess());
        running().forEach(agent -> KINDS.forEach(kind -> await(agent, kind.read, kind.shown)));
        awaitSameState();
    }

    private void writeAndDeleteLast() {
        await(ada, "put last tea", "version");
        run(ada, "delete last").assertSuccess();
        running().forEach(agent -> await(agent, "proof last --json", "\"deleted\""));
    }

    private void awaitCollection() {
        running().forEach(agent -> await(agent, "proof last --json", "\"absent\""));
    }

    private void returnOneAndThenTheRest(List<ShiftedAgent> away) throws IOException {
        for (List<ShiftedAgent> together : List.of(away.subList(0, 1), away.subList(1, away.size()))) {
            start(together.toArray(ShiftedAgent[]::new));
            awaitSameState();
            for (ShiftedAgent agent : running()) {
                together.forEach(writer -> await(agent, "get offline/" + writer.name, "tea"));
                await(agent, "get kept", "tea");
                KINDS.forEach(kind ->
                        assertFalse(run(agent, kind.read).out().contains(kind.shown), agent.name + ": " + kind.read));
            }
        }
    }

    /** Equal proofs have equal roots. */
    private void awaitSameState() {
        var _ = Eventually.read(
                () -> {
                    LockSupport.parkNanos(POLL_NANOS);
                    return running().stream()
                            .map(agent -> run(agent, "proof kept --json").out())
                            .distinct()
                            .toList();
                },
                proofs -> proofs.size() == 1 && proofs.getFirst().contains("present"));
    }

    private ShiftedAgent join(String name) throws IOException {
        ShiftedAgent agent = new ShiftedAgent(folder, name);
        var _ = agent.setUp("join", token);
        agents.add(agent);
        return agent;
    }

    private static ShiftedAgent collecting(ShiftedAgent agent) {
        agent.variables().putAll(COLLECTS_SOON);
        return agent;
    }

    private void start(ShiftedAgent... together) throws IOException {
        for (ShiftedAgent agent : together) {
            agent.start();
        }
        for (ShiftedAgent agent : together) {
            await(agent, "health --json", "\"ready\":true");
        }
    }

    private List<ShiftedAgent> running() {
        return agents.stream().filter(ShiftedAgent::isRunning).toList();
    }

    private void setDay(int day) throws IOException {
        for (ShiftedAgent agent : agents) {
            agent.setDay(day);
        }
    }

    private static CommandRun run(ShiftedAgent agent, String command) {
        return agent.command(command.split(" ", -1));
    }

    private static void await(ShiftedAgent agent, String command, String shown) {
        var _ = Eventually.read(
                () -> {
                    CommandRun run = run(agent, command);
                    LockSupport.parkNanos(run.out().contains(shown) ? 0 : POLL_NANOS);
                    return Map.entry(agent.name + ": " + command, run);
                },
                last -> last.getValue().out().contains(shown));
    }
}
