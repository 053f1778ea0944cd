package io.murmur.ledger.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.MemberRecord;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.LogBatch;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.SnapshotPiece;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Declarations are the ledger's format. These tests fail when a change would make written bytes unreadable. */
class LedgerFormatTest {
    private static final LogBatch BATCH = new LogBatch(
            -1,
            2,
            300,
            List.of(new CommandBatch(
                    4,
                    5,
                    List.of(new ShardCommand.Run(List.of(new LedgerStep.Put("k", LedgerCluster.text("v"))))),
                    List.of())));
    private static final byte[] WRITTEN = HexFormat.of().parseHex("020104d80402080a02000202026b027600");

    /** Names are not encoded. This maps each renamed type or component to its name in the fixture. */
    private static final Map<String, String> FIXTURE_NAMES = Map.of(
            "CommandBatch",
            "Parcel",
            "batch",
            "parcel",
            "batches",
            "parcels",
            "MemberRecord",
            "AgentCard",
            "ReplicaAssignment",
            "ShardSeat",
            "assignments",
            "seats");

    @Test
    void anEntryOfVersionOneIsReadAndWritten() {
        assertEquals(BATCH, LogBatch.FORMAT.decode(WRITTEN));
        assertArrayEquals(WRITTEN, LogBatch.FORMAT.encode(BATCH));
    }

    @Test
    void theDeclarationsAreThoseOfVersionOne() throws IOException {
        Set<String> lines = new TreeSet<>();
        Stream.of(
                        LogBatch.class,
                        SnapshotPiece.class,
                        MemberFile.Promises.class,
                        MemberRecord.class,
                        PeerRequest.class,
                        PeerReply.class)
                .forEach(type -> describe(type, lines));
        try (InputStream fixture = requireNonNull(getClass().getResourceAsStream("/ledger-format-1.txt"))) {
            assertEquals(new String(fixture.readAllBytes(), UTF_8), String.join("\n", lines) + "\n");
        }
    }

    @Test
    void aFileWithAnyByteChangedOrMissingIsRejected(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("file");
        FramedFiles.write(file, LogBatch.FORMAT, List.of(BATCH));
        assertEquals(List.of(BATCH), FramedFiles.read(file, LogBatch.FORMAT));
        byte[] intact = Files.readAllBytes(file);
        for (int i = 0; i < intact.length; i++) {
            byte[] changed = intact.clone();
            changed[i] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, i))) {
                Files.write(file, damaged);
                assertThrows(IOException.class, () -> FramedFiles.read(file, LogBatch.FORMAT));
            }
        }
    }

    private static String fixtureName(String name) {
        return FIXTURE_NAMES.getOrDefault(name, name);
    }

    private static String describe(Type type, Set<String> lines) {
        if (type instanceof ParameterizedType list) {
            return describe(list.getActualTypeArguments()[0], lines) + "[]";
        }
        Class<?> named = (Class<?>) type;
        String name = fixtureName(named.getName().replaceAll(".*\\.", "").replace('$', '.'));
        if (named.isRecord()) {
            lines.add(name + " has "
                    + Stream.of(named.getRecordComponents())
                            .map(part -> describe(part.getGenericType(), lines) + " " + fixtureName(part.getName()))
                            .toList());
        } else if (named.isEnum()) {
            lines.add(name + " is one of " + Arrays.toString(named.getEnumConstants()));
        } else if (named.isSealed()) {
            lines.add(name + " is one of "
                    + Stream.of(named.getPermittedSubclasses())
                            .map(each -> describe(each, lines))
                            .toList());
        }
        return name;
    }
}
