package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.ElectionWriter;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.LeafSummaries;
import io.murmur.protocol.wire.Message;
import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/** Makes a real agent send lies under its own keys, beside its honest traffic. */
public final class LyingAgent {
    private static final long LEASE_NANOS = 1_000_000_000L;

    private final Node node;
    private final NettyHost host;
    private final Random random = new Random(1);
    private final Hasher hasher = new Hasher();

    public LyingAgent(Node node) throws ReflectiveOperationException {
        this.node = node;
        this.host = (NettyHost) MethodHandles.privateLookupIn(Node.class, MethodHandles.lookup())
                .findVarHandle(Node.class, "host", NettyHost.class)
                .get(node);
    }

    /** Sends one lie of each kind to an agent, about a member of that agent's group. */
    public void lieTo(Node victim) {
        View view = victim.view();
        Member drawn = Objects.requireNonNull(view.roster().draw(random.nextLong()));
        Member accused = drawn.id() == node.self().id() ? victim.self() : drawn;
        assertTrue(view.tree() == null || !view.tree().memberships().isEmpty(), "the victim is still in its group");
        long group = view.tree() == null ? 0 : view.tree().group(0).group();
        long self = node.self().id();
        long watermark = Version.of(
                System.currentTimeMillis() - node.config().settings().gossip().tombstoneNanos() / 1_000_000, 0);
        node.execute((_, _) -> {
                    Address to = victim.self().address();
                    send(to, self, group, Version.NEVER, accusation(accused));
                    send(
                            to,
                            accused.id(),
                            group,
                            Version.NEVER,
                            new Message.Update(accused.with(Status.LEFT), accused.id()));
                    send(to, self, group, watermark, new Message.Leaves(0, 0, LeafSummaries.of(List.of())));
                    send(to, self, group, Version.NEVER, forgedEntry(accused));
                    if (view.tree() != null) {
                        send(to, self, group, Version.NEVER, order(view.tree()));
                    }
                    return true;
                })
                .join();
    }

    private Message accusation(Member accused) {
        long next = Member.following(accused.incarnation());
        Member claim = switch (random.nextInt(4)) {
            case 0 -> accused.with(Status.SUSPECT);
            case 1 -> accused.with(next, Status.DEAD);
            case 2 -> accused.with(next, Status.LEFT);
            default -> accused.with(next, Status.ALIVE).at(node.self().address());
        };
        return new Message.Update(claim, claim.status() == Status.DEAD ? System.currentTimeMillis() : accused.id());
    }

    /** Returns an empty value for the key {@code kept} in another member's name. */
    private Message forgedEntry(Member owner) {
        Origin origin = new Origin(Version.of(System.currentTimeMillis(), 0), owner.id(), Scope.SWARM);
        Entry entry = Entry.put(origin, "kept".getBytes(StandardCharsets.UTF_8), new byte[0], hasher);
        return new Message.Push(1, entry.sealed(host.sign(entry.contentHash()).toArray()), null);
    }

    private Message order(TreeView tree) {
        long group = tree.group(0).group();
        long term = tree.memberships().getFirst().term();
        Contact self = new Contact(node.self().id(), node.self().address());
        if (random.nextBoolean()) {
            Descriptor invented = new Descriptor(random.nextLong() | 1, 0, 1, 1, List.of(self));
            return TreeCodec.wrap(new TreeMessage.Merge(group, term, invented, null));
        }
        long claimed = random.nextBoolean() ? term + 1 : ElectionMessage.TERM_MAX;
        return new Message.Extension(Bytes.of(ElectionWriter.write(new ElectionMessage.Heartbeat(
                group, claimed, self.id(), Slice.NONE, 1, LEASE_NANOS, 1, Ids.NONE, Electorate.NONE))));
    }

    private void send(Address to, long sender, long group, long watermark, Message message) {
        Hash nothing = hasher.root(Trie.<Entry>empty().hash(hasher), watermark);
        DatagramWriter datagram = host.borrowBuffer(to).header(sender, group, 0, watermark, nothing);
        datagram.write(message);
        host.send(to, datagram);
    }
}
