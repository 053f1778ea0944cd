package io.murmur.hierarchical.query.rollup;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends receipts, and remembers them for as long as they may be requested again. */
final class Receipts {
    private static final int FLUSHES = 2 * Outbox.TIMEOUT_FLUSHES;

    private final AgentContext local;
    private final Map<Long, Sent> sent = new LinkedHashMap<>(0);
    private int flushes;

    private record Sent(RollupMessage.Receipt receipt, int flush) {}

    Receipts(AgentContext local) {
        this.local = local;
    }

    void send(RollupMessage.Receipt receipt, List<Address> to) {
        if (!to.isEmpty()) {
            sent.put(receipt.report(), new Sent(receipt, flushes));
            to.forEach(address -> local.send(address, receipt.wrap()));
        }
    }

    /** Sends a receipt in one datagram with a message that it must not overtake. */
    void sendAfter(Message first, RollupMessage.Receipt receipt, Address to) {
        sent.put(receipt.report(), new Sent(receipt, flushes));
        DatagramWriter datagram = local.open(to);
        datagram.write(first);
        datagram.write(receipt.wrap());
        local.send(to, datagram);
    }

    RollupMessage.@Nullable Receipt find(long report) {
        Sent known = sent.get(report);
        return known == null ? null : known.receipt;
    }

    void flush() {
        flushes++;
        sent.values().removeIf(known -> flushes - known.flush > FLUSHES);
    }
}
