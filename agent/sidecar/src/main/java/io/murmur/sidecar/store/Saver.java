package io.murmur.sidecar.store;

import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.health.Troubles;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Writes an agent's data to the disk on one thread, so that no other thread waits for the disk. That thread is never
 * interrupted, because an interrupt would close the file. All calls during a round are served together by the next round. A
 * round that fails gives up the open file. After a pause that grows, the next round opens the file again and writes everything.
 */
final class Saver {
    private static final Logger LOG = System.getLogger(Saver.class.getName());
    private static final long MILLI = 1_000_000L;
    private static final long PAUSE_NANOS_MIN = 100 * MILLI;
    private static final long PAUSE_NANOS_MAX = 3_000 * MILLI;
    private static final int DOUBLINGS_MAX = 5;

    /**
     * The time between two syncs if no caller asks for one. It is less than the time after which the file's space is used
     * again.
     */
    private static final long SYNC_NANOS = 1_000 * MILLI;

    /** A longer round is reported as a trouble. */
    private static final long SLOW_NANOS = 3_000 * MILLI;

    private static final Duration LAST_ROUND = Duration.ofSeconds(10);

    /** The data that belongs on the disk. */
    interface Memory {
        /** Writes the differences to what the file holds. */
        void write(StoreFile file);

        /** Returns whether a complete file could be made from this data alone. */
        boolean isWhole();

        /** Tells that everything written so far would survive a crash of the machine. */
        void synced();
    }

    /** The state of the thread. */
    private enum Phase {
        RUNS,
        SAVES_ONCE_MORE,
        DROPS
    }

    private record Round(List<CompletableFuture<Void>> asked, Phase phase) {}

    private final DataDirectory folder;
    private final Troubles troubles;
    private final Memory memory;
    private final RewriteSchedule rewrites;
    private final Thread thread;

    // used by the thread only
    private @Nullable StoreFile file;
    private boolean synced = true;
    private long syncedNanos = System.nanoTime();

    // guarded by this
    private List<CompletableFuture<Void>> asked = new ArrayList<>();
    private boolean wanted;
    private Phase phase = Phase.RUNS;
    private int failures;
    private long resumesNanos = System.nanoTime();
    private boolean busy;
    private long busySinceNanos;

