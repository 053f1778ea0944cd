package io.murmur.hierarchical.query.summary;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;

/** Summaries merge in any order, fit into a datagram, and keep the error that they state. */
class SummaryProperties {
    private static final List<Shape> SHAPES =
            List.of(Shape.PLAIN, Shape.top(32), Shape.HISTOGRAM, Shape.DISTINCT, Shape.TEXT);

    @Property(tries = 40, seed = "1")
    void anyTreeOfMergesGivesTheSummaryOfAllSamples(@ForAll long seed) {
        Random random = new Random(seed);
        for (Shape shape : SHAPES) {
            List<Sample> samples =
                    samples(shape, numbers(random, random.nextInt(1 << random.nextInt(12)), 1 + random.nextInt(63)));
            assertEquals(Summary.of(shape, samples), merged(shape, samples, random));
        }
    }

    private static Summary merged(Shape shape, List<Sample> samples, Random random) {
        if (samples.size() < 30) {
            return Summary.of(shape, samples);
        }
        int cut = random.nextInt(samples.size());
        Summary left = merged(shape, samples.subList(0, cut), random);
        Summary right = merged(shape, samples.subList(cut, samples.size()), random);
        byte[] bytes = encode(random.nextBoolean() ? left.merge(right) : right.merge(left));
        assertTrue(bytes.length <= Summary.BYTES_MAX);
        return Objects.requireNonNull(decode(shape, bytes));
    }

    @Property(tries = 40, seed = "2")
    void quantilesKeepTheStatedError(@ForAll long seed) {
        Random random = new Random(seed);
        long[] numbers = numbers(random, 100 * (1 + random.nextInt(30)), 1 + random.nextInt(63));
        Summary summary = Summary.of(Shape.HISTOGRAM, samples(Shape.HISTOGRAM, numbers));
        Arrays.sort(numbers);
        for (int percent = 1; percent <= 100; percent++) {
            double truth = (double) numbers[numbers.length / 100 * percent - 1];
            assertTrue(Math.abs((double) summary.quantile(percent / 100.0) - truth)
                    <= Math.abs(truth) * (summary.error() + 1e-9) + 0.5);
        }
    }

    @Example
    void aMillionNumbersOverTwelveDecadesHaveQuantilesWithinFivePercent() {
        long[] numbers = LongStream.range(0, 977)
                .map(i -> (long) Math.pow(10, 3 + 12.0 * i / 977))
                .toArray();
        Summary summary = Summary.of(Shape.HISTOGRAM, samples(Shape.HISTOGRAM, numbers));
        for (int i = 0; i < 10; i++) {
            summary = summary.merge(summary);
        }
        assertTrue(summary.stats().count() > 1_000_000);
        assertTrue(summary.error() < 0.05);
    }

    @Example
    void sumsAreExactBeyond64Bits() {
        Stats stats = Summary.of(Shape.PLAIN, samples(Shape.PLAIN, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, -1))
                .stats();
        assertEquals(new BigInteger("27670116110564327420"), stats.sum());
        assertEquals(6_917_529_027_641_081_855L, stats.mean());
    }

    @Example
    void theTopListHasTheHighestNumbersWithTheirAgents() {
        assertEquals(
                List.of(2L, 0L, 3L),
                Summary.of(Shape.top(3), samples(Shape.PLAIN, 5, -9, 7, 5, 5)).top().stream()
                        .map(Sample::agent)
                        .toList());
    }

    @Example
    void distinctCountsAreExactUpToAHundredAndCloseBeyond() {
        for (int distinct : new int[] {1, 100, 101, 1_000, 30_000}) {
            long[] numbers = LongStream.range(0, 2L * distinct)
                    .map(i -> i % distinct * 1_000_000)
                    .toArray();
            Summary summary = Summary.of(Shape.DISTINCT, samples(Shape.DISTINCT, numbers));
            assertEquals(distinct <= 100, summary.error() == 0);
            assertTrue((double) Math.abs(summary.distinct() - distinct) <= 3 * summary.error() * distinct);
        }
    }

    @Example
    void readingsOfTheWrongKindAreSkipped() {
        List<Sample> samples = List.of(new Sample(1, Reading.ofText("größe/7 %")), new Sample(2, Reading.parse("4")));
        assertEquals(Stats.of(4_000_000), Summary.of(Shape.PLAIN, samples).stats());
        assertEquals(Stats.of(0), Summary.of(Shape.TEXT, samples).stats());
    }

