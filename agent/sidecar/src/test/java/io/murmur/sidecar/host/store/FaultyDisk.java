package io.murmur.sidecar.host.store;

import io.murmur.sidecar.os.health.Troubles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/** An H2 file system that behaves normally until a test injects a write fault. */
public final class FaultyDisk extends FilePathWrapper {
    private static final String SCHEME = "faulty";

    private static volatile Fault fault = Fault.NONE;
    private static volatile Fault journalFault = Fault.NONE;
    private static final AtomicLong BYTES_READ = new AtomicLong();

    /** H2 creates one instance per path. */
    public FaultyDisk() {}

    /** Runs before every write, and without bytes before every sync. */
    public interface Fault {
        Fault NONE = (file, bytes, position) -> {};

        /** The disk is full. */
        Fault FULL = (file, bytes, position) -> {
            throw new IOException("No space left on device");
        };

        /** Only half of the bytes are written. */
        Fault TORN = (file, bytes, position) -> {
            file.write(bytes.slice(bytes.position(), bytes.remaining() / 2), position);
            throw new IOException("Input/output error");
        };

        void apply(FileChannel file, ByteBuffer bytes, long position) throws IOException;
    }

    /** Opens a store on this file system. */
    public static DiskStore store(Path directory, Troubles troubles) throws StoreException {
        return DiskStore.open(new DataDirectory(directory, prefix()), 1 << 20, Duration.ofDays(1), troubles);
    }

    /** Returns the prefix of the names on this file system, and removes any fault. */
    static String prefix() {
        FilePath.register(new FaultyDisk());
        inject(Fault.NONE);
        return SCHEME + ":";
    }

    public static void inject(Fault next) {
        inject(next, next);
    }

    static void inject(Fault next, Fault ofJournal) {
        fault = next;
        journalFault = ofJournal;
    }

    static long bytesRead() {
        return BYTES_READ.get();
    }

    @Override
    public String getScheme() {
        return SCHEME;
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        return new Channel(getBase().open(mode), name.endsWith(".journal"));
    }

    private static final class Channel extends FileBaseDefault {
        private final FileChannel base;
        private final boolean isJournal;

        Channel(FileChannel base, boolean isJournal) {
            this.base = base;
            this.isJournal = isJournal;
        }

        @Override
        public synchronized int read(ByteBuffer target, long position) throws IOException {
            BYTES_READ.addAndGet(target.remaining());
            return base.read(target, position);
        }

        @Override
        public synchronized int write(ByteBuffer source, long position) throws IOException {
            (isJournal ? journalFault : fault).apply(base, source, position);
            return base.write(source, position);
        }

        @Override
        public long size() throws IOException {
            return base.size();
        }

        @Override
        public void force(boolean metadata) throws IOException {
            (isJournal ? journalFault : fault).apply(base, ByteBuffer.allocate(0), 0);
            base.force(metadata);
        }

        @Override
        protected void implTruncate(long size) throws IOException {
            base.truncate(size);
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return base.tryLock(position, size, shared);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            base.close();
        }
    }
}
