package io.murmur.protocol.flow;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Agent 0 has an application that writes as fast as it may. */
class WriteWindowTest {
    private static final int AGENTS = 5;
    private static final Outcome BUSY = new Outcome.Rejected(WriteRejection.BUSY);

    /** What the application offers in a second. */
    private static final int OFFERED = 1_000;

    private final Swarm swarm = Swarm.of(AGENTS, Settings.lan(), 7);
    private int written;

    /** Returns the writes that were accepted. */
    private int flood(int seconds) {
        int before = written;
        for (int step = 0; step < seconds * 20; step++) {
            for (int i = 0; i < OFFERED / 20; i++) {
                written += swarm.put(0, "noise/" + written % 500, "v") instanceof Outcome.Written ? 1 : 0;
            }
            swarm.run(50 * MILLI);
            swarm.history().clear();
        }
        return written - before;
    }

    /** These agents answer probes, and confirm no entry. So do liars, and those with a long backlog. */
    private void neverConfirm(IntPredicate agents) {
        swarm.rewriting((from, _, bytes) -> agents.test(from) ? withoutFragments(bytes) : bytes);
    }

    private static Bytes withoutFragments(Bytes bytes) {
        Datagram d = Datagram.decoded(bytes);
        List<Message> rest = d.messages().stream()
                .filter(message -> !(message instanceof Message.Fragment))
                .toList();
        return new Datagram(d.sender(), d.group(), d.reach(), d.roster(), d.watermark(), d.root(), rest).encoded();
    }

    private void closeWindow() {
        neverConfirm(agent -> agent > 0);
        flood(8);
        while (swarm.put(0, "noise/0", "v") instanceof Outcome.Written) {
            written++;
        }
    }

    @Test
    void aWriterThatTheOthersKeepUpWithIsNotSlowed() {
        assertEquals(5 * OFFERED, flood(5));
        assertTrue(swarm.agent(0).writeLag().nanos() < 400 * MILLI);
    }

    @Test
    void aWriterIsSlowedButNeverStoppedIfMostAgentsAreBehind() {
        neverConfirm(agent -> agent > 0);
        flood(15);
        int accepted = flood(4);
        assertTrue(accepted >= 64 && accepted < OFFERED, accepted + " writes");
        assertTrue(swarm.agent(0).writeLag().nanos() >= 2 * SECOND);

        neverConfirm(_ -> false);
        flood(5);
        assertEquals(OFFERED, flood(1));
    }

    @Test
    void oneSlowOrLyingAgentDoesNotSlowAWriter() {
        neverConfirm(agent -> agent == 1);
        assertEquals(8 * OFFERED, flood(8));
    }

    @Test
    void theRoundTripsOfOneAgentDoNotSlowAWriter() {
        swarm.rewriting((from, to, bytes) -> {
            if (from != 1) {
                return bytes;
            }
            swarm.deliver(Swarm.address(from), to, bytes, 180 * MILLI);
            return Bytes.of(new byte[0]);
        });
        for (int step = 0; step < 200; step++) {
            for (int i = 0; i < 20; i++) {
                written += swarm.put(0, "noise/" + written % 500, new byte[900]) instanceof Outcome.Written ? 1 : 0;
            }
            swarm.run(10 * MILLI);
            swarm.history().clear();
        }
        assertTrue(written > 3_500, written + " writes");
    }

    @Test
    void deadAgentsDoNotSlowAWriter() {
        IntStream.range(2, AGENTS).forEach(swarm::crash);
        assertEquals(8 * OFFERED, flood(8));
    }

    @Test
    void aWriterThatIsCutOffIsNotSlowed() {
        swarm.network().only((from, to) -> from != 0 && to != 0);
        int accepted = flood(4);
        assertTrue(accepted > 3 * OFFERED, accepted + " writes");
    }

    @Test
    void aQuietApplicationWritesBesideTheNoisyOne() {
        closeWindow();
        assertInstanceOf(Outcome.Written.class, swarm.put(0, "quiet/key", "v"));
        assertInstanceOf(Outcome.Written.class, swarm.delete(0, "quiet/key"));
        assertInstanceOf(Outcome.Written.class, swarm.put(1, "noise/key", "v"));
        assertEquals(BUSY, swarm.put(0, "noise/0", "v"));
    }

    @Test
    void noOtherLaneIsChargedForANoisyOne() {
        Allowances allowances = new Allowances();
        allowances.charge(1, 1_000, false, 0);
        for (int lane = 2; lane < 2_000; lane++) {
            assertTrue(allowances.isQuiet(lane, 0));
            allowances.charge(lane, 1, false, 0);
        }
        assertFalse(allowances.isQuiet(1, 0));
    }

    @Test
    void manyPrefixesDoNotEvadeTheWindow() {
        closeWindow();
        long accepted = IntStream.range(0, 5_000)
                .filter(i -> swarm.put(0, i + "/key", "v") instanceof Outcome.Written)
                .count();
        assertTrue(accepted <= 8 * Allowances.BURST, accepted + " writes");
    }

    @Test
    void revocationsAreNeverBusyAndOvertakeABacklog() {
        swarm.run(SECOND);
        for (int i = 0; swarm.put(0, i + "/key", new byte[900]) instanceof Outcome.Written; i++) {
            written++;
        }
        List<Writer> self = List.of(new Writer(Swarm.member(0).id(), 0));
        for (int i = 0; i < 2 * Allowances.BURST; i++) {
            byte[] key = OwnedName.of(self, Swarm.bytes(OwnedName.RESERVED + "revocation/" + i))
                    .key();
            swarm.act(
                    0,
                    agent -> assertInstanceOf(
                            Outcome.Written.class, agent.put(swarm.nowNanos(), key, new byte[1], Scope.SWARM)));
        }
        assertTrue(swarm.until(() -> swarm.agent(1).state().marked().size() == 2 * Allowances.BURST, SECOND));
        assertTrue(swarm.agent(1).state().size() - 2 * Allowances.BURST < written / 4);
    }
}
