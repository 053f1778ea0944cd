package io.murmur.sidecar.host.node;

import io.murmur.protocol.state.Entry;
import io.murmur.sidecar.trust.access.Team;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The writes that preceded a call or its response, and may not have arrived. A reader waits for those that concern it,
 * so a call that reads nothing loses no time. Thread-safe.
 */
public final class ExpectedWrites {
    /** A write may never arrive, as when its agent has crashed. This is well within a client's timeout. */
    static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** The subject of a write that concerns every reader. */
    static final int ANY = 0;

    private static final int WRITES_MAX = 16_384;
    private static final int NAME_BITS = 0xFFFF;
    private static final long POLL_MILLIS = 2;

    private final NavigableSet<Write> bySubject = new TreeSet<>(Comparator.comparingInt(Write::subject)
            .thenComparingLong(Write::position)
            .thenComparingLong(Write::version));
    private final ArrayDeque<Write> byAge = new ArrayDeque<>(0);
    private volatile boolean isEmpty = true;

    /** @param position the first bits of its key's hash */
    record Write(int subject, long position, long version, long endNanos) {
        boolean isPending(View view) {
            Entry held = view.state().trie().withPrefix(position);
            return (held == null || held.version() < version) && endNanos - System.nanoTime() > 0;
        }
    }

    /** The subjects that concern a reader. Two names may share one, which only makes a reader wait longer. */
    public record Subjects(int first, int last) {
        public static Subjects named(String name) {
            return new Subjects(subject(name), subject(name));
        }

        /** Returns those of a team, or all for the empty name. */
        public static Subjects ofTeam(String team) {
            int first = team.hashCode() << Short.SIZE;
            return team.isEmpty()
                    ? new Subjects(Integer.MIN_VALUE, Integer.MAX_VALUE)
                    : new Subjects(first, first | NAME_BITS);
        }
    }

    static int subject(String name) {
        return Team.ofName(name).hashCode() << Short.SIZE | (name.hashCode() & NAME_BITS);
    }

    synchronized void add(List<Write> writes) {
        writes.stream().filter(bySubject::add).forEach(byAge::add);
        long nowNanos = System.nanoTime();
        while (byAge.size() > WRITES_MAX || (!byAge.isEmpty() && byAge.element().endNanos - nowNanos < 0)) {
            bySubject.remove(byAge.remove());
        }
        isEmpty = bySubject.isEmpty();
    }

    /** Returns whether no reader has to wait. Takes no lock. */
    public boolean isEmpty() {
        return isEmpty;
    }

    /** Blocks until the view has the writes that are expected now. */
    public void await(Subjects subjects, Supplier<View> view) throws InterruptedException {
        for (Write write : pending(subjects, view.get())) {
            while (write.isPending(view.get())) {
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    private synchronized List<Write> pending(Subjects subjects, View view) {
        List<Write> pending = Stream.of(subjects, new Subjects(ANY, ANY))
                .flatMap(each -> {
                    NavigableSet<Write> writes = bySubject.subSet(
                            new Write(each.first, Long.MIN_VALUE, Long.MIN_VALUE, 0),
                            true,
                            new Write(each.last, Long.MAX_VALUE, Long.MAX_VALUE, 0),
                            true);
                    writes.removeIf(write -> !write.isPending(view));
                    return writes.stream();
                })
                .toList();
        add(List.of()); // drops those that have ended
        return pending;
    }
}
