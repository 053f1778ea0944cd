package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FreshRandomTest {
    @Test
    void copiesDifferEvenIfTheKernelRepeatsItself() {
        LongStream firstOfEachCopy = LongStream.generate(() -> new FreshRandom(byte[]::new).nextLong());

        assertTrue(firstOfEachCopy.limit(100).distinct().count() > 1);
    }

    @Test
    void everyDrawAsksTheKernel() {
        AtomicInteger reads = new AtomicInteger();
        FreshRandom random = new FreshRandom(length -> {
            reads.incrementAndGet();
            return new byte[length];
        });

        random.nextBytes(new byte[16]);
        random.nextBytes(new byte[16]);
        random.nextBytes(new byte[33]);
        assertEquals(4, reads.get());
    }
}
