package io.murmur.sidecar.feature.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.testing.FuzzTarget;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** A connection logs in at most once, under a plain name, and however its bytes are split into reads. */
class LoginFuzzProperties extends FuzzTarget {
    @Override
    protected List<byte[]> seeds() {
        byte[] control = new Login.Control(true, "job-1", Bytes.of(new byte[OwnerKey.SEAL_BYTES])).encode();
        byte[] data = new Login.Data(Bytes.of(new byte[Login.TICKET_BYTES])).encode();
        byte[] twice = ByteBuffer.allocate(control.length + data.length)
                .put(control)
                .put(data)
                .array();
        return List.of(control, data, twice, "GET / HTTP/1.1".getBytes(UTF_8));
    }

    @Override
    protected void check(byte[] input) {
        Login login = Login.read(Bytes.of(input));
        if (login != null) {
            assertEquals(login, Login.read(Bytes.of(login.encode())));
            assertEquals(input.length, login.encode().length);
            assertTrue(
                    !(login instanceof Login.Control control) || control.job().matches("[\\w.@-]{1,64}"));
            assertEquals(List.of(login), outcome(input, input.length));
        }
        List<Object> whole = outcome(input, input.length);
        assertTrue(whole.size() <= 1);
        assertEquals(whole, outcome(input, 1));
    }

    private static List<Object> outcome(byte[] input, int readBytes) {
        List<Object> events = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel(new LoginHandler(new LoginHandler.Logins() {
            @Override
            public IntConsumer control(Channel connection, Login.Control login) {
                events.add(login);
                return _ -> {};
            }

            @Override
            public void data(Channel connection, Login.Data login) {
                events.add(login);
            }

            @Override
            public void member(Channel connection) {
                events.add("HTTP");
            }
        }));
        for (int at = 0; at < input.length && channel.isOpen(); at += readBytes) {
            channel.writeInbound(Unpooled.wrappedBuffer(input, at, readBytes));
        }
        if (!channel.isOpen()) {
            events.add("closed");
        }
        channel.finishAndReleaseAll();
        return events;
    }
}
