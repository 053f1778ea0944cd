package io.murmur.protocol.wire;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fixes the mark of an ephemeral member, and the bytes of a comparison without its facts. */
class EphemeralFormatTest {
    private final Swarm swarm = Swarm.of(2, Settings.lan(), 1);

    private static Message message(String hex) {
        return new Message.Extension(Bytes.of(HexFormat.of().parseHex(hex.replace(" ", ""))));
    }

    private void receive(String hex) {
        swarm.history().clear();
        swarm.deliver(
                Swarm.address(1),
                0,
                Datagram.from(Swarm.member(1).id(), message(hex)).encoded(),
                0);
        swarm.run(1);
    }

    @Test
    void theFirstIncarnationHasTheMark() {
        assertEquals(0x0000_0100_0000_0000L, Member.following(-1, true));
    }

    @Test
    void theResponseHasTheDigestAndOffersTheLatestEntries() {
        Entry entry = ((Outcome.Written) swarm.put(0, "key", "value")).entry();
        swarm.run(100 * MILLI);
        String time = "%016x".formatted(swarm.nowNanos() / MILLI);
        receive("13 01" + time);
        assertEquals(
                List.of(
                        message("13 02" + time + "%016x".formatted(entry.hash().prefix()) + "00"),
                        new Message.Offer(entry.key().prefix(), entry.version(), entry.owner())),
                swarm.history().sendings().getFirst().sent().messages());
    }

    @ParameterizedTest
    @ValueSource(strings = {"13", "13 01 00", "13 03 0000000000000000", "13 02 0000000000000000 0000000000000000 01"})
    void aMalformedMessageIsRejected(String hex) {
        receive(hex);
        assertEquals(1, swarm.history().count(Event.DatagramRejected.class, _ -> true));
    }
}
