package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.QuestionResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The ids of closed questions, back to the <i>horizon</i>. Blocks before the horizon were permanently missed or have
 * been pruned, so a question from before it may have a result that this agent does not know.
 *
 * <p>Methods add the records to persist to their parameter {@code changes}.
 */
final class ClosedQuestions {

    private static final String CLOSED = "closed/";
    private static final String HORIZON = "horizon";
    /** Release 0.2 stores no horizon. Under this name it stores the time of the first block after a gap. */
    private static final String GAP = "gap";

    private static final long NO_ANCHOR = 0;
    private static final int POSITION_BYTES = 2 * Long.BYTES;

    private final int sizeMax;
    private final Map<Hash, Long> heights = new HashMap<>();
    private final TreeMap<Long, OfBlock> blocks = new TreeMap<>();
    private ChainPosition horizon = ChainPosition.START;

    /**
     * The questions that one block closed.
     *
     * @param anchor the first 8 bytes of the block's hash; {@link #NO_ANCHOR} if they were not stored
     */
    private record OfBlock(long millis, long anchor, List<Hash> questions) {}

    ClosedQuestions(int sizeMax) {
        this.sizeMax = sizeMax;
    }

    ChainPosition horizon() {
        return horizon;
    }

    boolean contains(Hash question) {
        return heights.containsKey(question);
    }

    /** Returns the height of the block that closed a question; 0 if it is unknown. */
    long height(Hash question) {
        return heights.getOrDefault(question, 0L);
    }

    /** Returns whether the hash of the block at a height is known to start with these 8 bytes. */
    boolean hasAnchor(long height, long anchor) {
        OfBlock block = blocks.get(height);
        return block != null && anchor != NO_ANCHOR && block.anchor() == anchor;
    }

    /** Records the results of a block, and evicts the oldest blocks when over capacity. */
    void add(Block block, Map<String, Bytes> changes) {
        ChainPosition at = new ChainPosition(block.height(), block.millis());
        long anchor = block.hash().prefix();
        for (QuestionResult result : block.results()) {
            if (add(result.question(), at, anchor)) {
                changes.put(CLOSED + result.question().hex(), encode(at, anchor));
            }
        }
        if (block.height() >= horizon.height() && block.millis() < horizon.millis()) {
            setHorizon(new ChainPosition(horizon.height(), block.millis()), changes); // block times never decrease
        }
        while (heights.size() > sizeMax) {
            Map.Entry<Long, OfBlock> oldest = blocks.firstEntry();
            raiseHorizon(
                    new ChainPosition(oldest.getKey() + 1, oldest.getValue().millis()), changes);
            remove(oldest.getKey(), oldest.getKey(), changes);
        }
    }

    private boolean add(Hash question, ChainPosition at, long anchor) {
        if (heights.putIfAbsent(question, at.height()) != null) {
            return false;
        }
        blocks.computeIfAbsent(at.height(), _ -> new OfBlock(at.millis(), anchor, new ArrayList<>()))
                .questions()
                .add(question);
        return true;
    }

    /** Removes the results of the blocks in an inclusive range of heights. */
    void remove(long from, long to, Map<String, Bytes> changes) {
        Map<Long, OfBlock> removed = blocks.subMap(from, true, to, true);
        for (OfBlock block : removed.values()) {
            for (Hash question : block.questions()) {
                heights.remove(question);
                changes.put(CLOSED + question.hex(), Bytes.NONE);
            }
        }
        removed.clear();
    }

    void raiseHorizon(ChainPosition to, Map<String, Bytes> changes) {
        if (to.height() > horizon.height()) {
            setHorizon(to, changes);
        }
    }

    void setHorizon(ChainPosition to, Map<String, Bytes> changes) {
        horizon = to;
        changes.put(HORIZON, encode(to));
        changes.put(GAP, Bytes.NONE);
    }

    /**
     * Restores the state persisted before a restart. Release 0.2 stores ids without heights; those in no stored block
     * count as closed just before the first one.
     *
     * @param stored the stored blocks, oldest first; at least one
     */
    void restore(Map<String, Bytes> records, List<Block> stored, Map<String, Bytes> changes) {
        Map<Hash, ChainPosition> known = new HashMap<>();
        stored.forEach(block -> block.results().forEach(result -> known.put(result.question(), position(block))));
        ChainPosition earlier = new ChainPosition(
                stored.getFirst().height() - 1, stored.getFirst().millis());
        records.forEach((name, bytes) -> {
            if (name.startsWith(CLOSED)) {
                Hash question = Hash.parse(name.substring(CLOSED.length()));
                boolean hasAnchor = bytes.length() == POSITION_BYTES + Long.BYTES;
                ChainPosition at = decode(hasAnchor ? bytes.part(0, POSITION_BYTES) : bytes);
                if (at == null) {
                    at = known.getOrDefault(question, earlier);
                    changes.put(name, encode(at));
                }
                add(
                        question,
                        at,
                        hasAnchor ? new RecordReader(bytes.part(POSITION_BYTES, Long.BYTES)).u64() : NO_ANCHOR);
            }
        });
        ChainPosition before = decode(records.getOrDefault(HORIZON, Bytes.NONE));
        if (before != null) {
            horizon = before;
        } else if (heights.size() >= sizeMax) { // release 0.2 evicts ids in any order
            raiseHorizon(position(stored.getFirst()), changes);
        }
        Bytes gap = records.get(GAP);
        if (gap != null) {
            long gapMillis = new RecordReader(gap).u64();
            raiseHorizon(afterGap(stored, gapMillis), changes);
        }
    }

    /** Returns the position from which the stored blocks have no gap. */
    private static ChainPosition afterGap(List<Block> stored, long gapMillis) {
        int first = stored.size() - 1;
        while (first > 0
                && stored.get(first - 1).height() + 1 == stored.get(first).height()) {
            first--;
        }
        return new ChainPosition(
                stored.get(first).height(),
                Math.min(gapMillis, stored.get(first).millis()));
    }

    private static ChainPosition position(Block block) {
        return new ChainPosition(block.height(), block.millis());
    }

    private static Bytes encode(ChainPosition position) {
        return new RecordWriter().u64(position.height()).u64(position.millis()).toBytes();
    }

    private static Bytes encode(ChainPosition position, long anchor) {
        return new RecordWriter().bytes(encode(position)).u64(anchor).toBytes();
    }

    private static @Nullable ChainPosition decode(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        return from.ifComplete(new ChainPosition(from.u64(), from.u64()));
    }
}