    Saver(DataDirectory folder, StoreFile file, Memory memory, Troubles troubles, Duration eraseAfter) {
        this.rewrites = new RewriteSchedule(eraseAfter);
        this.folder = folder;
        this.file = file;
        this.memory = memory;
        this.troubles = troubles;
        this.thread = Thread.ofPlatform().daemon().name("murmur-store").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    // --- for any thread --------------------------------------------------------------------------------------------

    /** Starts a round soon, and reports a trouble if the current one does not end. */
    void save() {
        boolean slow;
        synchronized (this) {
            wanted = true;
            slow = busy && System.nanoTime() - busySinceNanos > SLOW_NANOS;
            notifyAll();
        }
        if (slow) {
            troubles.begin(
                    Trouble.STORE,
                    "The disk of " + folder.path()
                            + " has not answered for seconds. The agent goes on, and saves when it does.");
        }
    }

    /** Completes when a round that began after this call is on the disk. */
    synchronized CompletableFuture<Void> saved() {
        if (phase != Phase.RUNS) {
            return CompletableFuture.failedFuture(new IOException("the agent has stopped"));
        }
        CompletableFuture<Void> answer = new CompletableFuture<>();
        asked.add(answer);
        notifyAll();
        return answer;
    }

    /** Returns whether the last round failed, so that it is useless to wait for the next one. */
    synchronized boolean fails() {
        return failures > 0;
    }

    /** Ends the thread. Waits until it has closed the file, but not forever. */
    void end(boolean saving) {
        synchronized (this) {
            if (phase == Phase.RUNS) {
                phase = saving ? Phase.SAVES_ONCE_MORE : Phase.DROPS;
                notifyAll();
            }
        }
        try {
            if (!thread.join(LAST_ROUND)) {
                lose("the disk does not answer");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void lose(String why) {
        LOG.log(Logger.Level.ERROR, "The last writes could not be saved in " + folder.path() + ": " + why);
    }

    // --- the thread ------------------------------------------------------------------------------------------------

    private void run() {
        Round round = next();
        while (round.phase == Phase.RUNS) {
            attempt(round);
            round = next();
        }
        if (round.phase == Phase.SAVES_ONCE_MORE) {
            attempt(round);
        }
        IOException stopped = new IOException("the agent has stopped");
        round.asked.forEach(answer -> answer.completeExceptionally(stopped));
        close(round.phase);
    }

    private synchronized Round next() {
        busy = false;
        while (phase == Phase.RUNS && (pauseNanos() > 0 || (!wanted && asked.isEmpty()))) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, pauseNanos() > 0 ? pauseNanos() : Long.MAX_VALUE);
            } catch (InterruptedException nobodyDoes) {
                // it looks again
            }
        }
        Round round = new Round(asked, phase);
        asked = new ArrayList<>();
        wanted = false;
        busy = true;
        busySinceNanos = System.nanoTime();
        return round;
    }

    private long pauseNanos() {
        return resumesNanos - System.nanoTime();
    }

    private void attempt(Round round) {
        try {
            StoreFile open = file == null ? reopen() : file;
            file = open;
            memory.write(open);
            synced &= !open.commit();
            boolean due = System.nanoTime() - syncedNanos >= SYNC_NANOS;
            if (!synced && (due || !round.asked.isEmpty() || round.phase != Phase.RUNS)) {
                open.sync();
                synced = true;
                folder.note(open.version());
            }
            if (synced) {
                memory.synced();
            }
            succeed();
            round.asked.forEach(answer -> answer.complete(null));
            if (due) {
                syncedNanos = System.nanoTime();
                long version = open.version();
                open.tidy();
                synced = open.version() == version;
            }
            if (round.phase == Phase.RUNS && memory.isWhole() && rewrites.begin(open.createdMillis())) {
                rewrite(open);
            }
        } catch (IOException | RuntimeException e) {
            fail(round, e);
        }
    }

    /** Replaces the file with one that has only the present data. MVStore leaves old values in the space that it frees. */
    private void rewrite(StoreFile old) throws IOException {
        try {
            file = create(folder, memory);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(folder.draft());
            throw new IOException("its file cannot be rewritten to erase deleted values: " + StoreException.why(e));
        }
        old.abandon();
        synced = false;
        Files.deleteIfExists(folder.damaged());
    }

    private StoreFile reopen() throws IOException {
        synced = false;
        if (Files.exists(folder.file()) && Files.size(folder.file()) > 0) {
            try {
                return new StoreFile(folder.name(folder.file()));
            } catch (MVStoreException e) {
                boolean damaged = StoreException.of(folder.path(), e).reason() == StoreException.Reason.CORRUPT;
                if (!damaged || !memory.isWhole()) {
                    throw e;
                }
                Files.move(folder.file(), folder.damaged(), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return create(folder, memory);
    }

    /** Creates a file that is complete from the moment it has its name. */
    static StoreFile create(DataDirectory folder, Memory memory) throws IOException {
        DataDirectory.touch(folder.draft());
        StoreFile draft = new StoreFile(folder.name(folder.draft()));
        try {
            memory.write(draft);
            draft.created(System.currentTimeMillis());
            draft.commit();
            draft.sync();
            draft.close();
        } catch (RuntimeException e) {
            draft.abandon();
            throw e;
        }
        folder.publish();
        return new StoreFile(folder.name(folder.file()));
    }

    private void succeed() {
        synchronized (this) {
            failures = 0;
        }
        troubles.end(Trouble.STORE, "What the agent holds is saved in " + folder.path() + " again");
    }

    private void fail(Round round, Exception e) {
        if (file != null) {
            file.abandon();
            file = null;
        }
        String why = StoreException.why(e);
        synchronized (this) {
            resumesNanos =
                    System.nanoTime() + Math.min(PAUSE_NANOS_MIN << Math.min(failures, DOUBLINGS_MAX), PAUSE_NANOS_MAX);
            failures++;
        }
        if (round.phase == Phase.RUNS) {
            troubles.begin(
                    Trouble.STORE,
                    "Nothing can be saved in " + folder.path() + ": " + why
                            + ". The agent goes on, and saves everything as soon as it can.");
        } else {
            lose(why);
        }
        IOException reason = new IOException(why, e);
        round.asked.forEach(answer -> answer.completeExceptionally(reason));
    }

    private void close(Phase last) {
        StoreFile open = file;
        if (open == null) {
            return;
        }
        if (last == Phase.DROPS) {
            open.abandon();
            return;
        }
        try {
            open.close();
            folder.note(open.version());
        } catch (RuntimeException e) {
            open.abandon();
        }
    }
}
