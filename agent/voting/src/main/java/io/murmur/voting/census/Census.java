package io.murmur.voting.census;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import io.murmur.voting.census.proof.CensusQuestion;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.chain.VoteOutcome;
import org.jspecify.annotations.Nullable;

/**
 * One census at one agent. Dispatches to the roles that the agent has in it, each of which exists only while it has work.
 * Inputs only change state; {@link #advance} sends.
 */
final class Census {
    /** The time of something that is not due. */
    static final long NEVER = Long.MAX_VALUE;

    /** With groups of 100, the asker then gets 2,500 sums a second. */
    private static final long PERIOD_NANOS_PER_PLACE = 4_000;

    private static final long PERIOD_NANOS_MIN = 100 * NANOS_PER_MILLI;
    private static final int PERIODS_PER_TURN = 4;
    private static final long TURN_NANOS_MIN = 1_000 * NANOS_PER_MILLI;

    /** The deadline is compared with the wall clock at least this often, because that clock can jump. */
    private static final long CLOCK_CHECK_MILLIS = 60_000;

    private final CensusContext context;
    private CensusEntry entry;

    /** Ballots wait until then, so that the collectors have the entry too. */
    private long readyNanos;

    private int choice;
    private boolean isCounted;
    private @Nullable Place place;
    private @Nullable PlaceFetch fetch;
    private @Nullable BallotSender sender;
    private @Nullable Collector collector;
    private @Nullable Asker asker;

    Census(CensusContext context, CensusEntry entry) {
        this.context = context;
        this.entry = entry;
        this.choice = context.records().choice(entry.id());
    }

    CensusContext context() {
        return context;
    }

    CensusEntry entry() {
        return entry;
    }

    Hash id() {
        return entry.id();
    }

    @Nullable
    Asker asker() {
        return asker;
    }

    boolean isOpen() {
        return entry.result().isOpen();
    }

    Hash subject(int of) {
        return CensusQuestion.subject(id(), of, context.hasher());
    }

    /** Returns how often a collector sends sums. */
    long periodNanos() {
        return Math.max(PERIOD_NANOS_MIN, entry.question().roll().size() * PERIOD_NANOS_PER_PLACE);
    }

    /** Returns how long a voter waits for a receipt. */
    long turnNanos() {
        return Math.max(TURN_NANOS_MIN, PERIODS_PER_TURN * periodNanos());
    }

    /** The asker counts for one turn after the deadline. The others wait two more for its result. */
    private long remainingMillis() {
        long graceMillis = (asker == null ? 3 : 1) * turnNanos() / NANOS_PER_MILLI;
        return entry.endMillis() - context.local().wallMillis() + graceMillis;
    }

    boolean isOverdue() {
        return remainingMillis() <= 0;
    }

    /** Returns when to look at the deadline next. */
    long closingNanos() {
        return context.local().nowNanos() + Math.clamp(remainingMillis(), 0, CLOCK_CHECK_MILLIS) * NANOS_PER_MILLI;
    }

    CensusView view() {
        return new CensusView(
                id(),
                entry.question(),
                asker != null,
                asker == null ? entry.result() : asker.result(),
                place != null,
                choice,
                isCounted);
    }

    /** Returns a hash of the parts of the {@link #view} that change. */
    long progress() {
        Tally tally = tally();
        CensusResult result = entry.result();
        long own = 4L * choice + (place == null ? 0 : 2) + (isCounted ? 1 : 0);
        return SplitMix64.mix(own, result.stage().name().hashCode(), tally == null ? result.voters() : tally.voters());
    }

    private @Nullable Tally tally() {
        return asker == null ? null : asker.tally();
    }

    /** Makes this agent the asker. Must precede {@link #start}. */
    void ask(boolean resumed) {
        asker = new Asker(this, resumed);
    }

    /** Starts taking part, unless the census has closed or expired. */
    void start() {
        if (isOpen() && asker == null && isOverdue()) {
            entry = entry.with(entry.result().at(CensusResult.Stage.EXPIRED));
        } else if (isOpen()) {
            startAttempt();
        }
    }

    private void startAttempt() {
        readyNanos = context.local().nowNanos() + periodNanos() / PERIODS_PER_TURN;
        isCounted = false;
        collector = null;
        Place own = place != null
                ? null
                : context.host().place(entry.question().roll().root());
        if (place != null) {
            sendBallot();
        } else if (own != null) {
            onPlace(own);
        } else {
            fetch = new PlaceFetch(this);
        }
    }

