package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The open questions known to an agent. Voters and other agents have separate quotas, and each author is limited to a
 * share of its quota.
 */
public final class Questions {

    /** The quota of all voters together, and also that of all other agents. */
    private static final int OPEN_MAX = 1_000;

    /** The maximum number of open questions per author. */
    private static final int OF_ONE_MAX = 250;

    /** A voter may have this many even if the quota is exhausted. */
    private static final int OF_VOTER_MIN = 8;

    /** Capacity above the quota, for agents that have neither a vote nor an open question. */
    private static final int FIRST_QUESTIONS_MAX = 250;

    /** Receivers allow this multiple of the limits: an author may learn a result, and ask again, before they do. */
    private static final int RESERVE = 2;

    private final Predicate<OpenQuestion> isUndecided;
    private final LongSupplier nowMillis;
    private final Map<Hash, OpenQuestion> open = new LinkedHashMap<>();
    private final Map<Bytes, Hash> byKey = new HashMap<>();
    private final Map<Long, Integer> byAuthor = new HashMap<>();
    private int turn;

    /**
     * Creates an empty set.
     *
     * @param isUndecided tests whether a question provably has no result, not even in blocks that the agent lacks
     */
    public Questions(Predicate<OpenQuestion> isUndecided, LongSupplier nowMillis) {
        this.isUndecided = isUndecided;
        this.nowMillis = nowMillis;
    }

    /** Returns whether an author may ask another question. */
    public boolean mayAsk(long author, Set<Long> voters) {
        return hasCapacity(author, voters, 1);
    }

    /** Returns whether another question received from an author can be opened. */
    public boolean hasCapacity(long author, Set<Long> voters) {
        return hasCapacity(author, voters, RESERVE);
    }

    private boolean hasCapacity(long author, Set<Long> voters, int times) {
        int own = count(author);
        int ofVoters = voters.stream().mapToInt(this::count).sum();
        if (own >= times * OF_ONE_MAX) {
            return false;
        }
        return voters.contains(author)
                ? ofVoters < times * OPEN_MAX || own < times * OF_VOTER_MIN
                : open.size() - ofVoters < times * OPEN_MAX + (own == 0 ? FIRST_QUESTIONS_MAX : 0);
    }

    private int count(long author) {
        return byAuthor.getOrDefault(author, 0);
    }

    public void add(OpenQuestion question) {
        if (open.putIfAbsent(question.id(), question) == null) {
            byAuthor.merge(question.asked().author(), 1, Integer::sum);
        }
        byKey.put(question.asked().key(), question.id());
    }

    /** Returns the open question that was last asked under a key, or null. */
    @Nullable
    public OpenQuestion at(Bytes key) {
        Hash id = byKey.get(key);
        return id == null ? null : open.get(id);
    }

    @Nullable
    public OpenQuestion get(Hash id) {
        return open.get(id);
    }

    /** Returns whether a question provably has no result. Only then may the agent vote for a block that closes it. */
    public boolean isUndecided(OpenQuestion question) {
        return isUndecided.test(question);
    }

    /** Returns the open questions, oldest first, except expired ones that may have a result in a missing block. */
    public List<OpenQuestion> all() {
        long now = nowMillis.getAsLong();
        return open.values().stream()
                .filter(question -> question.endMillis() > now || isUndecided(question))
                .toList();
    }

    /** Returns the open questions for which a result is expected. */
    List<OpenQuestion> shown() {
        return all().stream().filter(question -> !question.isAbandoned()).toList();
    }

    /** Returns every stored question, unfiltered. */
    public List<OpenQuestion> stored() {
        return List.copyOf(open.values());
    }

    public boolean isEmpty() {
        return open.isEmpty();
    }

    /** Drops all ballots, which are valid for one epoch only. */
    public void clearBallots() {
        open.values().forEach(OpenQuestion::clearBallots);
    }

    /** Returns up to {@code count} open questions, round-robin across calls. */
    public List<OpenQuestion> next(int count) {
        List<OpenQuestion> all = all();
        List<OpenQuestion> next = all.stream().skip(turn).limit(count).toList();
        turn = turn + count < all.size() ? turn + count : 0;
        return next;
    }

    public void remove(OpenQuestion question) {
        if (open.remove(question.id()) != null) {
            byKey.remove(question.asked().key(), question.id());
            byAuthor.computeIfPresent(question.asked().author(), (_, count) -> count == 1 ? null : count - 1);
        }
    }
}
