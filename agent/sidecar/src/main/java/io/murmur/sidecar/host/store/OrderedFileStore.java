package io.murmur.sidecar.host.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.CRC32C;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.SingleFileStore;
import org.jspecify.annotations.Nullable;

/**
 * H2's file, with commits that are atomic in a power cut.
 *
 * <p>A commit writes one <i>chunk</i> into free space. H2 alone recovers by searching for the newest chunk, which fails
 * if the disk has reordered writes: H2 checks only a chunk's ends, and may overwrite what the last synced version needs.
 * Here the header decides, as in shadow paging:
 *
 * <ol>
 *   <li>Every commit writes its chunk, syncs, and then names the chunk in the header. So a header on the disk names a
 *       complete version, and is at most two commits behind the chunk that is being written.
 *   <li>H2 reuses no space that the last {@link #VERSIONS_KEPT} versions need, so that version is intact.
 *   <li>Opening reads that version, and ignores later chunks.
 * </ol>
 *
 * <p>A chunk's footer also gets a checksum of the chunk, so that a damaged value is never served. H2 skips it.
 *
 * <p>The disk must honour syncs, and write each sector of 512 bytes entirely or not at all. The format is H2's. {@code
 * StorePowerCutTest} guards this class, also against changes in H2.
 */
final class OrderedFileStore extends SingleFileStore {
    static final int VERSIONS_KEPT = 5;

    private static final int BLOCK_BYTES = 4_096;
    private static final int FOOTER_BYTES = 128;
    private static final String CHECKSUM = ",fletcher:";
    private static final String CHUNK_CHECKSUM = ",crc:";

    /**
     * Marks a header that names the last commit: 1 in a closed file, and 0 in an open one. H2 rewrites such a header at
     * its next commit, so a release without this class removes the mark.
     */
    private static final String CLEAN = "clean";

    OrderedFileStore(String name, int cacheMegabytes, int pageBytes) {
        super(Map.of("cacheSize", cacheMegabytes, "pageSplitSize", pageBytes));
        open(name, false, (char[]) null);
    }

    @Override
    protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer bytes) {
        if (position != 0) {
            int padding = bytes.limit() - FOOTER_BYTES + footer(bytes).indexOf(' ');
            bytes.put(padding, chunkChecksum(bytes).getBytes(ISO_8859_1));
            super.writeFully(chunk, position, bytes);
            return;
        }
        sync();
        storeHeader.putIfAbsent(CLEAN, 0);
        String attributes =
                DataUtils.appendMap(new StringBuilder(), storeHeader).toString();
        byte[] line = withChecksum(attributes).getBytes(ISO_8859_1);
        super.writeFully(
                null, 0, ByteBuffer.allocate(2 * BLOCK_BYTES).put(0, line).put(BLOCK_BYTES, line));
    }

    @Override
    protected void readStoreHeader(boolean recovery) {
        Map<String, String> first = header(0);
        Map<String, String> second = header(BLOCK_BYTES);
        Map<String, String> header = number(first, "version") >= number(second, "version") ? first : second;
        if (!header.containsKey(CLEAN)) {
            super.readStoreHeader(recovery); // damaged, or left open by a release before 0.6
            return;
        }
        storeHeader.putAll(header);
        processCommonHeaderAttributes();
        setLastChunk(existingChunk(number(header, "block"), (int) number(header, "chunk")));
        getChunksFromLayoutMap().forEach(chunk -> getChunks().putIfAbsent(chunk.id, chunk));
        getChunks().values().forEach(this::reserve);
    }

    private void reserve(SFChunk chunk) {
        if (chunk.block != 0) {
            markUsed(chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES);
        }
        Map<String, String> attributes = DataUtils.parseMap(chunk.asString());
        boolean dead = DataUtils.readHexLong(attributes, "livePages", number(attributes, "pages")) == 0;
        // A later commit may have overwritten a dead chunk, but the file shrinks only after a synced header.
        if (dead && (chunk.block + chunk.len) * BLOCK_BYTES <= size()) {
            registerDeadChunk(chunk);
        } else {
            existingChunk(chunk.block, chunk.id);
            verify(readFully(chunk, chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES));
        }
    }

    /** The chunks of earlier releases have no checksum. */
    private static void verify(ByteBuffer chunk) {
        if (footer(chunk).contains(CHUNK_CHECKSUM) && !footer(chunk).contains(chunkChecksum(chunk))) {
            throw DataUtils.newMVStoreException(DataUtils.ERROR_FILE_CORRUPT, "a checksum is wrong");
        }
    }

    private static String footer(ByteBuffer chunk) {
        return ISO_8859_1
                .decode(chunk.slice(chunk.limit() - FOOTER_BYTES, FOOTER_BYTES))
                .toString();
    }

    private static String chunkChecksum(ByteBuffer chunk) {
        CRC32C crc = new CRC32C();
        crc.update(chunk.slice(0, chunk.limit() - FOOTER_BYTES));
        return CHUNK_CHECKSUM + HexFormat.of().toHexDigits((int) crc.getValue());
    }

    private SFChunk existingChunk(long block, int id) {
        SFChunk chunk = readChunkHeaderAndFooter(block, id);
        if (chunk == null) {
            throw DataUtils.newMVStoreException(DataUtils.ERROR_CHUNK_NOT_FOUND, "chunk {0} is missing", id);
        }
        return chunk;
    }

    /** Returns the attributes of one copy of the header, or none if it is damaged. */
    private Map<String, String> header(long position) {
        String block = ISO_8859_1
                .decode(readFully((SFChunk) null, position, BLOCK_BYTES))
                .toString();
        String attributes = block.substring(0, Math.max(0, block.indexOf(CHECKSUM)));
        return block.startsWith(withChecksum(attributes)) ? DataUtils.parseMap(attributes) : Map.of();
    }

    private static String withChecksum(String attributes) {
        byte[] bytes = attributes.getBytes(ISO_8859_1);
        return attributes + CHECKSUM + Integer.toHexString(DataUtils.getFletcher32(bytes, 0, bytes.length)) + "\n";
    }

    private static long number(Map<String, String> attributes, String name) {
        return DataUtils.readHexLong(attributes, name, 0);
    }
}
