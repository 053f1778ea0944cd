package io.murmur.ledger.state;

import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private final Map<String, Map<Long, Ticket>> queues = new TreeMap<>();
    private final Map<Long, Set<String>> namesBySession = new TreeMap<>();
    private final ChangeFeed feed;
    private int tickets;

    LockTable(ChangeFeed feed) {
        this.feed = feed;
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
            put(new Ticket(
                    request.name(),
                    permits,
                    new LedgerLock.Holder(request.session(), owner, token, request.value()),
                    nowMillis));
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
