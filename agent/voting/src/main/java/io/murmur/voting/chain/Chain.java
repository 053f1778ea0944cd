package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The decided blocks: the next height, the closed questions, and the gaps in this agent's copy.
 *
 * <p>A certificate of the current voters is sufficient for a block, even if earlier blocks are missing. Former voters
 * may still have their keys, so a block of a past epoch counts only if its successor names its hash. Blocks that the
 * agent accepted from former voters before it learned that their epoch had ended are rolled back.
 */
public final class Chain {

    private final DecisionSettings settings;
    private final Hasher hasher;
    private final Epoch first;
    private final StoredResults results;
    private final ClosedQuestions closed;
    private final NavigableMap<Long, Certificate> certificates;

    private Epoch epoch;
    private VoterSet voters;
    private Set<Long> voterIds;
    /** The height of the next block. */
    private long height;

    private Hash previous = Hash.ZERO;
    private long millis;
    private ChainPosition complete = ChainPosition.START;
    private long version;

    /**
     * The effect of adding a certificate.
     *
     * @param changes the records to persist
     * @param isRollback whether it replaced blocks of former voters
     */
    public record Update(Map<String, Bytes> changes, boolean isRollback) {}

    /** Creates an empty chain that starts with the authority's first epoch. */
    public Chain(Epoch first, DecisionSettings settings, Hasher hasher) {
        this.settings = settings;
        this.hasher = hasher;
        this.first = first;
        this.epoch = first;
        this.voters = first.voterSet();
        this.voterIds = ids(first, hasher);
        this.closed = new ClosedQuestions(settings.closedMax());
        this.results = new StoredResults(settings.blocksKept(), this::isVoter);
        this.certificates = results.certificates();
    }

    public Epoch epoch() {
        return epoch;
    }

    public VoterSet voters() {
        return voters;
    }

    /** Returns the ids of the agents that have a vote. */
    public Set<Long> voterIds() {
        return voterIds;
    }

    public boolean isVoter(long agent) {
        return voterIds.contains(agent);
    }

    /** Switches to the voters of another epoch. */
    public void startEpoch(Epoch next) {
        epoch = next;
        voters = next.voterSet();
        voterIds = ids(next, hasher);
        version++;
    }

