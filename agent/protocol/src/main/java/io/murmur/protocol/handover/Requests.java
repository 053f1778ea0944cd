package io.murmur.protocol.handover;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.handover.Confirmation.Task;
import io.murmur.protocol.handover.Holding.Single;
import io.murmur.protocol.handover.Holding.Subtree;
import io.murmur.protocol.handover.Recipients.Recipient;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.HandoverMessage;
import io.murmur.protocol.wire.HandoverMessage.Answer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks peers whether they have saved holdings. Subtrees with equal hashes are confirmed whole. A peer requests the
 * entries and values that it lacks, and is asked again.
 */
final class Requests {
    private static final int OPEN_MAX = 8;
    /** Once peers are requesting this many items, no others are sent until those are due again. */
    private static final int LACKING_MAX = 128;

    private static final int LATE_MAX = 64;
    private static final int REFUSALS_MAX = 64;
    private static final long PAUSE_NANOS_MIN = 1_000_000;

    private final Gossip gossip;
    private final AgentContext local;
    private final Recipients recipients;
    private final UnsavedWrites unsaved;

    private final ArrayDeque<Task> waiting = new ArrayDeque<>();
    private final List<Request> open = new ArrayList<>();
    /** The requests that have timed out. A peer with a slow disk responds to each too late. */
    private final ArrayDeque<Request> late = new ArrayDeque<>();

    /** What a peer is requesting. It is sent again when it is due. */
    private final List<Task> lacking = new ArrayList<>();
    /** What no peer could take. It is tried again at the next tick. */
    private final List<Task> blocked = new ArrayList<>();

    private record Request(int number, Recipient peer, List<Task> tasks, long sentNanos) {}

    Requests(Gossip gossip, Recipients recipients, UnsavedWrites unsaved) {
        this.gossip = gossip;
        this.local = gossip.local();
        this.recipients = recipients;
        this.unsaved = unsaved;
    }

    /** Has this many peers in all save a task's holding. */
    void add(Task task, int peers) {
        task.want(peers);
        waiting.add(task);
    }

    /** Returns the holdings that a confirmation still waits for. */
    List<Holding> unconfirmed(Confirmation owner) {
        return Stream.concat(
                        open.stream().flatMap(request -> request.tasks.stream()),
                        Stream.of(lacking, blocked, waiting).flatMap(tasks -> tasks.stream()))
                .filter(task -> task.owner.equals(owner) && task.isOpen())
                .map(task -> task.holding)
                .toList();
    }

    /** Drops everything, once nobody waits. */
    void clear() {
        Stream.of(waiting, open, late, lacking, blocked).forEach(queue -> queue.clear());
    }

    /** Returns when the first lacking entry is due again. */
    long dueNanos() {
        long dueNanos = Long.MAX_VALUE;
        for (Task task : lacking) {
            dueNanos = Math.min(dueNanos, task.dueNanos);
        }
        return dueNanos;
    }

    long timeoutNanos() {
        return local.timeoutNanos(gossip.settings().intervalNanos());
    }

    /** Repeats what has timed out or is due by a time. */
    void tick(long dueNanos) {
        for (Request request : List.copyOf(open).reversed()) {
            if (local.nowNanos() - request.sentNanos >= timeoutNanos()) {
                close(request);
                request.peer.onTimeout(request.tasks.stream().anyMatch(task -> task.holding.hasValue()));
                request.tasks.reversed().forEach(waiting::addFirst);
                late.addFirst(request);
            }
        }
        while (late.size() > LATE_MAX) {
            late.removeLast();
        }
        for (Task task : lacking.reversed()) {
            if (task.dueNanos <= dueNanos) {
                task.dueNanos = Long.MIN_VALUE;
                waiting.addFirst(task);
            }
        }
        lacking.removeIf(task -> task.dueNanos <= dueNanos);
        waiting.addAll(blocked);
        blocked.clear();
        waiting.removeIf(task -> task.owner.over);
        advance();
    }

    private void close(Request request) {
        open.remove(request);
        request.tasks.forEach(task -> task.asked.remove(request.peer));
    }

    void advance() {
        while (!waiting.isEmpty() && open.size() < OPEN_MAX && lacking.size() < LACKING_MAX) {
            Task first = waiting.remove();
            if (needsPeer(first)) {
                send(first);
            }
        }
    }

    private boolean needsPeer(Task task) {
        if (task.holding instanceof Single single && task.owner.isNeedless(single)) {
            task.want(0);
        }
        return !task.owner.over
                && task.saved.size() + task.asked.size() < task.wanted
                && task.dueNanos == Long.MIN_VALUE;
    }

