package io.murmur.voting;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.chain.Chain;
import io.murmur.voting.chain.ChainPosition;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.DroppedQuestions;
import io.murmur.voting.chain.OpenLists;
import io.murmur.voting.chain.OpenQuestion;
import io.murmur.voting.chain.QuestionEntry;
import io.murmur.voting.chain.QuestionOrigin;
import io.murmur.voting.chain.Questions;
import io.murmur.voting.epoch.Reweighting;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Question;
import io.murmur.voting.voter.Voter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns question entries into open questions. A question is <i>deferred</i> while it may have a result before the
 * agent's horizon, or while its author's quota is exhausted. A deferred question is hidden, and costs one small record
 * in addition to its entry.
 *
 * <p>A question's entry may outlive its result, so opening every entry could give it a second one. A question opens
 * only if its origin is after the horizon ({@link Chain#isAfter}), or {@link OpenLists} confirm it. One that reaches
 * the voters after their horizons have passed it gets no result. An agent with a lower horizon may have opened it, and
 * hides it when it is late.
 */
final class QuestionIntake {

    /** The timer of the periodic check. The timers of the publisher and the voter have lower numbers. */
    static final long TIMER = Timer.token(TimerKinds.DECISIONS, 1L << Integer.SIZE);

    private static final long CHECK_NANOS = 10_000_000_000L;

    /** A question is dropped after this many checks without its entry: voters that never saw it cannot decide it. */
    private static final int CHECKS_WITHOUT_ENTRY_MAX = 4;

    /** The sustained rate limit for an agent without a vote: one question per interval. */
    private static final long ASK_INTERVAL_NANOS = 1_000_000_000L;

    private static final int ASK_BURST = 250;

    private final AgentContext local;
    private final ChainFollower follower;
    private final Questions questions;
    private final OpenLists lists;
    private final DroppedQuestions dropped;
    private final Map<Bytes, Deferred> deferred = new LinkedHashMap<>();

    private long reviewedVersion = -1;
    private long publishedCheckpoint = -1;
    private boolean isStale;
    private boolean isTicking;
    /** The time up to which this agent has consumed its rate limit. */
    private long askedUntilNanos;

    private record Deferred(Hash id, QuestionOrigin origin, long author, long endMillis) {}

    QuestionIntake(
            AgentContext local,
            ChainFollower follower,
            Questions questions,
            OpenLists lists,
            DroppedQuestions dropped) {
        this.local = local;
        this.follower = follower;
        this.questions = questions;
        this.lists = lists;
        this.dropped = dropped;
    }

    /** Returns whether the quota and the rate limit allow this agent another question. */
    boolean mayAsk(Chain chain) {
        boolean isWithinRate = askedUntilNanos - local.nowNanos() <= (ASK_BURST - 1) * ASK_INTERVAL_NANOS;
        return (isWithinRate || chain.isVoter(local.id())) && questions.mayAsk(local.id(), chain.voterIds());
    }

    /** Returns whether the question provably has no result, not even in blocks that this agent lacks. */
    boolean isUndecided(OpenQuestion question, Chain chain) {
        if (!hasNoResultBefore(question, chain.complete(), chain)) {
            return false;
        }
        question.undecidedBefore(chain.height());
        return true;
    }

    private boolean hasNoResultBefore(OpenQuestion question, ChainPosition position, Chain chain) {
        return question.undecidedBefore() >= position.height()
                || hasNoResultBefore(question.id(), question.origin(), position, chain);
    }

    private boolean hasNoResultBefore(Hash id, QuestionOrigin origin, ChainPosition position, Chain chain) {
        return chain.isAfter(origin, position)
                || lists.confirmed(chain, position).contains(id);
    }

    void onListEntry(Entry entry) {
        lists.onEntry(entry);
        isStale = true;
    }

    void onQuestionEntry(Entry entry, Chain chain) {
        dropped.remove(Bytes.of(entry.keyBytes()));
        readQuestion(entry, chain);
    }

    /** Retains an entry that clock repair removed from the state, if its question is open. */
    void onDropped(Entry entry) {
        if (isOpen(Bytes.of(entry.keyBytes()))) {
            dropped.add(entry);
        }
    }

    /** Reopens the questions of dropped entries after a restart or a rollback. */
    void reopenDropped(Chain chain) {
        dropped.entries().forEach(entry -> readQuestion(entry, chain));
    }

    private boolean isOpen(Bytes key) {
        return questions.at(key) != null;
    }

    private void readQuestion(Entry entry, Chain chain) {
        Bytes key = Bytes.of(entry.keyBytes());
        QuestionEntry read = QuestionEntry.read(entry, local.tools().hasher());
        OpenQuestion before = questions.at(key);
        deferred.remove(key);
        if (before != null && (read == null || !before.id().equals(read.asked().id()))) {
            before.orphan(); // the author deleted or overwrote it
            follower.onChange();
        }
        if (read == null) {
            return;
        }
        AskedQuestion asked = read.asked();
        OpenQuestion known = questions.get(asked.id());
        if (known != null) {
            if (read.isCancelled() && !known.isCancelled()) {
                known.cancel();
                follower.onChange();
            }
        } else if (chain.isClosed(asked.id())) {
            follower.onClosedQuestion(asked);
        } else if (hasNoResultBefore(asked.id(), read.origin(), chain.horizon(), chain)
                && questions.hasCapacity(asked.author(), chain.voterIds())) {
            open(read);
        } else {
            defer(asked, read.origin());
        }
    }

    private void open(QuestionEntry read) {
        AskedQuestion asked = read.asked();
        OpenQuestion open = new OpenQuestion(asked, read.origin());
        if (read.isCancelled()) {
            open.cancel();
        }
        questions.add(open);
        if (asked.author() == local.id()) {
            long nowNanos = local.nowNanos();
            askedUntilNanos = Math.clamp(askedUntilNanos, nowNanos, nowNanos + (ASK_BURST - 1) * ASK_INTERVAL_NANOS)
                    + ASK_INTERVAL_NANOS;
        }
        Voter voter = follower.voter();
        if (voter != null) {
            voter.onQuestion(open);
        }
        local.observe(new DecisionEvent.Asked(asked.id(), asked.author()));
        follower.onChange();
    }

    private void defer(AskedQuestion asked, QuestionOrigin origin) {
        long endMillis = Question.limitEnd(asked.question().endMillis(), origin.millis());
        isStale |= deferred.isEmpty();
        deferred.put(asked.key(), new Deferred(asked.id(), origin, asked.author(), endMillis));
    }

    private @Nullable Entry entry(Bytes key) {
        return local.state().get(Scope.SWARM, key.toArray(), local.tools().hasher());
    }

    /** Evaluates all questions again if the chain or the lists have changed. Returns whether it did. */
    boolean review(Chain chain) {
        if (!isStale && reviewedVersion == chain.version()) {
            return false;
        }
        isStale = false;
        reviewedVersion = chain.version();
        lists.expire(chain);
        for (OpenQuestion question : questions.stored()) {
            if (!isUndecided(question, chain) && !hasNoResultBefore(question, chain.horizon(), chain)) {
                questions.remove(question);
                defer(question.asked(), question.origin());
            }
        }
        reviewDeferred(chain);
        dropped.retain(this::isOpen);
        if (publishedCheckpoint != lists.checkpoint(chain) || !deferred.isEmpty()) {
            publish(chain);
        }
        follower.onChange();
        return true;
    }

    private void reviewDeferred(Chain chain) {
        if (deferred.isEmpty()) {
            return;
        }
        Set<Hash> confirmed = lists.confirmed(chain, chain.horizon());
        for (Map.Entry<Bytes, Deferred> each : new LinkedHashMap<>(deferred).entrySet()) {
            Deferred question = each.getValue();
            boolean isOpen = chain.isAfter(question.origin, chain.horizon()) || confirmed.contains(question.id);
            if (chain.isClosed(question.id) || (isOpen && questions.hasCapacity(question.author, chain.voterIds()))) {
                deferred.remove(each.getKey());
                Entry entry = entry(each.getKey());
                if (entry != null) {
                    onQuestionEntry(entry, chain);
                }
            } else if (!isOpen
                    && question.author == local.id()
                    && question.endMillis < local.wallMillis() - Reweighting.DAY_MILLIS) {
                local.write(each.getKey(), null); // its result is before the horizon, and only its author can delete it
            }
        }
    }

    private void publish(Chain chain) {
        if (chain.complete().equals(chain.horizon())) { // otherwise retry when the missing blocks arrive
            publishedCheckpoint = lists.checkpoint(chain);
        }
        lists.publish(
                chain,
                questions.stored().stream().filter(question -> isUndecided(question, chain)),
                !deferred.isEmpty());
    }

    /** Schedules the periodic check while any question is open. */
    void afterInput() {
        if (!isTicking && !questions.isEmpty()) {
            isTicking = true;
            local.schedule(CHECK_NANOS, TIMER);
        }
    }

    /** Drops questions whose entries have been missing too long, and updates this voter's list. */
    void fire(Chain chain) {
        isTicking = false;
        for (OpenQuestion question : questions.stored()) {
            if (question.countLateCheck(isLate(question, chain))) {
                follower.onChange();
            }
            Entry entry = entry(question.asked().key());
            if (question.countCheck(question.isOrphan() || entry == null) >= CHECKS_WITHOUT_ENTRY_MAX) {
                questions.remove(question);
                isStale = true;
                if (entry != null) {
                    onQuestionEntry(entry, chain); // the author may have rewritten it
                }
            }
        }
        publish(chain);
    }

    /**
     * Returns whether voters that lack old blocks have no proof that a question is still open. Missing lists count only
     * once the question is due, because a voter may have yet to publish its own.
     */
    private boolean isLate(OpenQuestion question, Chain chain) {
        boolean isDue = question.isCancelled() || question.endMillis() <= local.wallMillis();
        return !chain.isAfter(question.origin(), chain.position(chain.recent()))
                && !lists.isConfirmedForAll(chain, question.id())
                && (isDue || lists.isOmitted(chain, question.id()));
    }
}