    /** Follows a later entry of the asker. A census that has closed stays closed. */
    void update(CensusEntry next) {
        CensusEntry before = entry;
        if (next.equals(before) || (next.result().isOpen() && !isOpen())) {
            return;
        }
        entry = next;
        if (isOpen() && next.attempt() != before.attempt()) {
            startAttempt();
        } else if (!isOpen()) {
            place = null;
            fetch = null;
            sender = null;
            collector = null;
            if (before.result().isOpen() || before.result().stage() == CensusResult.Stage.EXPIRED) {
                context.local().observe(new CensusEvent.Closed(id(), entry.question(), entry.result()));
            }
        }
    }

    private void onPlace(Place own) {
        place = own;
        fetch = null;
        if (choice == 0 && isBeforeDeadline()) {
            context.local().observe(new CensusEvent.Asked(id(), entry.question()));
        }
        sendBallot();
    }

    private boolean isBeforeDeadline() {
        return context.local().wallMillis() < entry.endMillis();
    }

    VoteOutcome vote(int chosen) {
        if (!isOpen() || !isBeforeDeadline()) {
            return VoteOutcome.NO_SUCH_QUESTION;
        }
        if (!entry.question().hasChoice(chosen)) {
            return VoteOutcome.NO_SUCH_CHOICE;
        }
        if (choice != 0) {
            return choice == chosen ? VoteOutcome.CAST : VoteOutcome.ANSWERED;
        }
        if (place == null) {
            return VoteOutcome.NOT_A_VOTER;
        }
        if (!context.records().choose(entry, chosen, context.local().wallMillis())) {
            return VoteOutcome.NOT_SAVED;
        }
        choice = chosen;
        sendBallot();
        return VoteOutcome.CAST;
    }

    private void sendBallot() {
        if (choice != 0 && place != null) {
            sender = new BallotSender(
                    this,
                    new CensusMessage.Ballot(id(), choice, place, context.host().sign(subject(choice))),
                    readyNanos);
        }
    }

    /** Handles a message. Returns the response, or null if there is none yet. */
    @Nullable
    CensusMessage receive(CensusMessage message, long from, Address address) {
        Tally tally = tally();
        switch (message) {
            case CensusMessage.Ballot ballot -> onBallot(ballot, from);
            case CensusMessage.Receipt receipt -> onReceipt(receipt, from);
            case CensusMessage.PlaceResponse response -> onPlaceResponse(response.place(), from);
            case CensusMessage.Sum sum -> {
                if (tally != null) {
                    tally.onSum(sum, from, address);
                }
            }
            case CensusMessage.PlaceRequest _ -> {
                return tally == null ? null : new CensusMessage.PlaceResponse(id(), tally.placeOf(from));
            }
        }
        return null;
    }

    private void onBallot(CensusMessage.Ballot ballot, long from) {
        if (isOpen() && Cohort.admits(context.local().roster(), context.local().id(), from)) {
            if (collector == null) {
                collector = new Collector(this);
            }
            collector.onBallot(ballot, from);
        }
    }

    private void onReceipt(CensusMessage.Receipt receipt, long from) {
        if (receipt.attempt() != entry.attempt()) {
            return;
        }
        if (collector != null && from == entry.asker()) {
            collector.onReceipt(receipt);
        }
        if (sender != null && sender.isAcknowledgedBy(receipt, from)) {
            sender = null;
            isCounted = true;
        }
    }

    private void onPlaceResponse(@Nullable Place offered, long from) {
        if (fetch == null || from != entry.asker()) {
            return;
        }
        fetch = null;
        if (offered != null
                && context.isGenuine(
                        offered, entry.question().roll(), context.local().id())) {
            context.host().store(offered);
            onPlace(offered);
        } else if (offered != null) {
            context.reject(from, CensusEvent.Reason.SIGNATURE);
        }
    }

    void sendToAsker(CensusMessage message) {
        send(entry.asker(), entry.address(), message);
    }

    /** Sends a message, which may be lost. One to this agent is handled at once. */
    void send(long to, Address address, CensusMessage message) {
        if (to != context.local().id()) {
            context.local().send(address, message.wrap(), Scope.SWARM);
            return;
        }
        CensusMessage response = receive(message, to, address);
        if (response != null) {
            send(to, address, response);
        }
    }

    void advance() {
        if (asker != null) {
            asker.advance();
        } else if (isOpen() && isOverdue()) {
            update(entry.with(entry.result().at(CensusResult.Stage.EXPIRED)));
        }
        if (fetch != null) {
            fetch.advance();
        }
        if (sender != null) {
            sender.advance();
        }
        if (collector != null) {
            collector.advance();
        }
    }

    /** Returns when {@link #advance} next has work, or {@link #NEVER}. */
    long dueNanos() {
        long due = asker != null ? asker.dueNanos() : isOpen() ? closingNanos() : NEVER;
        due = Math.min(due, fetch == null ? NEVER : fetch.dueNanos());
        due = Math.min(due, sender == null ? NEVER : sender.dueNanos());
        return Math.min(due, collector == null ? NEVER : collector.dueNanos());
    }
}
