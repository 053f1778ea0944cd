package io.murmur.ledger.raft;

import static java.util.Objects.requireNonNull;

import io.murmur.disk.DurableFiles;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.format.RecordFormat;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The two copies of a {@link ReplicaMark}. One is in the replica's directory. The other is outside, so that it survives
 * the loss of that directory. Each is one frame that is overwritten in place, which leaves the file system's metadata
 * unchanged.
 */
final class MarkFiles implements Closeable {

    /** The content of a file. A mark is valid only for the member and the assignment that wrote it. */
    record Stored(long sequence, String member, ReplicaAssignment assignment, ReplicaMark mark) {}

    private static final RecordFormat<Stored> FORMAT = new RecordFormat<>(Stored.class);
    private static final int PAGE_BYTES = 4096;

    private final List<Path> paths;
    private final String member;
    private final ReplicaAssignment assignment;

    // Ratis interrupts its threads, which would close a FileChannel.
    private final List<RandomAccessFile> files = new ArrayList<>();

    private long sequence;

    MarkFiles(Path directory, String member, ReplicaAssignment assignment) {
        this.paths = paths(directory);
        this.member = member;
        this.assignment = assignment;
    }

    private static List<Path> paths(Path directory) {
        Path outside = requireNonNull(directory.getParent()).resolveSibling("marks");
        return List.of(
                directory.resolve("mark"), outside.resolve(directory.toFile().getName()));
    }

    /** Reads the index of the highest acknowledged entry, whichever member wrote it. It is -1 without a mark. */
    static long readLastIndex(Path directory) throws IOException {
        for (Path path : paths(directory)) {
            Optional<Stored> stored = FramedFiles.readFirst(path, FORMAT);
            if (stored.isPresent()) {
                return stored.get().mark().lastIndex();
            }
        }
        return -1;
    }

    /** Returns the newer intact copy, and reports a lost one. New replicas and those of release 0.2 have no mark. */
    Optional<ReplicaMark> read(Consumer<String> findings) throws IOException {
        List<Stored> copies = new ArrayList<>();
        List<Path> lost = new ArrayList<>();
        for (Path path : paths) {
            read(path).ifPresentOrElse(copies::add, () -> lost.add(path));
        }
        Optional<Stored> newest = copies.stream().max(Comparator.comparingLong(Stored::sequence));
        if (newest.isPresent()) {
            sequence = newest.get().sequence();
            lost.forEach(path -> findings.accept(path + " is missing or damaged"));
        }
        return newest.map(Stored::mark);
    }

    private Optional<Stored> read(Path path) throws IOException {
        return FramedFiles.readFirst(path, FORMAT)
                .filter(stored ->
                        stored.member().equals(member) && stored.assignment().equals(assignment));
    }

    /** Opens the files for writing, and syncs an initial mark. */
    void open(ReplicaMark mark) throws IOException {
        for (Path path : paths) {
            Path parent = Files.createDirectories(path.resolveSibling(""));
            files.add(new RandomAccessFile(path.toFile(), "rw"));
            DurableFiles.sync(parent);
            DurableFiles.sync(parent.resolve(".."));
        }
        write(mark);
        sync();
    }

    /** Writes both copies without a sync. They survive a process crash, but not a power failure. */
    void write(ReplicaMark mark) throws IOException {
        byte[] frame = FramedFiles.frame(FORMAT.encode(new Stored(++sequence, member, assignment, mark)));
        for (RandomAccessFile file : files) {
            if (file.length() < frame.length) {
                file.setLength(Math.ceilDiv(frame.length, PAGE_BYTES) * (long) PAGE_BYTES);
            }
            file.seek(0);
            file.write(frame);
        }
    }

    void sync() throws IOException {
        for (RandomAccessFile file : files) {
            file.getFD().sync();
        }
    }

    @Override
    public void close() throws IOException {
        for (RandomAccessFile file : files) {
            file.close();
        }
    }
}
