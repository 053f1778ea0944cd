package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.TcpRelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Watches real agents over unreliable connections. */
@Timeout(120)
class WatchIT {
    private static final int CHANGES = 1_000;

    @Test
    @Tag("slow")
    void anAgentServes256WatchesByDefault() throws Exception {
        List<SwarmWatch<MemberChange>> watches = new ArrayList<>();
        try (LocalSwarm alone = LocalSwarm.flat(1)) {
            MurmurClient watcher = alone.client(0);
            for (int i = 0; i < 256; i++) {
                watches.add(watcher.watchMembers());
            }
            assertEquals(
                    "watchers",
                    assertThrows(MurmurException.class, watcher::watchMembers).kind());
        } finally {
            watches.forEach(SwarmWatch::close);
        }
    }

    @Test
    @Tag("slow")
    void aWatchDeliversEachChangeOnceAcrossReconnects() throws Exception {
        try (LocalSwarm swarm = LocalSwarm.flat(1);
                TcpRelay relay = new TcpRelay(swarm.port(0));
                SwarmWatch<EntryChange> watch =
                        MurmurClient.at(relay.address()).entries().watch("n/");
                ExecutorService writer = Executors.newVirtualThreadPerTaskExecutor()) {
            Iterator<EntryChange> changes = watch.iterator();
            assertEquals(new EntryChange.Reset(), changes.next());
            SwarmEntries entries = swarm.client(0).entries();
            List<String> values =
                    IntStream.range(0, CHANGES).mapToObj(Integer::toString).toList();
            Future<?> written = writer.submit(() -> values.forEach(value -> entries.put("n/" + value, value)));
            List<String> received = new ArrayList<>();
            while (received.size() < CHANGES) {
                switch (changes.next()) {
                    case EntryChange.Put(SwarmEntry entry) -> received.add(entry.text());
                    case EntryChange other -> throw new AssertionError(other);
                }
                if (received.size() % 100 == 50) {
                    relay.cut();
                }
            }
            assertEquals(values, received);
            written.get();
            entries.delete("n/7");
            assertTrue(changes.next() instanceof EntryChange.Delete(String key, String _) && key.equals("n/7"));
        }
    }

    @Test
    void anAgentRestartResetsTheWatch() throws Exception {
        try (LocalSwarm swarm = LocalSwarm.flat(1);
                TcpRelay relay = new TcpRelay(swarm.port(0));
                SwarmWatch<EntryChange> watch =
                        MurmurClient.at(relay.address()).entries().watch("")) {
            Iterator<EntryChange> changes = watch.iterator();
            assertEquals(new EntryChange.Reset(), changes.next());
            int port = swarm.port(0);
            swarm.stop(0);
            swarm.add(port);
            relay.cut(); // as a process exit would
            assertEquals(new EntryChange.Reset(), changes.next());
            swarm.client(1).entries().put("after", "x");
            assertTrue(changes.next() instanceof EntryChange.Put(SwarmEntry entry)
                    && entry.key().equals("after"));
        }
    }

    @Test
    void aMemberWatchReportsJoins() throws Exception {
        try (LocalSwarm swarm = LocalSwarm.flat(1);
                SwarmWatch<MemberChange> watch = swarm.client(0).watchMembers()) {
            Iterator<MemberChange> changes = watch.iterator();
            assertEquals(new MemberChange.Reset(), changes.next());
            swarm.add(0);
            assertTrue(changes.next() instanceof MemberChange.Update(SwarmMember member)
                    && member.name().equals("agent-1")
                    && member.isLive()
                    && !member.isSelf());
        }
    }

    @Test
    void aClosedWatchEndsItsLoopAndAnInterruptedOneThrows() throws Exception {
        try (LocalSwarm swarm = LocalSwarm.flat(1);
                ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            SwarmWatch<EntryChange> watch = swarm.client(0).entries().watch("");
            Iterator<EntryChange> changes = watch.iterator();
            changes.next();
            Future<Boolean> more = readers.submit(changes::hasNext);
            watch.close();
            assertFalse(more.get());

            try (SwarmWatch<EntryChange> other = swarm.client(0).entries().watch("")) {
                other.iterator().next();
                Thread.currentThread().interrupt();
                MurmurException ended = assertThrows(
                        MurmurException.class, () -> other.iterator().next());
                assertEquals("interrupted", ended.kind());
                assertTrue(Thread.interrupted());
            }
        }
    }

    @Test
    void aWatchAndAListPassAnUnavailableValue() throws Exception {
        try (LocalSwarm swarm = LocalSwarm.flat(1)) {
            swarm.addSmall();
            MurmurClient small = swarm.client(1);
            small.awaitReady(Duration.ofMinutes(1));
            try (SwarmWatch<EntryChange> watch = small.entries().watch("n/")) {
                Iterator<EntryChange> changes = watch.iterator();
                assertEquals(new EntryChange.Reset(), changes.next());
                swarm.client(0).entries().put("n/1", "x".repeat(20_000));
                Eventually.until(() -> small.missingValues() == 1);
                swarm.stop(0);
                small.entries().put("n/2", "later");

                List<SwarmEntry> watched = Stream.generate(changes::next)
                        .limit(2)
                        .map(change -> ((EntryChange.Put) change).entry())
                        .toList();
                assertEquals(
                        List.of(false, true),
                        watched.stream().map(SwarmEntry::hasValue).toList());
                assertEquals(watched, small.entries().list("n/").toList());
            }
        }
    }

    @Test
    void aWatchIsResetWhenItsAgentLacksEntriesAndAgainWhenItHasThem() throws Exception {
        try (LocalSwarm swarm = LocalSwarm.flat(1)) {
            swarm.addSmall();
            swarm.client(1).awaitReady(Duration.ofMinutes(1));
            SwarmEntries large = swarm.client(0).entries();
            SwarmEntries small = swarm.client(1).entries();
            try (SwarmWatch<EntryChange> watch = small.watch("n/")) {
                Iterator<EntryChange> changes = watch.iterator();
                assertEquals(new EntryChange.Reset(), changes.next());
                IntStream.range(0, 20).forEach(i -> large.put("fill/" + i, "x".repeat(10_000)));

                assertEquals(new EntryChange.Reset(), changes.next());
                MurmurException failure = assertThrows(MurmurException.class, () -> small.get("n/1"));
                assertEquals("incomplete", failure.kind());

                large.put("n/1", "missed");
                IntStream.range(0, 20).forEach(i -> large.delete("fill/" + i));
                assertEquals(new EntryChange.Reset(), changes.next());
                assertEquals("missed", small.get("n/1").orElseThrow().text());
            }
        }
    }
}
