package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.identity.Passport;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.ShiftedAgent;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A swarm from {@code murmur init} lives through 400 days, in which its token has long expired. */
@Tag("campaign")
class ShiftedClockIT {
    private static final int STEP_DAYS = 15;
    private static final int DAYS = 400;

    private final List<ShiftedAgent> agents = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private final String key;
    private final ShiftedAgent ada;
    private final ShiftedAgent ben;
    private final ShiftedAgent cleo;
    private final ShiftedAgent dan;
    private int writes;

    ShiftedClockIT(@TempDir Path folder) throws IOException {
        key = "--key=" + folder.resolve("authority.key");
        for (String name : List.of("ada", "ben", "cleo", "dan")) {
            agents.add(new ShiftedAgent(folder, name));
        }
        ada = agents.get(0);
        ben = agents.get(1);
        cleo = agents.get(2);
        dan = agents.get(3);
    }

    @AfterEach
    void stop() {
        agents.forEach(ShiftedAgent::close);
    }

    @Timeout(3_600)
    @Test
    void noHonestAgentStaysOutAndTheOfflineKeyIsNeededOnce() throws Exception {
        String token = ada.setUp("init", key).replace("murmur join ", "");
        ada.start();
        for (ShiftedAgent agent : List.of(ben, cleo, dan)) {
            var _ = agent.setUp("join", token);
            agent.start();
        }
        awaitSwarm(0);
        ada.command("delegate", "--member=ben", key).assertSuccess();

        int keyUses = 0;
        for (int day = STEP_DAYS; day < DAYS + STEP_DAYS; day += STEP_DAYS) {
            setDay(day);
            awaitSwarm(day);
            if (ada.command("health").out().contains("murmur delegate")) {
                ada.shiftedCommand("delegate", key);
                keyUses++;
            }
            disturb(day);
        }
        assertEquals(1, keyUses);
    }

    private void disturb(int day) throws Exception {
        switch (day) {
            case 15 -> stepAllAndBack(day, day + STEP_DAYS);
            case 60 -> dan.stop();
            case 75, 120 -> rotateKey();
            case 150 -> {
                // Its own issuer and only seed is off, and the key is two rotations on.
                ada.stop();
                dan.start();
                awaitSwarm(day);
                ada.start();
            }
            case 210 -> stepAllAndBack(day, day - STEP_DAYS);
            case 240 -> stepOneAndBack(cleo, day, day + STEP_DAYS);
            case 270 -> stepOneAndBack(ada, day, day - STEP_DAYS);
            case 180, 300, 375 -> restart(agents.get(day % agents.size()));
            default -> {
                return;
            }
        }
        awaitSwarm(day);
    }

    private void restart(ShiftedAgent agent) throws Exception {
        agent.process().kill();
        agent.start();
    }

    private List<ShiftedAgent> running() {
        return agents.stream().filter(ShiftedAgent::isRunning).toList();
    }

    private void setDay(int day) throws IOException {
        for (ShiftedAgent agent : agents) {
            agent.setDay(day);
        }
    }

    /** The clocks stay wrong until every agent has a passport that was issued by them. */
    private void stepAllAndBack(int day, int wrongDay) throws Exception {
        setDay(wrongDay);
        for (ShiftedAgent agent : agents) {
            awaitRenewal(agent);
        }
        setDay(day);
    }

    private static void awaitRenewal(ShiftedAgent agent) throws Exception {
        agent.process().await("a renewal", () -> isNear(agent.passport().issuedMillis(), agent));
    }

    private void stepOneAndBack(ShiftedAgent agent, int day, int wrongDay) throws Exception {
        agent.setDay(wrongDay);
        agent.process().await("a trouble", () -> agent.command("health").out().contains("clock"));
        agent.setDay(day);
    }

    private static boolean isNear(long millis, ShiftedAgent agent) {
        return Math.abs(millis - agent.millis()) < Duration.ofDays(1).toMillis();
    }

    private void rotateKey() throws Exception {
        KeyFile file = new KeyFile(ada.file("swarm.key"));
        String former = Keyring.formatId(Keyring.keyId(file.read().getFirst()));
        ada.command("keys", "add").assertSuccess();
        ada.command("keys", "use", Keyring.formatId(Keyring.keyId(file.read().getLast())))
                .assertSuccess();
        ada.command("keys", "remove", former).assertSuccess();
    }

    /** Waits until each running agent has a valid passport, and has written a key that its neighbour reads. */
    private void awaitSwarm(int day) throws Exception {
        List<ShiftedAgent> running = running();
        for (int i = 0; i < running.size(); i++) {
            ShiftedAgent agent = running.get(i);
            ShiftedAgent reader = running.get((i + 1) % running.size());
            agent.process().await("a valid passport on day " + day, () -> {
                Passport passport = agent.passport().passport();
                return passport.fromMillis() <= agent.millis() && agent.millis() < passport.untilMillis();
            });
            agent.process().await("a write on day " + day, () -> writesOnItsClock(agent));
            String written = "write-" + writes;
            reader.process()
                    .await(
                            agent.name + "'s write on day " + day,
                            () -> reader.command("get", written).code() == 0);
        }
        System.out.println("day " + day + ": " + running.size() + " agents are in, after "
                + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + " s");
    }

    /** Versions never go back, so after a clock was ahead, they prove only that it has reached the day. */
    private boolean writesOnItsClock(ShiftedAgent agent) {
        String name = "write-" + ++writes;
        CommandRun entry =
                agent.command("put", name, "value").code() == 0 ? agent.command("get", name, "--json") : null;
        return entry != null
                && entry.code() == 0
                && Json.read(entry.out(), EntryDocument.class).writtenMillis()
                        > agent.millis() - Duration.ofDays(1).toMillis();
    }
}
