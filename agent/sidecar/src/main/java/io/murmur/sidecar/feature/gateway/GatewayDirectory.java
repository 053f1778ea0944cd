package io.murmur.sidecar.feature.gateway;

import io.murmur.config.HostPort;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.host.publish.Publisher;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries in which gateways list themselves. Add its index as an observer before the agent starts. Thread-safe.
 *
 * <pre>
 * listing   whether it has the ledger (u8), its name (text), its address for jobs (text)
 * </pre>
 */
public final class GatewayDirectory implements Feature {
    /** Every write of a job is announced to all of these, and shares its team's quota with them. */
    private static final int SERVING_MAX = 16;

    private static final String NAME = OwnedName.RESERVED + "gateway";
    private static final Duration TREE_TTL = Duration.ofMinutes(1);
    private static final int ADDRESS_BYTES_MAX = 300;

    private final Node node;
    private final PublishedIndex<Listing> index;
    private final Publisher publisher;
    private volatile boolean hasSeenLedger;
    private long ticks;

    public record Listing(long id, boolean ledger, String name, HostPort address) {}

    public static PublishedIndex<Listing> index() {
        return new PublishedIndex<>(NAME::equals, (_, entry) -> read(entry), (_, _, _) -> {});
    }

    public GatewayDirectory(Node node, PublishedIndex<Listing> index) {
        this.node = node;
        this.index = index;
        this.publisher = new Publisher(node);
        index.restore(node.view().state());
    }

    /** Ignores the fields that later releases append. */
    private static @Nullable Listing read(Entry entry) {
        RecordReader from = new RecordReader(Bytes.of(entry.value()));
        try {
            return new Listing(
                    entry.owner(),
                    from.u8() == 1,
                    from.text(Member.NAME_BYTES_MAX),
                    HostPort.parse(from.text(ADDRESS_BYTES_MAX)));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    void publish(boolean ledger, HostPort address) {
        Bytes listing = new RecordWriter()
                .u8(ledger ? 1 : 0)
                .text(node.self().name())
                .text(address.toString())
                .toBytes();
        var _ = publisher.publish(NAME, listing, Publisher.ephemeral(node.config(), TREE_TTL));
    }

    void withdraw() {
        var _ = publisher.withdraw(NAME);
    }

    /** Returns the gateways that may have jobs, by id. Those of other groups may have died in the last minute. */
    public List<Listing> all() {
        View view = node.view();
        return index.items()
                .filter(item -> view.find(Scope.SWARM, item.key()) != null)
                .map(PublishedIndex.Item::value)
                .filter(listing -> {
                    Member member = view.roster().find(listing.id);
                    return member == null || member.status() != Status.DEAD;
                })
                .sorted(Comparator.comparingLong(Listing::id))
                .toList();
    }

    /** Returns those that take jobs: if any has the ledger, only such. */
    public List<Listing> serving() {
        List<Listing> all = all();
        boolean ledger = all.stream().anyMatch(Listing::ledger);
        return all.stream()
                .filter(listing -> listing.ledger == ledger)
                .limit(SERVING_MAX)
                .toList();
    }

    /** Returns whether the swarm has a ledger that this agent could use, even if all its gateways are down now. */
    boolean hasLedger() {
        hasSeenLedger = hasSeenLedger || index.items().anyMatch(item -> item.value().ledger);
        return hasSeenLedger;
    }

    @Override
    public void tick() {
        if (!index.isEmpty() && ticks++ % TREE_TTL.toSeconds() == 0) {
            var _ = hasLedger();
            index.sweep(() -> node.view().state());
        }
    }
}
