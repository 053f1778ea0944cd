package io.murmur.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    private static final byte[] OLD = {1, 2, 3};
    private static final byte[] NEW = {4};

    private final Path directory;
    private final Path file;

    DurableFilesTest(@TempDir Path directory) {
        this.directory = directory;
        this.file = directory.resolve("file");
    }

    @Test
    void contentIsSyncedAndThenEveryDirectoryThatGainedAName() throws IOException {
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            Path key = DurableFiles.createDirectories(directory.resolve("a/b")).resolve("key");
            DurableFiles.create(key, OLD, Readers.OWNER);
            DurableFiles.replace(key, NEW, Readers.OWNER);
            recording.dump(file);
        }
        List<String> synced = RecordingFile.readAllEvents(file).stream()
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> directory.relativize(Path.of(event.getString("path"))))
                .map(path -> path.toString().replaceAll("\\.murmur-.*", "draft"))
                .toList();
        assertEquals(List.of("a", "", "a/b/draft", "a/b", "a/b/draft", "a/b"), synced);
    }

    @Test
    void anUnpublishedDraftChangesNothingAndLeavesNothing() throws IOException {
        DurableFiles.create(file, OLD, Readers.ALL);
        try (DraftFile draft = new DraftFile(file, Readers.ALL)) {
            Files.write(draft.path(), NEW);
        }
        assertOnly(OLD);
    }

    @Test
    void aSecretIsPrivateFromTheStart() throws IOException {
        DurableFiles.create(file, OLD, Readers.ALL);
        try (DraftFile draft = new DraftFile(file, Readers.OWNER)) {
            assertEquals(PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(draft.path()));
            draft.publish();
        }
        assertEquals(PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(file));
    }

    @Test
    void ofConcurrentReplacementsTheLastWins() throws IOException {
        try (DraftFile slow = new DraftFile(file, Readers.ALL)) {
            Files.write(slow.path(), NEW);
            DurableFiles.replace(file, OLD, Readers.ALL);
            slow.publish();
        }
        assertOnly(NEW);
    }

    @Test
    void ofConcurrentCreationsTheFirstWins() throws IOException {
        try (DraftFile slow = new DraftFile(file, Readers.ALL)) {
            DurableFiles.create(file, OLD, Readers.ALL);
            assertThrows(FileAlreadyExistsException.class, slow::publishNew);
        }
        assertOnly(OLD);
    }

    @Test
    void aLaterWriteDeletesTheDraftOfACrash() throws IOException {
        Files.setLastModifiedTime(new DraftFile(file, Readers.ALL).path(), FileTime.fromMillis(1_000));
        FileTime beforeACorrection = FileTime.fromMillis(System.currentTimeMillis() + 86_400_000);
        Files.setLastModifiedTime(new DraftFile(file, Readers.ALL).path(), beforeACorrection);
        DurableFiles.replace(file, NEW, Readers.ALL);
        assertOnly(NEW);
    }

    @Test
    void anInterruptedThreadStillSyncs() throws IOException {
        Thread.currentThread().interrupt();
        try {
            DurableFiles.sync(directory);
        } finally {
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void aFailedSyncIsReported() {
        assertThrows(NoSuchFileException.class, () -> DurableFiles.sync(file));
    }

    private void assertOnly(byte[] content) throws IOException {
        assertArrayEquals(content, Files.readAllBytes(file));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(file), files.toList());
        }
    }
}
