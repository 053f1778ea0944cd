package io.murmur.sidecar.feature.ledger;

import io.murmur.config.Platform;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerIdentity;
import io.murmur.ledger.api.LedgerSwarm;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The swarm as the ledger sees it. Each ledger agent publishes a member record (its card); {@link Liveness} decides
 * whether it is alive.
 * <pre>
 * entry   name length (1 byte), agent name, member record
 * </pre>
 */
final class LedgerMembers implements LedgerSwarm {
    private static final Duration TREE_TTL = Duration.ofSeconds(30);

    private final Node node;
    private final LedgerGossip gossip;
    private final Supplier<Keyring> keys;
    private final Consumer<LedgerEvent> events;
    private final Publisher publisher;
    private final LedgerAdmission identity;
    private @Nullable Bytes own;
    private long writtenNanos;

    LedgerMembers(
            Node node,
            LedgerGossip gossip,
            Supplier<Keyring> keys,
            OwnerKey owner,
            PassportAdmission admission,
            Consumer<LedgerEvent> events) {
        this.node = node;
        this.gossip = gossip;
        this.keys = keys;
        this.events = events;
        this.publisher = new Publisher(node);
        this.identity = new LedgerAdmission(node, owner, admission, this::peerRequiresIdentity);
    }

    @Override
    public double objectScale() {
        return Platform.CURRENT.objectScale();
    }

    @Override
    public synchronized void announce(Bytes card) {
        own = card;
        writtenNanos = System.nanoTime();
        var _ = publisher.republish(
                LedgerGossip.CARD, encode(node.self().name(), card), Publisher.ephemeral(node.config(), TREE_TTL));
    }

    /** Renews the member record. In a tree, its expiry is how other groups detect that this agent is dead. The TTL is so short that renewal follows the monotonic clock, which a wrong wall clock cannot delay. */
    synchronized void tick() {
        var _ = identity.isRequired()
                ? publisher.publish(
                        LedgerGossip.IDENTITIES, Bytes.of(new byte[] {1}), Publisher.ephemeral(node.config(), TREE_TTL))
                : publisher.withdraw(LedgerGossip.IDENTITIES);
        if (own != null && node.config().hierarchical() && System.nanoTime() - writtenNanos > TREE_TTL.toNanos() / 3) {
            announce(own);
        }
    }

    /** An agent that lost its disk returns with its old name and a new id, so the newest live record of a name wins. */
    @Override
    public List<LedgerSwarm.Announced> agents() {
        View view = node.view();
        List<Entry> cards = gossip.entries(view, LedgerGossip.CARD);
        cards.removeIf(card ->
                card.owner() == node.self().id() && !view.isVisible(card)); // makes the ledger announce it again
        cards.sort(Comparator.comparing((Entry card) -> isAlive(view, card)).thenComparingLong(Entry::version));
        Map<String, LedgerSwarm.Announced> byName = new TreeMap<>();
        for (Entry card : cards) {
            decode(card.value(), isAlive(view, card)).ifPresent(agent -> byName.put(agent.name(), agent));
        }
        return List.copyOf(byName.values());
    }

    static Bytes encode(String agent, Bytes card) {
        byte[] name = agent.getBytes(StandardCharsets.UTF_8);
        return Bytes.of(ByteBuffer.allocate(1 + name.length + card.length())
                .put((byte) name.length)
                .put(name)
                .put(card.toArray())
                .array());
    }

    static Optional<LedgerSwarm.Announced> decode(byte[] value, boolean alive) {
        int start = value.length == 0 ? 1 : 1 + Byte.toUnsignedInt(value[0]);
        if (start >= value.length) {
            return Optional.empty();
        }
        String name = new String(value, 1, start - 1, StandardCharsets.UTF_8);
        return Optional.of(new LedgerSwarm.Announced(name, alive, Bytes.copyOf(value, start, value.length - start)));
    }

    private boolean isAlive(View view, Entry card) {
        Member owner = view.roster().find(card.owner());
        if (owner == null || owner.status() == Status.LEFT) { // in a tree it may be in another group
            return node.config().hierarchical() && view.isVisible(card);
        }
        return owner.status().live();
    }

    @Override
    public List<Bytes> secrets() {
        return keys.get().encoded().stream()
                .map(key -> Bytes.of(Base64.getDecoder().decode(key)))
                .toList();
    }

    @Override
    public LedgerIdentity identity() {
        return identity;
    }

    private boolean peerRequiresIdentity() {
        View view = node.view();
        return gossip.entries(view, LedgerGossip.IDENTITIES).stream().anyMatch(view::isVisible);
    }

    @Override
    public void observe(LedgerEvent event) {
        events.accept(event);
    }
}
