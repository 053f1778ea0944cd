package io.murmur.sidecar.cli.demo;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.host.node.Observer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Records when one demo agent first observes each event, as {@link System#nanoTime} values. */
final class DemoObserver implements Observer {
    private final int size;
    private final CompletableFuture<Long> allMembers = new CompletableFuture<>();
    private final Map<String, CompletableFuture<Long>> entries = new ConcurrentHashMap<>();
    private final Map<Long, CompletableFuture<Long>> deaths = new ConcurrentHashMap<>();
    private int known = 1;

    /** @param size the number of agents in the swarm */
    DemoObserver(int size) {
        this.size = size;
    }

    @Override
    public void event(Event event) {
        long now = System.nanoTime();
        switch (event) {
            case Event.EntryApplied applied -> entry(applied.entry().keyText()).complete(now);
            case Event.EntryWritten written -> entry(written.entry().keyText()).complete(now);
            case Event.MemberChanged changed -> {
                if (changed.before() == null && ++known == size) {
                    allMembers.complete(now);
                }
                if (changed.member().status() == Status.DEAD) {
                    death(changed.member().id()).complete(now);
                }
            }
            default -> {}
        }
    }

    /** Completes when the agent knows all members. */
    CompletableFuture<Long> allMembers() {
        return allMembers;
    }

    /** Completes when the agent has an entry with this key. */
    CompletableFuture<Long> entry(String key) {
        return entries.computeIfAbsent(key, unseen -> new CompletableFuture<>());
    }

    /** Completes when the agent declares this member dead. */
    CompletableFuture<Long> death(long id) {
        return deaths.computeIfAbsent(id, alive -> new CompletableFuture<>());
    }
}
