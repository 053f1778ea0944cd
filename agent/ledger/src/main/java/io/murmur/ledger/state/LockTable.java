package io.murmur.ledger.state;

import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.api.LedgerValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Locks and semaphores. Each is a queue of tickets, and the first tickets may acquire the permits.
 *
 * <p>A permit is granted only in response to a request, so a waiter that has given up never holds a lock unknowingly.
 */
final class LockTable {

    /** A waiter that has not retried for this long is dropped from the queue. */
    static final long WAITER_TIMEOUT_MILLIS = 3000;

    private static final int TICKETS_MAX = 50_000;

    /** A session's entry in a lock's queue. Its token is 0 while it waits. */
    record Ticket(String name, int permits, LedgerLock.Holder holder, long askedMillis) {
        boolean holds() {
            return holder.token() != 0;
        }
    }

    private final NavigableMap<String, Map<Long, Ticket>> queues = new TreeMap<>();
    private final Map<Long, Set<String>> namesBySession = new TreeMap<>();
    private final ChangeFeed feed;
    private final LockHistory history;
    private int tickets;

    LockTable(ChangeFeed feed, LockHistory history) {
        this.feed = feed;
        this.history = history;
    }

    void acquire(ShardCommand.Acquire request, String owner, long freshToken, long nowMillis) {
        for (Ticket ticket : queue(request.name())) {
            if (!ticket.holds() && nowMillis - ticket.askedMillis() > WAITER_TIMEOUT_MILLIS) {
                release(request.name(), ticket.holder().session());
            }
        }
        List<Ticket> queue = queue(request.name());
        int permits = queue.isEmpty() ? request.permits() : queue.getFirst().permits();
        StepRules.require(permits == request.permits(), request.name() + " is in use with " + permits + " permits");
        int position = (int) queue.stream()
                .takeWhile(ticket -> ticket.holder().session() != request.session())
                .count();
        if (position == queue.size() && tickets >= TICKETS_MAX) {
            throw new LedgerException(LedgerException.Reason.FULL, TICKETS_MAX + " permits are held or awaited");
        }
        long token = position < queue.size() ? queue.get(position).holder().token() : 0;
        if (token == 0 && position < permits) {
            token = freshToken;
        }
        if (token != 0 || request.queue()) {
            LedgerLock.Holder holder = new LedgerLock.Holder(request.session(), owner, token, request.value());
            put(new Ticket(request.name(), permits, holder, nowMillis));
            if (token != 0
                    && (position == queue.size()
                            || !holder.equals(queue.get(position).holder()))) {
                history.add(request.name());
            }
        } else {
            release(request.name(), request.session());
        }
    }

    /** Removes a session's ticket, and returns whether it held a permit. */
    boolean release(String name, long session) {
        Map<Long, Ticket> queue = queues.get(name);
        if (queue == null || !queue.containsKey(session)) {
            return false;
        }
        Ticket ticket = requireNonNull(queue.remove(session));
        tickets--;
        if (queue.isEmpty()) {
            queues.remove(name);
        }
        requireNonNull(namesBySession.get(session)).remove(name);
        feed.add(ShardRows.missing(StepRules.lockSubject(name)));
        if (ticket.holds()) {
            history.add(name);
        }
        return ticket.holds();
    }

    void releaseAll(long session) {
        List.copyOf(namesBySession.getOrDefault(session, Set.of())).forEach(name -> release(name, session));
        namesBySession.remove(session);
    }

    boolean isHeld(String name, long token) {
        return read(name).holders().stream().anyMatch(holder -> holder.token() == token);
    }

    LedgerLock read(String name) {
        List<Ticket> queue = queue(name);
        List<LedgerLock.Holder> holders =
                queue.stream().filter(Ticket::holds).map(Ticket::holder).toList();
        return new LedgerLock(
                name, queue.isEmpty() ? 0 : queue.getFirst().permits(), holders, queue.size() - holders.size());
    }

    /** Reduces the changes of a lock to the latest, with the {@link BlockedWaiters} as its value. */
    ChangeFeed.Stretch withBlockedWaiters(String name, ChangeFeed.Stretch stretch) {
        if (stretch.changes().isEmpty()) {
            return stretch;
        }
        List<Ticket> queue = queue(name);
        Set<Long> sessions = new TreeSet<>();
        queue.stream()
                .skip(queue.isEmpty() ? 0 : queue.getFirst().permits())
                .forEach(ticket -> sessions.add(ticket.holder().session()));
        long position = stretch.changes().getLast().position();
        var value = new LedgerValue(StepRules.lockSubject(name), new BlockedWaiters(position, sessions).encode(), 0);
        return new ChangeFeed.Stretch(List.of(new ChangeFeed.Numbered(position, value)), stretch.position());
    }

    LockQuery.Result held(LockQuery.Held query) {
        String prefix = query.names().text();
        if (query.names().exact()) {
            return new LockQuery.Result(List.of(read(prefix)), false, history.revision());
        }
        boolean resumes = query.after().compareTo(prefix) >= 0;
        List<LedgerLock> found = new ArrayList<>();
        long weight = 0;
        for (String name :
                queues.tailMap(resumes ? query.after() : prefix, !resumes).keySet()) {
            if (!name.startsWith(prefix)) {
                break;
            }
            LedgerLock lock = read(name);
            if (query.names().include(name) && !lock.holders().isEmpty()) {
                if (found.size() >= query.limit() || weight >= LedgerLimits.TRANSACTION_BYTES_MAX) {
                    return new LockQuery.Result(found, true, history.revision());
                }
                found.add(lock);
                weight += weight(lock);
            }
        }
        return new LockQuery.Result(found, false, history.revision());
    }

    LockQuery.Result changed(LockQuery.Changed query) {
        Map<String, LedgerLock> found = new LinkedHashMap<>();
        long weight = 0;
        for (Map.Entry<Long, String> change : history.after(query.after()).entrySet()) {
            String name = change.getValue();
            if (query.names().include(name) && !found.containsKey(name)) {
                if (weight >= LedgerLimits.TRANSACTION_BYTES_MAX) {
                    return new LockQuery.Result(List.copyOf(found.values()), true, change.getKey() - 1);
                }
                weight += weight(found.computeIfAbsent(name, this::read));
            }
        }
        // A new leader may not have applied everything that its predecessor reported.
        return new LockQuery.Result(List.copyOf(found.values()), false, Math.max(query.after(), history.revision()));
    }

    private static long weight(LedgerLock lock) {
        return lock.holders().stream()
                .mapToLong(holder -> 128L + holder.value().length())
                .reduce(32 + 3L * lock.name().length(), Long::sum);
    }

    void put(Ticket ticket) {
        long session = ticket.holder().session();
        if (queues.computeIfAbsent(ticket.name(), _ -> new LinkedHashMap<>()).put(session, ticket) == null) {
            tickets++;
            namesBySession.computeIfAbsent(session, _ -> new TreeSet<>()).add(ticket.name());
        }
    }

    List<Ticket> all() {
        return queues.values().stream()
                .flatMap(queue -> queue.values().stream())
                .toList();
    }

    private List<Ticket> queue(String name) {
        return List.copyOf(queues.getOrDefault(name, Map.of()).values());
    }
}