    @Property(tries = 40, seed = "3")
    void whateverTheDecoderAcceptsMergesIntoAValidSummary(@ForAll long seed) {
        Random random = new Random(seed);
        for (Shape shape : SHAPES) {
            Summary honest = Summary.of(shape, samples(shape, numbers(random, random.nextInt(300), 40)));
            for (int i = 0; i < 30; i++) {
                byte[] bytes = encode(honest);
                bytes[random.nextInt(random.nextBoolean() ? bytes.length : Math.min(44, bytes.length))] =
                        (byte) random.nextInt();
                Summary forged = decode(shape, bytes);
                if (forged != null) {
                    Summary both = honest.merge(forged).merge(forged);
                    assertEquals(both, decode(shape, encode(both)));
                    assertTrue(both.distinct() >= 0L
                            && both.distinct() <= (long) both.stats().count());
                    long median = both.quantile(0.5);
                    assertTrue(!shape.equals(Shape.HISTOGRAM)
                            || (median >= both.stats().min()
                                    && median <= both.stats().max()));
                }
            }
        }
    }

    @Example
    void saturatedRegistersEstimateNoMoreThanTheCount() {
        byte[] bytes = encode(Summary.of(
                Shape.DISTINCT, samples(Shape.DISTINCT, LongStream.range(0, 200).toArray())));
        Arrays.fill(bytes, 37, bytes.length, (byte) -1);
        assertTrue(Objects.requireNonNull(decode(Shape.DISTINCT, bytes)).distinct() >= 101L
                && Objects.requireNonNull(decode(Shape.DISTINCT, bytes)).distinct() <= 200L);
    }

    @Example
    void aSumThatTheExtremesRuleOutIsRejected() {
        assertNull(decode(
                Shape.PLAIN, encode(new Summary(Shape.PLAIN, new Stats(3, BigInteger.valueOf(12), 1, 5), null))));
    }

    @Example
    void numbersAreRoundedToMillionthsHalfToEven() {
        assertEquals(
                List.of(300_000L, 123_457L, -123_457L, 0L, 2L, 0L),
                Stream.of("0.30000000000000004", "0.1234567", "-0.1234567", "5e-7", "15e-7", "1e-999")
                        .map(number -> Reading.parse(number).value())
                        .toList());
    }

    @Example
    void numbersAreParsedExactlyOrRefused() {
        assertEquals(
                List.of("71.5", "-3", "0.5", "2000000000", "0.000001", "1.5", "0", "-9223372036854.775807"),
                Stream.of("71.5", "-3", "+.5", "2e9", "1E-6", "1.50000000", "0e999", "-9223372036854.775807")
                        .map(number ->
                                Reading.decimal(Reading.parse(number).value()).toString())
                        .toList());
        for (String bad : List.of(
                "",
                "NaN",
                "Infinity",
                "1,5",
                "0x10",
                "٣",
                "9223372036854.7758075",
                "9223372036854.775808",
                "1e999999999")) {
            assertThrows(IllegalArgumentException.class, () -> Reading.parse(bad), bad);
        }
    }

    @Example
    void shapesKeepTheirCodesAndNames() {
        RecordWriter to = new RecordWriter();
        SHAPES.forEach(shape -> Shape.parse(shape.toString()).write(to));
        assertArrayEquals(new byte[] {0, 0, 1, 32, 2, 0, 3, 0, 4, 0}, to.toArray());
        assertEquals(SHAPES, new RecordReader(to.toBytes()).list(SHAPES.size(), Shape::read));
    }

    /** Agents of different releases merge these bytes, so neither our code nor an upgrade of hash4j may change them. */
    @Example
    void summariesKeepTheirEncoding() {
        long[] numbers = LongStream.range(-100, 900).map(i -> i * i * i).toArray();
        assertEquals(
                "36:9f87230c9725 548:9db35270482a 722:7d8b21665b21 805:527115ba8a59 805:8dad25ab1baf",
                SHAPES.stream()
                        .map(shape -> encode(Summary.of(shape, samples(shape, numbers))))
                        .map(bytes -> bytes.length + ":"
                                + new Hasher()
                                        .value(bytes, 0, bytes.length)
                                        .hex()
                                        .substring(0, 12))
                        .collect(Collectors.joining(" ")));
    }

    /** Returns numbers of both signs, whose magnitudes are spread evenly over some doublings. */
    private static long[] numbers(Random random, int count, int doublings) {
        return LongStream.range(0, count)
                .map(_ -> random.nextLong() >> (63 - random.nextInt(doublings + 1)))
                .toArray();
    }

    private static List<Sample> samples(Shape shape, long... numbers) {
        return IntStream.range(0, numbers.length)
                .mapToObj(i -> new Sample(i, new Reading(numbers[i], shape.equals(Shape.TEXT))))
                .toList();
    }

    private static byte[] encode(Summary summary) {
        RecordWriter to = new RecordWriter();
        summary.write(to);
        return to.toArray();
    }

    private static @Nullable Summary decode(Shape shape, byte[] bytes) {
        RecordReader from = new RecordReader(Bytes.of(bytes));
        Summary summary = Summary.read(shape, from);
        return from.isComplete() ? summary : null;
    }
}
