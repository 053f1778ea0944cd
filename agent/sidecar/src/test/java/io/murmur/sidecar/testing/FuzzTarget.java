package io.murmur.sidecar.testing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jspecify.annotations.Nullable;

/** A parser's guarantee for any bytes. The quick tier edits its seeds at random, and Jazzer does so by coverage. */
public abstract class FuzzTarget {
    private static @Nullable FuzzTarget fuzzed;

    /** Returns inputs that reach far into the parser. */
    protected abstract List<byte[]> seeds();

    /** Throws if the input breaks the guarantee. */
    protected abstract void check(byte[] input) throws Exception;

    @Example
    public void holdsForItsSeeds() throws Exception {
        for (byte[] seed : seeds()) {
            check(seed);
        }
    }

    @Property(tries = 1_000)
    public void holdsForEditedSeeds(@ForAll("edited") byte[] input) throws Exception {
        check(input);
    }

    @Provide
    public Arbitrary<byte[]> edited() {
        Arbitrary<byte[]> insertions = Arbitraries.bytes().array(byte[].class).ofMaxSize(3);
        return Combinators.combine(
                        Arbitraries.of(seeds()),
                        Arbitraries.integers().between(0, 9_999),
                        Arbitraries.of(0, 1, 1, 2, 9_999),
                        insertions)
                .as((seed, position, removed, inserted) -> {
                    int start = position % (seed.length + 1);
                    int end = Math.min(seed.length, start + removed);
                    return ByteBuffer.allocate(seed.length - (end - start) + inserted.length)
                            .put(seed, 0, start)
                            .put(inserted)
                            .put(seed, end, seed.length - end)
                            .array();
                });
    }

    /** Jazzer calls this with a subclass's name and the directory of its corpus, which gets the seeds. */
    public static void fuzzerInitialize(String[] arguments) throws ReflectiveOperationException, IOException {
        var constructor =
                Class.forName(arguments[0]).asSubclass(FuzzTarget.class).getDeclaredConstructor();
        constructor.setAccessible(true);
        fuzzed = constructor.newInstance();
        for (byte[] seed : fuzzed.seeds()) {
            Files.write(Path.of(arguments[1], "seed" + Arrays.hashCode(seed)), seed);
        }
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Objects.requireNonNull(fuzzed).check(input);
    }
}
