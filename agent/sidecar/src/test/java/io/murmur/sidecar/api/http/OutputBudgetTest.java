package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OutputBudgetTest {
    private final Troubles troubles = new Troubles();
    private final OutputBudget budget = new OutputBudget(3_000_000, troubles);
    private final List<Client> clients = new ArrayList<>();

    /** A socket that takes only what the test reads. */
    private static final class Client extends EmbeddedChannel {
        @Override
        protected void doWrite(ChannelOutboundBuffer output) {}

        void take(int bytes) {
            unsafe().outboundBuffer().removeBytes(bytes);
        }
    }

    private Client sent(int bytes) {
        Client client = new Client();
        client.freezeTime();
        client.pipeline().addLast(new UnreadOutput(budget, client));
        var _ = client.writeAndFlush(Unpooled.wrappedBuffer(new byte[bytes]));
        clients.add(client);
        return client;
    }

    private void pass(int millis, Client... reading) {
        for (int time = 0; time < millis; time += UnreadOutput.TICK_MILLIS) {
            for (Client client : clients) {
                client.advanceTimeBy(UnreadOutput.TICK_MILLIS, TimeUnit.MILLISECONDS);
                client.runPendingTasks();
            }
            List.of(reading).forEach(client -> client.take(1));
        }
    }

    private List<Client> closed() {
        budget.enforce();
        return clients.stream().filter(client -> !client.isOpen()).toList();
    }

    @Test
    void theLargestStalledReaderIsClosedAndNotALargerOneThatReads() {
        sent(400_000);
        Client stalled = sent(700_000);
        pass(1_000, sent(1_500_000));
        assertEquals(List.of(stalled), closed());
        budget.poll(System.nanoTime());
        assertTrue(troubles.reason(Trouble.BUFFERS).contains("unread"));
        budget.poll(System.nanoTime() + TimeUnit.MINUTES.toNanos(3));
        assertTrue(troubles.active().isEmpty());
    }

    @Test
    void aBurstBeyondTheBudgetDoesNotWaitForAStall() {
        Client silent = sent(1_200_000);
        pass(100);
        sent(2_000_000);
        assertEquals(List.of(silent), closed());
    }

    @Test
    void aPauseOnlyMakesAWorkerBusyWhileThereIsRoom() {
        Client paused = sent(1_900_000);
        for (int i = 0; i < 2; i++) {
            assertFalse(UnreadOutput.isBehind(paused));
            pass(5_000);
            assertTrue(UnreadOutput.isBehind(paused));
            assertEquals(List.of(), closed());
            paused.take(1);
        }
    }

    @Test
    void theAgentsOwnPauseStallsNobody() {
        Client client = sent(2_500_000);
        client.advanceTimeBy(1, TimeUnit.MINUTES);
        client.runPendingTasks();
        assertEquals(List.of(), closed());
    }

    @Test
    void readingClosingAndEvictionEachFreeTheirBytesOnce() {
        sent(2_500_000).take(2_500_000);
        var _ = sent(2_500_000).close();
        sent(3_500_000);
        sent(1_990_000);
        assertTrue(budget.hasRoom());
        sent(20_000);
        assertFalse(budget.hasRoom());
    }
}
