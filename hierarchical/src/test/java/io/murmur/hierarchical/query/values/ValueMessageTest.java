package io.murmur.hierarchical.query.values;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.hierarchical.testing.Scene;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ValueMessageTest {
    private static ValueMessage sample(int size) {
        return new ValueMessage.Sample(
                4, IntStream.range(0, size).mapToObj(Scene::contact).toList());
    }

    private static Bytes body(ValueMessage message) {
        return ((Message.Extension) message.wrap()).body();
    }

    @Test
    void decodesExactlyWhatWasEncoded() {
        for (ValueMessage message : List.of(
                new ValueMessage.Probe(1),
                new ValueMessage.ProbeAck(2),
                new ValueMessage.SampleRequest(3),
                sample(ValueMessage.SAMPLE_MAX))) {
            Bytes body = body(message);
            assertEquals(message, ValueMessage.read(body));
            assertNull(ValueMessage.read(new RecordWriter().bytes(body).u8(0).toBytes()));
            for (int length = 0; length < body.length(); length++) {
                assertNull(ValueMessage.read(body.part(0, length)));
            }
        }
        assertNull(ValueMessage.read(body(sample(ValueMessage.SAMPLE_MAX + 1))));
    }
}
