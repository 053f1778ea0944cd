package io.murmur.sidecar.trust.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.testing.Campaign;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.pair.Wire.End;
import io.murmur.sidecar.trust.pair.Wire.Packet;
import io.murmur.sidecar.trust.security.OpenResult;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every altered or random packet is refused with a reason, and changes nothing. */
class AlteredPacketsTest {
    private final SplittableRandom random = new SplittableRandom(36);
    private final Wire wire = new Wire();
    private final End ada = wire.start(1, 3);
    private final End bob = wire.start(2, 3);

    @Test
    void twentyThousandAreRefused() {
        refuses(10_000);
    }

    @Test
    @Tag("campaign")
    void twoMillionAreRefused() {
        refuses(Campaign.runs(1_000_000));
    }

    /** Tries this many envelopes, and as many greetings in authentic envelopes. */
    private void refuses(int count) {
        Map<Object, Integer> reasons = new TreeMap<>(Comparator.comparing(Object::toString));
        for (int done = 0; done < count; done += 500) {
            wire.pass(Cookies.LIFETIME_NANOS);
            List<Packet> handshake = withholdConfirm();
            Bytes confirm = wire.open(handshake.get(2));
            for (int i = 0; i < 500; i++) {
                wire.pass(Wire.SECOND / 200);
                reasons.merge(refusalOfGreeting(i % 2 == 0 ? altered(confirm) : randomGreeting()), 1, Integer::sum);
            }
            assertEquals(List.of(), ada.channel.peers());

            wire.pass(Wire.SECOND);
            wire.deliver(handshake.get(2));
            for (int i = 0; i < 500; i++) {
                reasons.merge(
                        refusalOfEnvelope(
                                altered(handshake.get(Math.min(i % 6, 3)).bytes())),
                        1,
                        Integer::sum);
            }
            wire.deliver(handshake.get(3));
            assertEquals(1, ada.received.size(), "only the genuine datagram arrives");
        }
        System.out.println("refused: " + reasons);
        assertTrue(reasons.keySet().containsAll(List.of(Refusal.GREETING, OpenResult.FORGED, OpenResult.UNPAIRED)));
    }

    /** Starts a handshake, and returns its hello, response, confirm and first datagram. The last two are undelivered. */
    private List<Packet> withholdConfirm() {
        ada.channel.evictIf(_ -> true);
        bob.channel.evictIf(_ -> true);
        ada.received.clear();
        wire.packets.clear();
        bob.probe(ada.address);
        int[] number = {0};
        return wire.settle(_ -> number[0]++ < 2);
    }

    private Refusal refusalOfGreeting(Bytes greeting) {
        ada.refusals.clear();
        wire.inject(bob.address, ada, greeting);
        assertEquals(1, ada.refusals.size(), greeting::toString);
        assertEquals(Refused.UNKNOWN, ada.refusals.getFirst().member());
        return ada.refusals.getFirst().reason();
    }

    private OpenResult refusalOfEnvelope(Bytes envelope) {
        ada.results.clear();
        ada.failures.clear();
        wire.deliver(new Packet(bob.address, ada.address, envelope));
        assertNotEquals(OpenResult.OPENED, ada.results.getFirst(), envelope::toString);
        return ada.results.getFirst();
    }

    /** Returns random fields of any kind. A hello, a reset or a replay report of the right length would be valid. */
    private Bytes randomGreeting() {
        byte[] body = new byte[random.nextInt(800)];
        random.nextBytes(body);
        boolean mayBeValid = body.length == Cookies.BYTES || body.length == Long.BYTES || body.length == 12;
        return Greeting.join(mayBeValid ? Greeting.CONFIRM : random.nextInt(8), Bytes.of(body));
    }

    /** Flips a bit, truncates, extends, or overwrites the tail. */
    private Bytes altered(Bytes original) {
        byte[] bytes = original.toArray();
        int at = random.nextInt(bytes.length);
        switch (random.nextInt(4)) {
            case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
            case 1 -> bytes = Arrays.copyOf(bytes, at);
            case 2 -> bytes = Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(700));
            default -> {
                for (int i = at; i < bytes.length; i++) {
                    bytes[i] ^= (byte) random.nextInt(1, 256);
                }
            }
        }
        return Bytes.of(bytes);
    }
}
