package io.murmur.sim.sweep;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Combines the files of a sweep's parts into the result that the whole sweep would have had. */
public final class SweepMerge {
    private final Path firstFile;
    private final SweepResult first;
    /** For each combination, its runs by their offset from the first seed. */
    private final List<SortedMap<Long, Found>> runs = new ArrayList<>();
    /** For each number of parts, the parts that have a file. */
    private final Map<Integer, Division> divisions = new HashMap<>();

    private record Found(FinishedRun run, Path file) {}

    private record Division(int count, BitSet present, BitSet complete) {}

    private SweepMerge(Path firstFile) {
        this.firstFile = firstFile;
        this.first = read(firstFile);
        first.points().forEach(_ -> runs.add(new TreeMap<>()));
    }

    /**
     * Merges files, and the parts in directories. Their order does not matter, nor do duplicates.
     *
     * @throws IllegalArgumentException if a file is unreadable, damaged or from another sweep, or a run is missing
     */
    public static SweepResult of(List<Path> paths) {
        List<Path> files = paths.stream().flatMap(path -> files(path).stream()).toList();
        SweepMerge merge = new SweepMerge(files.getFirst());
        files.forEach(merge::add);
        return merge.result();
    }

    private static List<Path> files(Path path) {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(path, Part.FILES)) {
            parts.forEach(files::add);
        } catch (IOException e) {
            throw new IllegalArgumentException(path + " cannot be read", e);
        }
        if (files.isEmpty()) {
            throw new IllegalArgumentException(path + " has no file named " + Part.FILES);
        }
        return files.stream().sorted().toList();
    }

    private static SweepResult read(Path file) {
        try {
            return SweepFile.read(file);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    file + (e instanceof NoSuchFileException ? " does not exist" : " cannot be read"), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + " " + e.getMessage(), e);
        }
    }

    private void add(Path file) {
        SweepResult part = read(file);
        requireSameSweep(file, part);
        for (int point = 0; point < runs.size(); point++) {
            for (FinishedRun run : part.points().get(point).runs()) {
                Found earlier = runs.get(point).putIfAbsent(run.seed() - first.seed(), new Found(run, file));
                if (earlier != null && !earlier.run.equals(run)) {
                    throw new IllegalArgumentException(file + " and " + earlier.file + " have different figures for "
                            + part.points().get(point).values() + " with seed " + run.seed()
                            + ", so that run is not deterministic");
                }
            }
        }
        Division division = divisions.computeIfAbsent(
                part.part().count(), count -> new Division(count, new BitSet(), new BitSet()));
        division.present.set(part.part().number());
        if (part.finished() >= part.size()) {
            division.complete.set(part.part().number());
        }
    }

    private void requireSameSweep(Path file, SweepResult part) {
        if (!build(part).equals(build(first))) {
            throw new IllegalArgumentException(
                    file + " is from " + build(part) + ", but " + firstFile + " is from " + build(first));
        }
        String difference = "";
        if (!values(part).equals(values(first))) {
            difference = "the axes or their values differ";
        } else if (part.seed() != first.seed() || part.runs() != first.runs()) {
            difference = "the seeds or the number of runs differ";
        } else if (!subjects(part).equals(subjects(first))) {
            difference = "the scenario, the options or the program differ";
        }
        if (!difference.isEmpty()) {
            throw new IllegalArgumentException(
                    file + " and " + firstFile + " are parts of different sweeps: " + difference);
        }
    }

    private static String build(SweepResult result) {
        return "Murmur " + result.version() + " (build " + result.build() + ")";
    }

    /** Returns the values as text, because the order of the axes matters. */
    private static List<String> values(SweepResult result) {
        return result.points().stream().map(point -> point.values().toString()).toList();
    }

    private static List<String> subjects(SweepResult result) {
        return result.points().stream().map(SweepPoint::subject).toList();
    }

    private SweepResult result() {
        List<SweepPoint> points = new ArrayList<>();
        for (SweepPoint point : first.points()) {
            List<FinishedRun> found =
                    runs.get(points.size()).values().stream().map(Found::run).toList();
            points.add(new SweepPoint(point.values(), point.subject(), found));
        }
        SweepResult whole =
                new SweepResult(first.version(), first.build(), first.seed(), first.runs(), Part.WHOLE, points);
        if (whole.finished() < whole.size()) {
            throw new IllegalArgumentException("only " + whole.finished() + " of " + whole.size()
                    + " runs have finished"
                    + new TreeMap<>(divisions)
                            .values().stream().map(SweepMerge::gaps).collect(joining()));
        }
        return whole;
    }

    private static String gaps(Division division) {
        BitSet missing = new BitSet();
        missing.set(1, division.count + 1);
        missing.andNot(division.present);
        BitSet unfinished = (BitSet) division.present.clone();
        unfinished.andNot(division.complete);
        return parts("missing", missing, division.count) + parts("unfinished", unfinished, division.count);
    }

    /** Returns text such as {@code ; missing: parts 3, 7..9 of 20}. */
    private static String parts(String state, BitSet numbers, int count) {
        List<String> ranges = new ArrayList<>();
        for (int from = numbers.nextSetBit(0); from >= 0; from = numbers.nextSetBit(numbers.nextClearBit(from))) {
            int to = numbers.nextClearBit(from) - 1;
            ranges.add(from == to ? Integer.toString(from) : from + ".." + to);
        }
        String noun = numbers.cardinality() == 1 ? "part " : "parts ";
        return ranges.isEmpty() ? "" : "; " + state + ": " + noun + String.join(", ", ranges) + " of " + count;
    }
}
