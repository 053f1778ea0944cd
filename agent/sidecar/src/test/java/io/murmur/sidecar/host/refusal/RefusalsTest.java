package io.murmur.sidecar.host.refusal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.telemetry.metric.FaultyGauge;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RefusalsTest {
    private static final Roster ROSTER =
            Roster.of(List.of(new Member(10, new Address(0, 1, 1), 0, Status.ALIVE, "mal", new Zone("eu/1"))));

    private final Troubles troubles = new Troubles();
    private long now;

    private Refusals after(boolean provenSenders, Refused... events) {
        Refusals refusals = new Refusals(troubles, provenSenders, () -> now);
        List.of(events).forEach(refusals::event);
        refusals.tick(ROSTER);
        return refusals;
    }

    @Test
    void aProofNamesItsSenderForAnHour() {
        Refusals refusals = after(true, new Refused(10, Refusal.IMPERSONATION));
        assertEquals(List.of(new FaultyGauge.Faulty(10, "mal", "eu/1")), refusals.faulty());
        assertTrue(troubles.reason(Trouble.MEMBER).startsWith("mal (000000000000000a) sent a datagram in another"));

        now += Refusals.FAULT_NANOS + 1;
        refusals.tick(ROSTER);
        assertEquals(List.of(), refusals.faulty());
        assertEquals("", troubles.reason(Trouble.MEMBER));
    }

    @Test
    void noMemberIsBlamedForWhatTheNetworkOrAnImpostorCanCause() {
        assertEquals(List.of(), after(true, new Refused(10, Refusal.ACCUSATION)).faulty());
        assertEquals(
                List.of(), after(false, new Refused(10, Refusal.FORGED_ENTRY)).faulty());
        assertEquals("", troubles.reason(Trouble.MEMBER));
    }

    @Test
    void newIdsDoNotDisplaceAFaultyMember() {
        Refusals refusals = after(
                true,
                LongStream.range(10, 1_000)
                        .mapToObj(id -> new Refused(id, Refusal.FORGED_ORDER))
                        .toArray(Refused[]::new));
        assertEquals(
                List.of(10L, 11L, 12L),
                refusals.faulty().stream().map(FaultyGauge.Faulty::id).toList());
    }
}
