package io.murmur.voting.census;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Up to {@value #SIZE_MAX} places of a roll, in ascending order. Immutable. */
public final class Places {
    /** As many as fit a datagram together with a signature. */
    public static final int SIZE_MAX = 128;

    public static final Places NONE = new Places(new int[0]);

    private final int[] places;

    private Places(int[] places) {
        this.places = places;
    }

    public static Places of(IntStream places) {
        return new Places(places.sorted().distinct().toArray());
    }

    public IntStream stream() {
        return Arrays.stream(places);
    }

    int size() {
        return places.length;
    }

    boolean contains(int place) {
        return Arrays.binarySearch(places, place) >= 0;
    }

    Places filter(IntPredicate condition) {
        return new Places(stream().filter(condition).toArray());
    }

    RecordWriter write(RecordWriter to) {
        to.u8(places.length);
        for (int place : places) {
            to.u32(place);
        }
        return to;
    }

    static Places read(RecordReader from) {
        int[] places = new int[from.u8()];
        from.check(places.length <= SIZE_MAX);
        for (int i = 0; i < places.length; i++) {
            places[i] = from.u32();
            from.check(places[i] > (i == 0 ? -1 : places[i - 1]));
        }
        return new Places(places);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Places that && Arrays.equals(places, that.places);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(places);
    }

    @Override
    public String toString() {
        return Arrays.toString(places);
    }
}
