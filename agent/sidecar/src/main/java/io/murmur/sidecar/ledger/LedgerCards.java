package io.murmur.sidecar.ledger;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerSwarm;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.View;
import io.murmur.sidecar.security.Keyring;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The swarm as the ledger sees it. Each agent of the ledger gossips a card, and the swarm's membership says whether it lives.
 *
 * <pre>
 * entry   length of the agent's name 1 byte, the name, the card
 * </pre>
 */
final class LedgerCards implements LedgerSwarm {
    private static final Duration TREE_TTL = Duration.ofSeconds(30);

    private final Node node;
    private final LedgerGossip gossip;
    private final Supplier<Keyring> keys;
    private final Consumer<LedgerEvent> events;
    private CompletableFuture<?> writing = CompletableFuture.completedFuture(null);
    private @Nullable Bytes own;
    private long writtenNanos;

    LedgerCards(Node node, LedgerGossip gossip, Supplier<Keyring> keys, Consumer<LedgerEvent> events) {
        this.node = node;
        this.gossip = gossip;
        this.keys = keys;
        this.events = events;
    }

    @Override
    public synchronized void announce(Bytes card) {
        own = card;
        if (writing.isDone()) {

            writing = LedgerGossip.write(
                    node, LedgerGossip.CARD, encode(node.self().name(), card), TREE_TTL);
            writtenNanos = System.nanoTime();
        }
    }

    /** Renews the card in a tree, where its end tells other groups that this agent is gone. */
    synchronized void look() {
        if (own != null && node.config().hierarchical() && System.nanoTime() - writtenNanos > TREE_TTL.toNanos() / 3) {
            announce(own);
        }
    }

    /** An agent that has lost its disk comes back with its old name and a new id. So the newest live card of a name counts. */
    @Override
    public List<LedgerSwarm.Announced> agents() {
        View view = node.view();
        List<Entry> cards = gossip.entries(view, LedgerGossip.CARD);
        cards.removeIf(
                card -> card.owner() == node.self().id() && !view.isShown(card)); // so that it is announced again
        cards.sort(Comparator.comparing((Entry card) -> lives(view, card)).thenComparingLong(Entry::version));
        Map<String, LedgerSwarm.Announced> byName = new TreeMap<>();
        for (Entry card : cards) {
            decode(card.value(), lives(view, card)).ifPresent(agent -> byName.put(agent.name(), agent));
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
        int begin = value.length == 0 ? 1 : 1 + Byte.toUnsignedInt(value[0]);
        if (begin >= value.length) {
            return Optional.empty();
        }
        String name = new String(value, 1, begin - 1, StandardCharsets.UTF_8);
        return Optional.of(new LedgerSwarm.Announced(name, alive, Bytes.copyOf(value, begin, value.length - begin)));
    }

    private boolean lives(View view, Entry card) {
        Member owner = view.roster().find(card.owner());
        Status status = owner == null ? Status.LEFT : owner.status();
        return status.live() || (status == Status.LEFT && node.config().hierarchical() && view.isShown(card));
    }

    @Override
    public List<Bytes> secrets() {
        return keys.get().encoded().stream()
                .map(key -> Bytes.of(Base64.getDecoder().decode(key)))
                .toList();
    }

    @Override
    public void observe(LedgerEvent event) {
        events.accept(event);
    }
}
