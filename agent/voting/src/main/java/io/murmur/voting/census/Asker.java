package io.murmur.voting.census;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.proof.Roll;
import org.jspecify.annotations.Nullable;

/** An agent's duties in a census that it has asked: it counts, closes the census, and keeps its entry published. */
final class Asker {
    /** How often a missing roll, a failed write to the store, or a rejected entry is retried. */
    private static final long RETRY_NANOS = 1_000_000_000L;

    private final Census census;
    private final CensusContext context;

    /** Null once the census has closed, and until the host has the roll. */
    private @Nullable Tally tally;

    /** Whether the entry has the attempt of this run of the agent. */
    private boolean hasAttempt;

    /** The next entry while its write has not succeeded. A slow store needs the same bytes in each retry. */
    private @Nullable CensusEntry unsaved;

    private boolean isPublished;
    private long retryNanos;

    /**
     * Creates the asker of a census that is persisted.
     *
     * @param resumed whether an earlier run of the agent asked it
     */
    Asker(Census census, boolean resumed) {
        this.census = census;
        this.context = census.context();
        this.hasAttempt = !resumed || !census.isOpen();
    }

    @Nullable
    Tally tally() {
        return tally;
    }

    CensusResult result() {
        return tally == null ? census.entry().result() : tally.result().at(CensusResult.Stage.OPEN);
    }

    /** Handles a change of the census's entry in the state. */
    void onEntry(Entry entry) {
        isPublished = isCurrent(entry);
    }

    private boolean isCurrent(@Nullable Entry entry) {
        return entry != null
                && !entry.isTombstone()
                && Bytes.of(entry.value()).equals(census.entry().encode());
    }

    private boolean needsRetry() {
        return unsaved != null || !isPublished || (tally == null && census.isOpen());
    }

    long dueNanos() {
        long due = needsRetry() ? retryNanos : Census.NEVER;
        if (!census.isOpen() || unsaved != null) {
            return due;
        }
        return Math.min(Math.min(due, census.closingNanos()), tally == null ? Census.NEVER : tally.dueNanos());
    }

    void advance() {
        if (census.isOpen() && unsaved == null) {
            if (tally != null) {
                tally.advance();
            }
            CensusResult result = finalResult();
            if (result != null) {
                close(result);
            }
        }
        if (needsRetry() && context.local().nowNanos() >= retryNanos) {
            retryNanos = context.local().nowNanos() + RETRY_NANOS;
            if (unsaved != null) {
                replace(unsaved);
            }
            resume();
            publish();
        }
    }

    /** Returns the result with which the census is due to close, or null. */
    private @Nullable CensusResult finalResult() {
        CensusResult result = tally == null ? census.entry().result() : tally.result();
        if (!result.isOpen()) {
            return result;
        }
        return census.isOverdue() ? result.at(CensusResult.Stage.EXPIRED) : null;
    }

    /**
     * Starts counting once the roll is there. A restart has lost the count, so all voters must send again.
     *
     * <p>The ballot of an agent that has stopped since is then missing.
     */
    private void resume() {
        CensusEntry entry = census.entry();
        Roll roll = tally == null && census.isOpen()
                ? context.host().roll(entry.question().roll().root())
                : null;
        if (roll == null
                || unsaved != null
                || !roll.header().equals(entry.question().roll())) {
            return;
        }
        if (!hasAttempt) {
            hasAttempt = true;
            long attempt = Math.max(entry.attempt() + 1, context.local().wallMillis());
            Address address = context.local().self().address();
            replace(new CensusEntry(
                    entry.id(),
                    entry.question(),
                    attempt,
                    address,
                    context.host().signer().publicKey(),
                    entry.result()));
        }
        tally = unsaved == null ? new Tally(census, roll) : null;
    }

    /** Withdraws the census. Returns false if it is already closing with another result. */
    boolean cancel() {
        if (unsaved == null || unsaved.result().isOpen()) {
            close(result().at(CensusResult.Stage.CANCELLED));
        } else if (unsaved.result().stage() == CensusResult.Stage.CANCELLED) {
            replace(unsaved);
        }
        return (unsaved == null ? census.entry() : unsaved).result().stage() == CensusResult.Stage.CANCELLED;
    }

    private void close(CensusResult result) {
        replace(census.entry().with(result));
    }

    /** Persists the next entry, which takes effect only then. */
    private void replace(CensusEntry next) {
        boolean certifies = next.result().stage() == CensusResult.Stage.CERTIFIED;
        if (!context.records()
                .save(
                        next,
                        certifies && tally != null
                                ? tally.certificate(next.result().leading())
                                : null)) {
            unsaved = next;
            retryNanos = context.local().nowNanos() + RETRY_NANOS;
            return;
        }
        unsaved = null;
        isPublished = false;
        if (!next.result().isOpen()) {
            tally = null;
            retryNanos = 0;
        }
        census.update(next);
    }

    private void publish() {
        byte[] key = CensusEntry.key(context.host().identity(), census.id());
        isPublished = isCurrent(context.local().state().get(Scope.SWARM, key, context.hasher()));
        if (!isPublished) {
            context.local().write(Bytes.of(key), census.entry().encode());
        }
    }
}
