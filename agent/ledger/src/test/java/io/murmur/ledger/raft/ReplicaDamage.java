package io.murmur.ledger.raft;

import io.murmur.ledger.format.FramedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.FileUtils;

/** What disks, crashes and operators do to the directory of a stopped ledger. All of it concerns the first shard. */
public enum ReplicaDamage {
    BIT,
    /** A page of 4 KiB becomes zeros or noise. */
    PAGE,
    TRUNCATION,
    DELETION;

    private static final int PAGE_BYTES = 4096;
    private static final int SECTOR_BYTES = 512;

    /** The files, as patterns within the ledger's directory. */
    public enum Target {
        OPEN_SEGMENT("shards/*/current/log_inprogress_*"),
        CLOSED_SEGMENT("shards/*/current/log_*-*"),
        SNAPSHOT("shards/*/sm/snapshot.*[0-9]_*[0-9]"),
        VOTE("shards/*/current/raft-meta"),
        MEMBERS("shards/*/current/raft-meta.conf"),
        MARK("{shards/*/mark,marks/*}"),
        MEMBER_FILE("member"),
        /** This one and the next ones can only be deleted, and lose all their files. */
        ALL_SEGMENTS("shards/*/current/log_*"),
        RATIS_FOLDER("shards/*/current"),
        SHARD_CONTENT("shards/*/*"),
        SHARD_FOLDER("shards/*");

        private final String glob;

        Target(String glob) {
            this.glob = glob;
        }

        public boolean isOneFile() {
            return compareTo(ALL_SEGMENTS) < 0;
        }

        public List<Path> find(Path directory) throws IOException {
            var matcher = directory.getFileSystem().getPathMatcher("glob:" + glob);
            try (Stream<Path> paths = Files.walk(directory)) {
                return paths.filter(path -> matcher.matches(directory.relativize(path)))
                        .filter(path -> !path.toString().endsWith(".md5"))
                        .sorted()
                        .toList();
            }
        }
    }

    /** Damages one file of a kind. Returns false if there is none. */
    public boolean apply(Path directory, Target target, RandomGenerator random) throws IOException {
        List<Path> files = target.find(directory);
        if (files.isEmpty()) {
            return false;
        }
        for (Path file : target.isOneFile() ? List.of(files.get(random.nextInt(files.size()))) : files) {
            if (this == DELETION) {
                FileUtils.deleteFully(file);
            } else {
                Files.write(file, change(Files.readAllBytes(file), random));
            }
        }
        return true;
    }

    private byte[] change(byte[] bytes, RandomGenerator random) {
        int written = bytes.length;
        while (written > 1 && bytes[written - 1] == 0) {
            written--;
        }
        int at = random.nextInt(written);
        if (this == BIT) {
            bytes[at] = (byte) (bytes[at] ^ (1 << random.nextInt(8)));
        } else if (this == PAGE) {
            int from = at - at % PAGE_BYTES;
            byte[] page = new byte[Math.min(PAGE_BYTES, bytes.length - from)];
            if (random.nextBoolean()) {
                random.nextBytes(page);
            }
            System.arraycopy(page, 0, bytes, from, page.length);
        }
        return this == TRUNCATION ? Arrays.copyOf(bytes, at) : bytes;
    }

    /** Appends an entry of which only some sectors reach the disk, as when the power fails during its sync. */
    public static void tearWrite(Path directory, RandomGenerator random) throws IOException {
        LogSegmentFile open =
                LogSegmentFile.list(shard(directory).resolve("current")).getLast();
        LogSegmentFile.Scan scan = open.scan(_ -> {});
        TermIndex last = scan.last() == null ? TermIndex.valueOf(1, open.start() - 1) : scan.last();
        byte[] data = new byte[random.nextInt(2 * SECTOR_BYTES, 4 * PAGE_BYTES)];
        random.nextBytes(data);
        byte[] segment = LogSegmentFile.encode(LogEntryProto.newBuilder()
                .setTerm(last.getTerm())
                .setIndex(last.getIndex() + 1)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data)))
                .build());
        int from = scan.intactBytes();
        int to = from + segment.length - 8;
        byte[] bytes = Arrays.copyOf(Files.readAllBytes(open.file()), to + PAGE_BYTES);
        System.arraycopy(segment, 8, bytes, from, to - from);
        int surelyLost = random.nextInt(from, to - 8) / SECTOR_BYTES;
        for (int sector = from / SECTOR_BYTES; sector * SECTOR_BYTES < to; sector++) {
            if (sector == surelyLost || random.nextInt(4) == 0) {
                Arrays.fill(bytes, Math.max(from, sector * SECTOR_BYTES), (sector + 1) * SECTOR_BYTES, (byte) 0);
            }
        }
        Files.write(open.file(), bytes);
    }

    /** Leaves what a kill leaves after one of the steps by which Ratis installs the snapshot of another replica. */
    public static void interruptInstall(Path directory, Path sender, RandomGenerator random) throws IOException {
        Path folder = shard(directory);
        Path snapshot = Target.SNAPSHOT.find(sender).getLast();
        Path transfer = Files.createDirectories(folder.resolve("tmp/snapshot-1"));
        Files.copy(snapshot, transfer.resolve(snapshot.toFile().getName()));
        int steps = random.nextInt(5);
        if (steps > 0) {
            Files.move(folder.resolve("sm"), folder.resolve("sm.tmp1"));
        }
        if (steps > 1) {
            Files.move(transfer, folder.resolve("sm"));
        }
        if (steps > 2) {
            FileUtils.deleteFully(folder.resolve("sm.tmp1"));
        }
    }

    /** Replaces a directory with a copy of another. */
    public static void copy(Path from, Path to) throws IOException {
        FileUtils.deleteFully(to);
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    private static Path shard(Path directory) throws IOException {
        return FramedFiles.list(directory.resolve(RaftHost.SHARDS), "").getFirst();
    }
}
