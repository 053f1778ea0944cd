package io.murmur.ledger.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/** Ratis's vote and configuration files. They have no checksums, so they are checked against the mark. */
final class RaftMetaFiles {
    private record Vote(long term, String candidate) {}

    private final Path voteFile;
    private final Path membersFile;

    RaftMetaFiles(Path current) {
        this.voteFile = current.resolve("raft-meta");
        this.membersFile = current.resolve("raft-meta.conf");
    }

    /** Returns the index of the entry in a configuration file, or -1 if the file is empty or malformed. */
    static long membersIndex(Bytes file) {
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(file.toArray());
            return entry.hasConfigurationEntry() ? entry.getIndex() : -1;
        } catch (InvalidProtocolBufferException _) {
            return -1;
        }
    }

    Bytes readMembers() throws IOException {
        return Bytes.of(readOrEmpty(membersFile));
    }

    boolean hasVote() throws IOException {
        return readVote().isPresent();
    }

    /**
     * Returns the mark, updated with what Ratis wrote after it. A newer configuration is used only if the snapshot
     * covers it: otherwise the log has it, with a checksum.
     */
    ReplicaMark update(ReplicaMark mark, long snapshotIndex) throws IOException {
        ReplicaMark voted = readVote()
                .map(vote -> mark.withVote(vote.term(), vote.candidate()))
                .orElse(mark);
        Bytes members = readMembers();
        long index = membersIndex(members);
        long known = membersIndex(mark.members());
        return index > known && (known < 0 || index <= snapshotIndex) ? voted.withMembers(members) : voted;
    }

    /** Rewrites the files that differ from the mark. */
    void restore(ReplicaMark mark, Consumer<String> findings) throws IOException {
        if (!readVote().equals(Optional.of(new Vote(mark.term(), mark.votedFor())))) {
            if (mark.term() > 0) {
                findings.accept(voteFile + " is missing or damaged");
            }
            Properties vote = new Properties();
            vote.setProperty("term", Long.toString(mark.term()));
            vote.setProperty("votedFor", mark.votedFor());
            StringWriter text = new StringWriter();
            vote.store(text, null);
            replace(voteFile, text.toString().getBytes(UTF_8));
        }
        Bytes members = readMembers();
        long known = membersIndex(mark.members());
        if (known >= 0 && !members.equals(mark.members())) {
            if (membersIndex(members) <= known) {
                findings.accept(membersFile + " is missing or damaged");
            }
            replace(membersFile, mark.members().toArray());
        }
    }

    private Optional<Vote> readVote() throws IOException {
        Properties vote = new Properties();
        try {
            vote.load(new StringReader(new String(readOrEmpty(voteFile), UTF_8)));
            long term = Long.parseLong(vote.getProperty("term", ""));
            return Optional.ofNullable(vote.getProperty("votedFor")).map(candidate -> new Vote(term, candidate));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static byte[] readOrEmpty(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    }

    private static void replace(Path file, byte[] content) throws IOException {
        DurableFiles.replace(file, content, Readers.ALL);
    }
}
