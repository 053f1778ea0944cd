package io.murmur.protocol.testing;

import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.wire.DatagramLayout;
import java.util.Arrays;
import java.util.List;

/** A deterministic mutation fuzzer for datagrams. */
public final class Mutations {
    private static final int HEADER = DatagramLayout.HEADER_BYTES;
    private static final long[] EXTREMES = {
        0, 1, -1, 0x7F, 0x80, 0xFF, 0x7FFF, 0x8000, 0xFFFF, 0x7FFF_FFFF, 0x8000_0000L, Long.MAX_VALUE, Long.MIN_VALUE
    };

    private final SeededRandom random;
    private final List<byte[]> good;

    /** @param good the seed corpus; each datagram longer than a header */
    public Mutations(long seed, List<byte[]> good) {
        this.random = new SeededRandom(seed);
        this.good = good;
    }

    /** Returns the next datagram. */
    public byte[] next() {
        return switch (random.nextInt(8)) {
            case 0 -> noise();
            case 1 -> spliced();
            case 2 -> truncated(one());
            case 3 -> extended(one());
            case 4 -> announced(one());
            case 5 -> announced(announced(spliced()));
            case 6 -> behindGoodHeader();
            default -> flipped(one());
        };
    }

    private byte[] one() {
        return good.get(random.nextInt(good.size())).clone();
    }

    /** Returns random bytes, up to a little more than the MTU. */
    private byte[] noise() {
        byte[] bytes = new byte[random.nextInt(random.nextInt(4) == 0 ? 1_500 : 80)];
        fill(bytes, 0);
        return bytes;
    }

    private byte[] behindGoodHeader() {
        byte[] bytes = Arrays.copyOf(one(), HEADER + random.nextInt(200));
        fill(bytes, HEADER);
        if (bytes.length > HEADER) {
            bytes[HEADER] = (byte) random.nextInt(25);
        }
        return bytes;
    }

    private byte[] flipped(byte[] bytes) {
        for (int flips = 1 + random.nextInt(6); flips > 0; flips--) {
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        }
        return bytes;
    }

    private byte[] truncated(byte[] bytes) {
        return Arrays.copyOf(bytes, random.nextInt(bytes.length));
    }

    private byte[] extended(byte[] bytes) {
        byte[] longer = Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(100));
        fill(longer, bytes.length);
        return longer;
    }

    /** Returns the head of one datagram with the tail of another. */
    private byte[] spliced() {
        byte[] head = one();
        byte[] tail = one();
        int cut = HEADER + random.nextInt(head.length - HEADER + 1);
        int from = random.nextInt(tail.length);
        byte[] both = Arrays.copyOf(head, cut + tail.length - from);
        System.arraycopy(tail, from, both, cut, tail.length - from);
        return both;
    }

    /** Overwrites a random offset with an extreme number, which may hit a length, count, offset or total. */
    private byte[] announced(byte[] bytes) {
        long value = EXTREMES[random.nextInt(EXTREMES.length)];
        int width = 1 << random.nextInt(4);
        int at = random.nextInt(Math.max(1, bytes.length - width));
        for (int i = 0; i < width && at + i < bytes.length; i++) {
            bytes[at + i] = (byte) (value >>> (8 * (width - 1 - i)));
        }
        return bytes;
    }

    private void fill(byte[] bytes, int from) {
        for (int i = from; i < bytes.length; i++) {
            bytes[i] = (byte) random.nextLong();
        }
    }
}
