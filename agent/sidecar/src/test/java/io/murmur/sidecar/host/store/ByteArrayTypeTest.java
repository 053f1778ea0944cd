package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.ByteBuffer;
import java.util.Random;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.ObjectDataType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ByteArrayTypeTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 15, 16, 127, 128, 16_384, 1 << 20})
    void readsWhatTheDefaultTypeHasWritten(int length) {
        byte[] value = new byte[length];
        new Random(length).nextBytes(value);
        WriteBuffer written = new WriteBuffer();
        new ObjectDataType().write(written, value);
        ByteBuffer page = written.getBuffer().flip();

        assertArrayEquals(value, (byte[]) new ByteArrayType().read(page));
        assertFalse(page.hasRemaining());
    }
}
