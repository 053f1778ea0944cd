package io.murmur.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class SweepTest {
    private final Set<String> ran = ConcurrentHashMap.newKeySet();

    /** Reports the sum of a value and the seed, and omits it if it is a multiple of three. */
    private record Sum(int value, Set<String> ran) implements Experiment {
        @Override
        public long bytes() {
            return 1;
        }

        @Override
        public String subject() {
            return "sum of " + value;
        }

        @Override
        public Map<String, Double> run(long seed, int threads) {
            ran.add(value + "/" + seed);
            double sum = value + seed;
            return sum % 3 == 0 ? Map.of("runs", 1.0) : Map.of("runs", 1.0, "sum", sum);
        }
    }

    private Sweep sweep(String values, int runs) {
        return new Sweep(
                List.of(Axis.parse(values)),
                1,
                runs,
                Part.WHOLE,
                point -> new Sum(Integer.parseInt(point.getOrDefault("value", "")), ran));
    }

    @Test
    void everyCombinationIsTriedOnce() {
        List<Axis> axes = Axis.parse(new String[] {"fanout=2..3,3", "loss=0, 0.1"});
        assertEquals(
                List.of(
                        Map.of("fanout", "2", "loss", "0"),
                        Map.of("fanout", "2", "loss", "0.1"),
                        Map.of("fanout", "3", "loss", "0"),
                        Map.of("fanout", "3", "loss", "0.1")),
                Axis.combinations(axes));
        for (String wrong : List.of("fanout", "=3", "fanout=", "fanout=1,,2", "fanout=3..2")) {
            assertThrows(IllegalArgumentException.class, () -> Axis.parse(wrong), wrong);
        }
        assertThrows(IllegalArgumentException.class, () -> Axis.parse(new String[] {"a=1", "a=2"}));
    }

    @Test
    void aResumedSweepSkipsFinishedRuns(@TempDir Path directory) throws IOException {
        Path json = directory.resolve("sweep.json");
        SweepFile before = SweepFile.open(json);
        Sweep smaller = sweep("value=1..2", 3);
        smaller.run(before, 2, (done, all) -> {});
        before.write(smaller.result());
        ran.clear();

        Sweep larger = sweep("value=1..3", 4);
        SweepFile after = SweepFile.open(json);
        assertEquals(6, larger.resume(after));
        larger.run(after, 2, (done, all) -> {});
        assertEquals(Set.of("1/4", "2/4", "3/1", "3/2", "3/3", "3/4"), ran);
        assertTrue(
                larger.result().points().stream().allMatch(point -> point.runs().size() == 4));
    }

    @Test
    void aTotalThatNoRunOfAPointHasIsZero() {
        SweepPoint some =
                new SweepPoint(Map.of("value", "1"), "a", List.of(new FinishedRun("a", 1, Map.of("lost.sum", 6.0))));
        SweepPoint none = new SweepPoint(Map.of("value", "2"), "b", List.of(new FinishedRun("b", 1, Map.of())));
        assertEquals(
                List.of("2", "1", "0"),
                new SweepTable(List.of(some, none)).rows().getLast());
    }

    @Test
    void rejectsAFileThatIsNotASweepResult(@TempDir Path directory) throws IOException {
        for (String text : List.of("{\"agents\": 3}", "agents: 3")) {
            Path other = Files.writeString(directory.resolve("other.json"), text);
            assertThrows(IllegalArgumentException.class, () -> SweepFile.open(other));
        }
    }

    @Test
    void aFileWithoutAChecksumKeepsItsRuns(@TempDir Path directory) throws IOException {
        Path json = Files.writeString(directory.resolve("old.json"), """
                {"version": "0.2.0", "points": [], "finished": [{"subject": "a", "seed": 1, "figures": {"held": 1.0}}]}
                """);
        SweepFile.open(json).write(sweep("value=1", 1).result());
        assertEquals(
                new FinishedRun("a", 1, Map.of("held", 1.0)),
                SweepFile.open(json).find("a", 1));
    }

    @Test
    void namesAndValuesStayText(@TempDir Path directory) throws IOException {
        FinishedRun run = new FinishedRun("a", 1, Map.of("<b>,\u001b", 0.00042));
        List<SweepPoint> points = List.of(new SweepPoint(Map.of("key", "\"<i>"), "a", List.of(run)));
        SweepTable table = new SweepTable(points);
        assertEquals(
                List.of("key", "runs", "<b>,\\u001b", "\"<i>", "1", "0.00042"),
                List.of(table.text().strip().split("\\s+")));

        table.write(directory.resolve("csv"));
        List<String> rows = Files.readAllLines(directory.resolve("csv"));
        assertTrue(rows.getFirst().startsWith("key,runs,\"<b>,\u001b_runs\","), rows::toString);
        assertEquals("\"\"\"<i>\",1,1,4.2E-4,,", rows.getLast());

        new SweepTable(List.of(new SweepPoint(Map.of("=key", "-0.5"), "a", List.of(run))))
                .write(directory.resolve("csv"));
        assertTrue(Files.readString(directory.resolve("csv")).matches("(?s)'=key,.*\n-0.5,.*"));

        SweepReport.write(new SweepResult("<u>", "0", 1, 1, Part.WHOLE, points), directory.resolve("html"));
        String page = Files.readString(directory.resolve("html"));
        assertTrue(page.contains("<h2>&lt;b>") && !page.matches("(?s).*<[biu]>.*"), page);
    }

    @Test
    void aRunThatNeverCountsHasASumOfZero() {
        List<FinishedRun> runs =
                List.of(new FinishedRun("a", 1, Map.of("lost.sum", 6.0)), new FinishedRun("a", 2, Map.of()));
        assertEquals(
                Estimate.of(List.of(6.0, 0.0)),
                new SweepPoint(Map.of(), "a", runs).estimates().get("lost.sum"));
    }

    @Test
    void aFingerprintChangesOnlyWithTheCode(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("A.class"), "one");
        String classes = CodeFingerprint.of(List.of(directory));
        String jar = jarFingerprint(directory.resolve("a.jar"), "one", 0);

        assertEquals(jar, jarFingerprint(directory.resolve("b.jar"), "one", 1_000_000_000_000L));
        assertNotEquals(jar, jarFingerprint(directory.resolve("a.jar"), "two", 0));
        assertEquals(classes, CodeFingerprint.of(List.of(directory)));
        Files.writeString(directory.resolve("A.class"), "two");
        assertNotEquals(classes, CodeFingerprint.of(List.of(directory)));
    }

    private static String jarFingerprint(Path jar, String content, long millis) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry("A.class").setLastModifiedTime(FileTime.fromMillis(millis)));
            zip.write(content.getBytes(StandardCharsets.UTF_8));
        }
        return CodeFingerprint.of(List.of(jar));
    }

    @Test
    void runsWithoutAFigureAreNotInItsMean() throws IOException {
        Sweep sweep = sweep("value=1", 4);
        sweep.run(SweepFile.open(null), 2, (done, all) -> {});
        Estimate sum = sweep.result().points().getFirst().estimates().get("sum");
        assertEquals(3, sum == null ? 0 : sum.runs()); // 2, 4 and 5, but not 3
        assertEquals(11.0 / 3, sum == null ? 0 : sum.mean(), 1e-9);
        assertTrue(new SweepTable(sweep.result().points()).text().contains("(3 runs)"));
    }

    /** The interval of these three values follows from a t table: 4 ± 4.303 * 2 / sqrt(3). */
    @Test
    void confidenceIntervalsMatchTheTables() {
        Estimate estimate = Estimate.of(List.of(2.0, 4.0, 6.0));
        assertEquals(4.968, estimate.high() - estimate.mean(), 0.001);
        assertEquals(12.706, Estimate.quantile(1), 0.001);
        assertEquals(3.182, Estimate.quantile(3), 0.01);
        assertEquals(2.262, Estimate.quantile(9), 0.002);
        assertFalse(Estimate.of(List.of(1.0)).isBounded());
        Estimate always = Estimate.ofProportion(Collections.nCopies(20, 1.0));
        assertEquals(0.8389, always.low(), 0.0001);
        assertEquals(1, always.high());
    }
}
