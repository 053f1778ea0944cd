package io.murmur.sidecar.host.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PublisherIT implements Observer {
    private static final String NAME = "murmur/test";

    private final List<Entry> writes = new CopyOnWriteArrayList<>();
    private final AtomicInteger rejections = new AtomicInteger();

    /** While incomplete, blocks the agent's event loop at the next write. */
    private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

    private final TestSwarm swarm = new TestSwarm();
    private final Node node = swarm.start("{}", this).node();
    private final Publisher publisher = new Publisher(node);

    @Override
    public void event(Event event) {
        if (event instanceof Event.WriteRejected) {
            rejections.incrementAndGet();
        }
        if (event instanceof Event.EntryWritten written
                && PublishedIndex.name(written.entry().keyBytes()).startsWith(NAME)) {
            writes.add(written.entry());
            gate.join();
        }
    }

    @AfterEach
    void stop() {
        gate.complete(true);
        swarm.close();
    }

    private static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(UTF_8));
    }

    /** Waits for all earlier writes, which the agent executes in order, and returns their values. */
    private List<String> written() {
        publisher.writeOnce("murmur/barrier", bytes("x"), Lifetime.FOREVER).join();
        return writes.stream()
                .map(entry -> entry.isTombstone() ? "deleted" : new String(entry.value(), UTF_8))
                .toList();
    }

    @Test
    void writesOnlyWhatDiffersEvenAfterARestart() {
        publisher.publish(NAME, bytes("a"), Lifetime.FOREVER).join();
        publisher.reconcile();
        Publisher restarted = new Publisher(node);
        assertNull(restarted.publish(NAME, bytes("a"), Lifetime.FOREVER).join());
        restarted.withdraw(NAME).join();
        assertNull(restarted.withdraw(NAME).join());

        assertEquals(List.of("a", "deleted"), written());
    }

    @Test
    void sharesAWriteInFlightAndEndsWithTheLastValue() {
        publisher.publish(NAME, bytes("a"), Lifetime.FOREVER).join();
        gate = new CompletableFuture<>();
        var inFlight = publisher.publish(NAME, bytes("b"), Lifetime.FOREVER);
        assertSame(inFlight, publisher.publish(NAME, bytes("b"), Lifetime.FOREVER));
        publisher.reconcile();
        var _ = publisher.publish(NAME, bytes("a"), Lifetime.FOREVER);
        gate.complete(true);

        assertEquals(List.of("a", "b", "a"), written());
    }

    @Test
    void retriesARejectedWriteUntilItIsWithdrawn() {
        Bytes tooLarge = Bytes.of(new byte[1 << 20]);
        assertInstanceOf(
                Outcome.Rejected.class,
                publisher.publish(NAME, tooLarge, Lifetime.FOREVER).join());
        publisher.reconcile();
        publisher.withdraw(NAME).join();
        publisher.reconcile();
        var _ = written();

        assertEquals(2, rejections.get());
        assertNull(publisher.current(NAME));
    }

    @Test
    void restoresADeletedEntryButNotOneThatWasWrittenOnce() {
        publisher.publish(NAME, bytes("desired"), Lifetime.FOREVER).join();
        publisher.writeOnce(NAME + "/once", bytes("once"), Lifetime.FOREVER).join();
        new Publisher(node).withdraw(NAME).join();
        new Publisher(node).withdraw(NAME + "/once").join();
        publisher.reconcile();

        assertEquals(List.of("desired", "once", "deleted", "deleted", "desired"), written());
    }

    @Test
    void rewritesUnchangedEntriesOnRequest() {
        for (String name : List.of("/x/1", "/x/2", "/y")) {
            publisher
                    .publish(NAME + name, bytes(name.substring(1, 2)), Lifetime.FOREVER)
                    .join();
        }
        publisher.renew(NAME + "/x", 1);
        publisher.republish(NAME + "/y", bytes("y"), Lifetime.FOREVER).join();

        assertEquals(List.of("x", "x", "y", "x", "y"), written());
    }

    @Test
    void renewsAnEntryAfterHalfOfItsTtl() {
        publisher.publish(NAME, bytes("a"), new Lifetime(4_000, false)).join();
        long firstMillis =
                Version.millis(requireNonNull(publisher.current(NAME)).version());
        Eventually.until(() -> {
            publisher.reconcile();
            return writes.size() > 1;
        });

        long ageMillis = Version.millis(writes.get(1).version()) - firstMillis;
        assertTrue(ageMillis >= 1_900 && ageMillis < 4_000, "renewed after " + ageMillis + " ms");
    }
}
