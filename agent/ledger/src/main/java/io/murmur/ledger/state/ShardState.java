package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.api.LedgerSession;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The state of one shard: a function of its log alone, apart from the history that a replica may {@link #forget}. Not
 * thread-safe.
 */
public final class ShardState {
    public static final String RESTORING =
            "a backup is being restored; if `murmur ledger restore` was interrupted, run it again with --replace";

    private static final ShardAnswer AGAIN = new ShardAnswer.Again();
    private static final int PIECE_BYTES = 128 << 10;

    private final Map<String, LedgerMachine> machines = new TreeMap<>();
    private final long bytesMax;
    private final ShardRows rows = new ShardRows();
    private final Receipts receipts = new Receipts();
    private final TransactionTable transactions = new TransactionTable(this::write);
    private final ChangeFeed feed;
    private final LockHistory lockHistory;
    private final LockTable locks;
    private final SessionTable sessions;
    private final RestoreGate gate;
    private ShardClock clock = new ShardClock(0, 0, 0);

    /** The last version, session id or fencing token issued. */
    private long counter;

    /** Restores the state from a snapshot, or creates the initial state if there are no pieces. */
    public ShardState(List<LedgerMachine> machines, long bytesMax, List<SnapshotPiece> snapshot) {
        machines.forEach(machine -> this.machines.put(machine.name(), machine));
        this.bytesMax = bytesMax;
        feed = new ChangeFeed(snapshot.isEmpty() ? 0 : ((SnapshotPiece.Head) snapshot.getFirst()).forgotten());
        // Every acquisition advances the counter, and every release the position.
        lockHistory = new LockHistory(() -> counter + position());
        locks = new LockTable(feed, lockHistory);
        sessions = new SessionTable(locks);
        gate = new RestoreGate(rows, transactions, feed, bytesMax);
        snapshot.forEach(this::load);
        lockHistory.startHere();
    }

    /**
     * Returns the results that an entry with this stamp would give a batch of reads, and changes nothing. Empty if the
     * batch needs an entry, or if that entry would first expire a session.
     */
    public Optional<List<ShardAnswer>> query(CommandBatch batch, long term, long stampMillis) {
        return batch.needsEntry() || hasOverdueSession(term, stampMillis)
                ? Optional.empty()
                : Optional.of(executeAll(batch));
    }

    private boolean hasOverdueSession(long term, long stampMillis) {
        return sessions.isOverdue(clock.at(term, stampMillis).nowMillis());
    }

    /** Returns whether the clock needs an entry now, to expire a session or to keep up with real time for one. */
    public boolean needsTick(long term, long stampMillis) {
        return sessions.size() > 0 && (clock.isStale(term, stampMillis) || hasOverdueSession(term, stampMillis));
    }

    /** Applies the next log entry, and returns the results of each of its command batches. */
    public List<List<ShardAnswer>> apply(LogBatch batch, long term) {
        clock = clock.after(batch, term);
        sessions.expire(clock.nowMillis());
        List<List<ShardAnswer>> answers = new ArrayList<>(batch.batches().size());
        for (CommandBatch commands : batch.batches()) {
            answers.add(receipts.once(commands, clock.nowMillis(), this::executeAll));
        }
        return answers;
    }

    private List<ShardAnswer> executeAll(CommandBatch commands) {
        List<ShardAnswer> answers = new ArrayList<>(commands.commands().size());
        long weight = 0;
        for (ShardCommand command : commands.commands()) {
            try {
                answers.add(weight < LedgerLimits.TRANSACTION_BYTES_MAX ? execute(command) : AGAIN);
            } catch (LedgerException e) {
                answers.add(new ShardAnswer.Failed(e.reason(), e.getMessage()));
            }
            weight += answers.getLast().weight();
        }
        return answers;
    }

    private ShardAnswer execute(ShardCommand command) {
        long now = clock.nowMillis();
        return switch (command) {
            case ShardCommand.Run run -> run(run.steps(), writes -> writes.forEach(this::write));
            case ShardCommand.Prepare prepare -> prepare(prepare);
            case ShardCommand.Decide(long id, boolean commit) ->
                new ShardAnswer.Flag(transactions.decide(id, commit, now));
            case ShardCommand.Finish(long id, boolean commit) -> new ShardAnswer.Flag(transactions.finish(id, commit));
            case ShardCommand.Forget(long id) -> new ShardAnswer.Flag(transactions.finish(id, false));
            case ShardCommand.Scan scan -> scan(scan);
            case ShardCommand.Mark _ -> new ShardAnswer.Marked(position(), now);
            case ShardCommand.OpenSession(String owner, Duration ttl) ->
                new ShardAnswer.Sessions(List.of(sessions.open(new LedgerSession(++counter, owner, ttl), now)));
            case ShardCommand.RenewSession(long id) -> new ShardAnswer.Sessions(List.of(sessions.renew(id, now)));
            case ShardCommand.CloseSession(long id) -> new ShardAnswer.Flag(sessions.close(id));
            case ShardCommand.ListSessions _ -> new ShardAnswer.Sessions(sessions());
            case ShardCommand.Acquire acquire -> acquire(acquire);
            case ShardCommand.Release(String name, long session) ->
                transactions.reserves(StepRules.lockSubject(name))
                        ? AGAIN
                        : new ShardAnswer.Flag(locks.release(name, session));
            case ShardCommand.ReadLock(String name) -> new ShardAnswer.Locked(locks.read(name), position());
            case ShardCommand.Restore(long id, RestoreStep step) -> restore(id, step);
        };
    }

    private ShardAnswer restore(long id, RestoreStep step) {
        boolean taken = gate.apply(id, step, sessions.size() > 0);
        if (step instanceof RestoreStep.Clear(long version)) {
            counter = Math.max(counter, version);
        }
        return new ShardAnswer.Flag(taken);
    }

    private ShardAnswer run(List<LedgerStep> steps, Consumer<List<LedgerValue>> keep) {
        gate.requireOpen();
        if (transactions.blocks(steps)) {
            return AGAIN;
        }
        TransactionDraft draft = new TransactionDraft(rows, locks, machines, counter + 1);
        LedgerResult result = draft.run(steps);
        if (result.committed()) {
            List<LedgerValue> writes = draft.writes();
            requireCapacity(writes);
            counter += writes.isEmpty() ? 0 : 1;
            keep.accept(writes);
        }
        return new ShardAnswer.Ran(result);
    }

    private ShardAnswer prepare(ShardCommand.Prepare prepare) {
        if (transactions.isFull()) {
            return AGAIN;
        }
        List<String> subjects = prepare.steps().stream().map(StepRules::subject).toList();
        return run(
                prepare.steps(),
                writes -> transactions.add(new OpenTransaction(
                        prepare.transaction(), prepare.shards(), clock.nowMillis(), false, subjects, writes)));
    }

    /** A prepared write may be acknowledged already, so a list must wait for it. It need not wait for later ones. */
    private ShardAnswer scan(ShardCommand.Scan scan) {
        gate.requireOpen();
        boolean waits = transactions.writing(scan.prefix()).anyMatch(open -> open.sinceMillis() <= scan.askedMillis());
        return waits ? AGAIN : rows.scan(scan, position());
    }

    private ShardAnswer acquire(ShardCommand.Acquire request) {
        if (transactions.reserves(StepRules.lockSubject(request.name()))) {
            return AGAIN;
        }
        locks.acquire(request, sessions.get(request.session()).owner(), ++counter, clock.nowMillis());
        return new ShardAnswer.Locked(locks.read(request.name()), position());
    }

    private void requireCapacity(List<LedgerValue> writes) {
        long available = Math.max(0, bytesMax - rows.bytes() - transactions.bytes());
        if (ShardRows.weight(writes) > available && rows.growth(writes) > available) {
            throw new LedgerException(
                    LedgerException.Reason.FULL, "the shard may hold " + bytesMax + " bytes: delete keys");
        }
    }

    private void write(LedgerValue row) {
        if (rows.write(row) && StepRules.isKey(row.key())) {
            feed.add(row);
        }
    }

    /** Returns an immutable copy. It shares the values, so it costs one reference for each row. */
    public List<SnapshotPiece> snapshot() {
        List<SnapshotPiece> pieces = new ArrayList<>();
        pieces.add(new SnapshotPiece.Head(
                clock, counter, feed.forgotten(), receipts.all(), transactions.all(), sessions.all(), locks.all()));
        cut(rows.all(), part -> pieces.add(new SnapshotPiece.Rows(part)));
        cut(feed.since(feed.forgotten()), part -> pieces.add(new SnapshotPiece.Changes(part)));
        gate.running().ifPresent(pieces::add);
        return pieces;
    }

    /** Returns an immutable copy of all rows, or of the keys with a prefix. Fails during a restore. */
    public ShardCut cut(boolean records, String prefix) {
        gate.requireOpen();
        if (records) {
            return new ShardCut(rows.all(), transactions.all(), counter, position());
        }
        List<OpenTransaction> open =
                transactions.all().stream().map(each -> each.under(prefix)).toList();
        return new ShardCut(rows.keys(prefix), open, counter, position());
    }

    /**
     * Drops the changes up to a position, and the values in cached results up to a shard time. This does not alter the
     * effect of any later command, so each replica may do it independently.
     */
    public void forget(long position, long throughMillis) {
        feed.forget(position);
        receipts.forgetValues(throughMillis);
    }

    private static void cut(List<LedgerValue> values, Consumer<List<LedgerValue>> parts) {
        for (int end = 0; end < values.size(); ) {
            int start = end;
            for (long weight = 0; end < values.size() && weight < PIECE_BYTES; end++) {
                weight += ShardRows.weight(values.get(end));
            }
            parts.accept(values.subList(start, end));
        }
    }

    private void load(SnapshotPiece piece) {
        switch (piece) {
            case SnapshotPiece.Head head -> {
                clock = head.clock();
                counter = head.counter();
                head.receipts().forEach(receipts::put);
                head.transactions().forEach(transactions::add);
                head.sessions().forEach(sessions::put);
                head.tickets().forEach(locks::put);
            }
            case SnapshotPiece.Rows part -> part.rows().forEach(rows::write);
            case SnapshotPiece.Changes part -> part.changes().forEach(feed::add);
            case SnapshotPiece.Restoring restoring -> gate.resume(restoring);
        }
    }

    /** Returns the next changes under a prefix. Fails with {@code COMPACTED} if they have been discarded. */
    public ChangeFeed.Stretch changes(String prefix, long after) {
        ChangeFeed.Stretch stretch = feed.read(prefix, after);
        return StepRules.lockName(prefix)
                .map(name -> locks.withBlockedWaiters(name, stretch))
                .orElse(stretch);
    }

    /** Reads locks. Fails with {@code COMPACTED} if the requested changes have been discarded. */
    public LockQuery.Result locks(LockQuery query) {
        return switch (query) {
            case LockQuery.Held held -> locks.held(held);
            case LockQuery.Changed changed -> locks.changed(changed);
        };
    }

    /** Returns the revision at which the holders of any lock last changed. */
    public long lockRevision() {
        return lockHistory.latest();
    }

    /** Finds a write among the recent changes. Fails with {@code COMPACTED} if it is not there. */
    public ChangeFeed.Numbered written(String key, long version) {
        return feed.find(key, version);
    }

    /** Returns the delta that brings a tree from a position up to date. */
    public KeyTree.Delta deltaSince(long position) {
        boolean whole = position < feed.forgotten();
        return new KeyTree.Delta(whole, whole ? rows.all() : feed.since(position), position());
    }

    public long position() {
        return feed.position();
    }

    public long counter() {
        return counter;
    }

    public boolean isRestoring() {
        return gate.running().isPresent();
    }

    /** Returns how many restores have finished since this state was loaded. */
    public long restores() {
        return gate.finished();
    }

    public long nowMillis() {
        return clock.nowMillis();
    }

    public List<OpenTransaction> transactions() {
        return transactions.all();
    }

    public List<LedgerSession> sessions() {
        return sessions.all().stream().map(SessionTable.Timed::session).toList();
    }

    public int keys() {
        return rows.size();
    }

    public ShardSizes sizes() {
        // Rows are also needed for a snapshot and the trie, and recent changes are also in the log cache.
        long heapBytes = 4 * rows.bytes() + 2 * feed.bytes();
        return new ShardSizes(keys(), bytes(), heapBytes, sessions.size(), transactions.size());
    }

    public long bytes() {
        return rows.bytes();
    }
}
