package io.murmur.sidecar.feature.authority;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.trust.authority.AuthorityPlan;
import io.murmur.sidecar.trust.pair.HostChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Sends the plans that this agent has applied to agents that have missed them. Such an agent refuses the passports of
 * the new authority, so it receives no entries. Thread-safe.
 */
final class PlanSender {
    private static final int PLANS = HostChannel.FEATURE_KIND_MIN + 1;
    private static final String RECORD = "authority/plans";

    /** As many as fit into a host message. A replacement takes three. */
    private static final int PLANS_MAX = 5;

    private static final int SENDS_PER_TICK = 20;

    private final HostChannel channel;
    private final Store store;
    private final AtomicInteger sends = new AtomicInteger();

    /** Only the last message is kept, which limits the signature checks that a sender can cause. */
    private final AtomicReference<Bytes> received = new AtomicReference<>(Bytes.NONE);

    private volatile Bytes applied;

    PlanSender(HostChannel channel, Store store) {
        this.channel = channel;
        this.store = store;
        this.applied = store.decisions().readAll().getOrDefault(RECORD, Bytes.NONE);
        channel.listen(PLANS, (_, body) -> received.set(body));
    }

    void sendTo(Address peer) {
        Bytes plans = applied;
        if (plans.length() > 0 && sends.incrementAndGet() <= SENDS_PER_TICK) {
            channel.send(peer, PLANS, plans);
        }
    }

    /** Returns the unverified plans that have arrived since the last tick. */
    List<AuthorityPlan> tick() {
        sends.set(0);
        return read(received.getAndSet(Bytes.NONE));
    }

    synchronized void onApplied(AuthorityPlan plan) {
        List<AuthorityPlan> all = new ArrayList<>(read(applied));
        all.add(plan);
        List<AuthorityPlan> last = all.subList(Math.max(0, all.size() - PLANS_MAX), all.size());
        RecordWriter to = new RecordWriter().u8(last.size());
        last.forEach(each -> to.sized(each.encode()));
        applied = to.toBytes();
        store.decisions().persistAsync(Map.of(RECORD, applied));
        store.save();
    }

    private static List<AuthorityPlan> read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        return from.list(Math.min(from.u8(), PLANS_MAX), each -> each.sized(HostChannel.BODY_BYTES_MAX)).stream()
                .flatMap(each -> Stream.ofNullable(AuthorityPlan.read(each)))
                .toList();
    }
}