    /** Sends a task, with those after it that can go to the same peer. */
    private void send(Task first) {
        Recipient peer = first.refusers.size() < REFUSALS_MAX ? recipients.choose(first, onDemand(first)) : null;
        if (peer == null) {
            if (!first.asked.isEmpty() || !first.owner.givesUp(first)) {
                blocked.add(first);
            }
            return;
        }
        List<Task> tasks = new ArrayList<>(List.of(first));
        Iterator<Task> others = waiting.iterator();
        for (int i = 1; i < HandoverMessage.ITEMS_MAX && others.hasNext() && onDemand(first) == null; i++) {
            Task next = others.next();
            if (next.holding.scope() == first.holding.scope()
                    && onDemand(next) == null
                    && next.mayAsk(peer)
                    && !tasks.contains(next)
                    && needsPeer(next)) {
                others.remove();
                tasks.add(next);
            }
        }
        for (Task task : tasks.reversed()) {
            task.asked.add(peer);
            if (needsPeer(task)) {
                waiting.addFirst(task);
            }
        }
        Request request = new Request((int) local.nonce(), peer, tasks, local.nowNanos());
        open.add(request);
        List<HandoverMessage.Item> items = tasks.stream()
                .map(task -> task.holding.item(local.tools().hasher()))
                .toList();
        DatagramWriter datagram = local.open(peer.address, first.holding.scope());
        datagram.write(new HandoverMessage.Request(request.number, items).wrap());
        local.sendRequest(peer.address, datagram);
    }

    /** Returns the entry of a value that is too large for eager fetches, or null. */
    private @Nullable Entry onDemand(Task task) {
        return task.holding instanceof Single(Entry entry, boolean withValue)
                        && withValue
                        && !gossip.contents().index().isEager(entry)
                ? entry
                : null;
    }

    void onResponse(HandoverMessage.Response response, DatagramReader header) {
        Request request = Stream.concat(open.stream(), late.stream())
                .filter(sent -> sent.number == response.number() && sent.peer.is(header.sender()))
                .findFirst()
                .orElse(null);
        if (request == null) {
            return;
        }
        if (!late.remove(request)) {
            close(request);
        }
        if (response.answers().size() == request.tasks.size()) {
            request.peer.onResponse();
            for (int i = request.tasks.size() - 1; i >= 0; i--) {
                onAnswer(request.tasks.get(i), response.answers().get(i), request.peer, header.watermark());
            }
        } else {
            request.peer.onDeclined(local.nowNanos());
            request.tasks.reversed().forEach(waiting::addFirst);
        }
        advance();
    }

    private void onAnswer(Task task, Answer answer, Recipient peer, long watermark) {
        Confirmation owner = task.owner;
        owner.responded = true;
        owner.heardNanos = local.nowNanos();
        if (owner.over || !task.isOpen()) {
            return;
        }
        switch (answer) {
            case STORED -> onSaved(task, peer);
            case LACKING -> onLacking(task, peer, watermark);
            case REFUSED -> {
                owner.refused = true;
                task.refusers.add(peer);
                waiting.addFirst(task);
            }
        }
    }

    private void onSaved(Task task, Recipient peer) {
        task.onSaved(peer);
        if (task.holding instanceof Single single) {
            unsaved.onSaved(single.entry());
        }
    }

    private void onLacking(Task task, Recipient peer, long watermark) {
        switch (task.holding) {
            case Subtree subtree -> {
                for (Holding part : subtree.split().reversed()) {
                    Task child = new Task(task.owner, part);
                    child.want(task.wanted);
                    waiting.addFirst(child);
                }
                task.want(0);
            }
            case Single(Entry entry, var _)
            when entry.isTombstone() && entry.version() <= watermark -> onSaved(task, peer);
            case Single single -> {
                task.owner.onLacking(single);
                if (task.dueNanos == Long.MIN_VALUE) {
                    // A small entry has arrived by the next request. A long transfer is polled ever less often.
                    long pauseNanos = (local.nowNanos() - task.owner.startNanos) / 4;
                    long longestNanos =
                            Math.max(PAUSE_NANOS_MIN, gossip.settings().intervalNanos() / 2);
                    task.dueNanos = local.nowNanos() + Math.clamp(pauseNanos, PAUSE_NANOS_MIN, longestNanos);
                    lacking.add(task);
                }
            }
        }
    }
}