    private static Set<Long> ids(Epoch epoch, Hasher hasher) {
        return epoch.voters().stream()
                .filter(voter -> voter.weight() > 0)
                .map(voter -> VoterDirectory.identity(voter.key(), hasher).prefix())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the hash of the next epoch if the last block ends the current one; otherwise {@link Hash#ZERO}. */
    public Hash successor() {
        Block last = block(height - 1);
        return last == null || last.epoch() != epoch.number() ? Hash.ZERO : last.nextEpoch();
    }

    /** Returns a counter that changes with each block and each epoch. */
    public long version() {
        return version;
    }

    /** Returns the height of the next block. */
    public long height() {
        return height;
    }

    /** Returns the lowest height whose certificate is still in the state. */
    public long recent() {
        return Math.max(0, height - settings.blocksKept());
    }

    /** Returns the hash of the last block. */
    public Hash previous() {
        return previous;
    }

    /** Returns the time of the last block. */
    public long millis() {
        return millis;
    }

    /** Returns the certificate of a height; null if it is unknown or pruned. */
    @Nullable
    public Certificate certificate(long at) {
        return certificates.get(at);
    }

    /** Returns the block of a height; null if it is unknown or pruned. */
    @Nullable
    Block block(long at) {
        Certificate certificate = certificates.get(at);
        return certificate == null ? null : certificate.block();
    }

    /** Returns the retained certificates, by height. */
    NavigableMap<Long, Certificate> certificates() {
        return certificates;
    }

    /**
     * Returns up to {@code most} blocks of this epoch, latest first; null if any is missing. All agents without a gap
     * return the same list.
     */
    @Nullable
    List<Block> blocks(int most) {
        List<Block> blocks = new ArrayList<>();
        for (long at = height - 1; at >= recent() && blocks.size() < most; at--) {
            Block block = block(at);
            if (block == null) {
                return null;
            }
            if (block.epoch() != epoch.number()) {
                break;
            }
            blocks.add(block);
        }
        return blocks;
    }

    /** Returns whether a proposed block is a well-formed extension of the chain. */
    public boolean isNext(Block block) {
        return isOfPresentVoters(block)
                && block.height() == height
                && block.previous().equals(previous)
                && block.millis() >= millis
                && !((block.results().isEmpty() || block.report().bars())
                        && block.nextEpoch().isZero())
                && block.isConsistent(voters);
    }

    private boolean isOfPresentVoters(Block block) {
        return block.epoch() == epoch.number() && successor().isZero();
    }

    /** Returns whether a recent block below the last one is missing. */
    public boolean isGap(long at) {
        return at >= recent() && at < height && !certificates.containsKey(at);
    }

    /** Returns whether the block would be added, given a valid certificate. */
    public boolean accepts(Block block) {
        if (isOfPresentVoters(block)) {
            return isGap(block.height()) || becomesLast(block);
        }
        Block next = block(block.height() + 1);
        return isGap(block.height()) && next != null && next.previous().equals(block.hash());
    }

    /** A block that ends an epoch, or one of a later epoch, proves that the epoch has no higher blocks. */
    private boolean becomesLast(Block block) {
        Block last = block(height - 1);
        return isOfPresentVoters(block)
                && (last == null
                        || block.height() >= height
                        || last.epoch() < block.epoch()
                        || !block.nextEpoch().isZero());
    }

    /** Adds a verified certificate whose block this chain {@link #accepts}. */
    public Update add(Certificate certificate) {
        Map<String, Bytes> changes = new TreeMap<>();
        Block block = certificate.block();
        boolean isLast = becomesLast(block);
        boolean isRollback = isLast && rollBack(block.height(), Long.MAX_VALUE, changes);
        Block before = block(block.height() - 1);
        if (before != null && !before.hash().equals(block.previous())) {
            isRollback |= rollBack(before.height(), before.height(), changes);
        }
        results.add(certificate, changes);
        if (isLast) {
            advance(block, changes);
        }
        if (isUnlinked(block)) {
            closed.raiseHorizon(position(block.height()), changes);
        }
        closed.add(block, changes);
        complete = findComplete();
        version++;
        return new Update(changes, isRollback);
    }

    /**
     * Returns whether the previous block is unknown and too old to arrive. The agent's earlier blocks may then be a
     * fork by former voters, which lacks the real results.
     */
    private boolean isUnlinked(Block block) {
        long before = block.height() - 1;
        return before >= 0
                && before < recent()
                && block(before) == null
                && !closed.hasAnchor(before, block.previous().prefix());
    }

    /** Removes the blocks in an inclusive range of heights. Returns false if the range lies beyond the chain. */
    private boolean rollBack(long from, long to, Map<String, Bytes> changes) {
        if (from >= height) {
            return false;
        }
        List.copyOf(certificates.subMap(from, true, to, true).values())
                .forEach(certificate -> results.remove(certificate.block(), changes));
        closed.remove(from, to, changes);
        certificates
                .values()
                .forEach(rest -> closed.add(rest.block(), changes)); // a remaining block may close the same question
        return true;
    }

    /** Makes a block the last one. A gap that is no longer recent will never be filled, so it raises the horizon. */
    private void advance(Block block, Map<String, Bytes> changes) {
        long recentBefore = recent();
        height = block.height() + 1;
        previous = block.hash();
        millis = block.millis();
        if (closed.horizon().height() > block.height()) {
            closed.setHorizon(position(block.height()), changes);
        }
        for (long at = recent() - 1; at >= recentBefore; at--) {
            if (!certificates.containsKey(at)) {
                closed.raiseHorizon(position(at + 1), changes);
                break;
            }
        }
    }

    private ChainPosition findComplete() {
        for (long at = height - 1; at >= Math.max(recent(), closed.horizon().height()); at--) {
            if (isGap(at)) {
                return position(at + 1);
            }
        }
        return closed.horizon();
    }

    /** Returns the position before the block of a height. */
    public ChainPosition position(long at) {
        Map.Entry<Long, Certificate> next = certificates.ceilingEntry(at);
        return new ChainPosition(
                at, next == null ? millis : next.getValue().block().millis());
    }

    /** Prunes old results. Returns the records to persist. */
    public Map<String, Bytes> trim() {
        Map<String, Bytes> changes = new TreeMap<>();
        results.trim(recent(), changes);
        return changes;
    }

    public boolean isClosed(Hash question) {
        return closed.contains(question);
    }

    /** Returns the height of the block that closed a question. */
    public long closedAt(Hash question) {
        return closed.height(question);
    }

    /** Returns the position before which this agent will never know all results. */
    public ChainPosition horizon() {
        return closed.horizon();
    }

    /** Returns the position from which this agent currently knows all results. */
    public ChainPosition complete() {
        return complete;
    }

    /** Returns the origin of a question that this agent asks now. */
    public QuestionOrigin origin(long nowMillis) {
        return new QuestionOrigin(nowMillis, height, (height == 0 ? first.hash() : previous).prefix());
    }

    /**
     * Returns whether a question was asked after a position, so that no earlier block can contain its result. A
     * question from the time of an earlier authority precedes every position.
     */
    public boolean isAfter(QuestionOrigin origin, ChainPosition position) {
        if (origin.height() >= position.height() && isAnchored(origin)) {
            return true;
        }
        // The time serves an author that was behind. The margin is needed because a voter's clock may lag the author's.
        return origin.millis() >= first.millis()
                && (position.height() == 0 || origin.millis() > position.millis() + settings.clockSkewMillis());
    }

    private boolean isAnchored(QuestionOrigin origin) {
        if (origin.height() == 0) {
            return origin.anchor() == first.hash().prefix();
        }
        Block before = block(origin.height() - 1);
        return before == null
                ? closed.hasAnchor(origin.height() - 1, origin.anchor())
                : origin.anchor() == before.hash().prefix();
    }

    /** Returns the known questions of the retained certificates. */
    Map<Hash, AskedQuestion> questions() {
        return results.questions();
    }

    /** Stores the text of a closed question. Returns the records to persist. */
    public Map<String, Bytes> add(AskedQuestion question) {
        Map<String, Bytes> changes = new TreeMap<>();
        results.add(question, changes);
        return changes;
    }

    /** Restores the state persisted before a restart. Returns the records to persist. */
    public Map<String, Bytes> restore(Map<String, Bytes> records) {
        Map<String, Bytes> changes = new TreeMap<>();
        results.restore(records, hasher);
        List<Block> stored =
                certificates.values().stream().map(Certificate::block).toList();
        if (!stored.isEmpty()) {
            height = stored.getLast().height() + 1;
            previous = stored.getLast().hash();
            millis = stored.getLast().millis();
            closed.restore(records, stored, changes);
            complete = findComplete();
        }
        return changes;
    }
}
