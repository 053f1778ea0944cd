package io.murmur.sim.liar;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.Location;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.Side;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.hierarchical.tree.wire.DecodeResult;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.ElectionReader;
import io.murmur.hierarchical.tree.wire.ElectionWriter;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import io.murmur.hierarchical.tree.wire.Stamp;
import io.murmur.hierarchical.tree.wire.TopCodec;
import io.murmur.hierarchical.tree.wire.TopMessage;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to take over, freeze, split or merge a group or unit that an honest agent leads.
 *
 * @param group the liar's group or one of its ancestor units
 * @param members its honest members
 */
record Usurpation(Turn turn, KnownTree tree, Descriptor group, Contact leader, List<Agent> members) {
    /** The default lease. Followers reject one of more than twice that. */
    private static final long LEASE_NANOS = 1_300_000_000L;

    private static final int KINDS = 14;
    /** Jumps in the term, from one that an election could cause to the last term. */
    private static final List<Long> JUMPS = List.of(1L, 1L, 2L, 1L << 8, 1L << 27, 1L << 32, ElectionMessage.TERM_MAX);

    /** Sends one kind of false message to all members of the liar's group, or of a unit above it. */
    static void attempt(Turn turn) {
        if (!(turn.liar().extension() instanceof Hierarchy hierarchy)
                || hierarchy.tree().chain().isEmpty()) {
            return;
        }
        KnownTree tree = hierarchy.tree();
        Descriptor group =
                turn.oneIn(4) ? turn.anyOf(tree.chain()) : tree.chain().getFirst();
        Contact leader = group.node(0);
        if (leader == null || turn.honestAt(leader.address()) == null) {
            return;
        }
        List<Agent> members = members(turn, tree, group);
        if (!members.isEmpty()) {
            List<Message> messages = new Usurpation(turn, tree, group, leader, members).messages();
            long sender = turn.sender(leader.id());
            members.forEach(member -> turn.send(member, sender, messages));
        }
    }

    private static List<Agent> members(Turn turn, KnownTree tree, Descriptor group) {
        Set<Address> addresses = new LinkedHashSet<>();
        group.nodes().forEach(node -> addresses.add(node.address()));
        Directory directory = tree.directory(group.level());
        for (int i = 0; directory != null && i < directory.size(); i++) {
            directory.at(i).nodes().stream().limit(1).forEach(node -> addresses.add(node.address()));
        }
        if (group.level() == 0) {
            turn.liar().roster().forEach(member -> addresses.add(member.address()));
        }
        return addresses.stream().map(turn::honestAt).filter(Objects::nonNull).toList();
    }

    private List<Message> messages() {
        long id = group.group();
        long liar = turn.liar().id();
        long term = Math.max(1, group.term());
        long later = Math.min(ElectionMessage.TERM_MAX - term, turn.anyOf(JUMPS)) + term;
        Stamp newest = new Stamp(later, 1);
        return switch (turn.random().nextInt(KINDS)) {
            case 0 ->
                Stream.concat(Stream.of(heartbeat(later, liar)), signed(split(later)).stream())
                        .toList();
            case 1 -> List.of(heartbeat(later, turn.anyOf(members).id()));
            case 2 -> List.of(election(new ElectionMessage.Vote(id, later, liar, Slice.NONE, newest)));
            case 3 -> List.of(election(new ElectionMessage.HeartbeatAck(id, later, 1, newest, 0)));
            case 4 ->
                List.of(
                        election(new ElectionMessage.Transfer(id, term, leader.id(), Slice.NONE, 1, liar)),
                        election(new ElectionMessage.Vote(id, Math.min(later, term + 1), liar, Slice.NONE, newest)));
            case 5 -> List.of(election(new ElectionMessage.Removal(id, later, 1)));
            case 6 -> signed(split(term));
            case 7 -> signed(new TreeMessage.Merge(id, term, sibling(), null));
            case 8 -> List.of(TreeCodec.wrap(fictitiousTree()));
            case 9 -> List.of(TreeCodec.wrap(fictitiousReport()));
            case 10 ->
                List.of(TreeCodec.wrap(new TreeMessage.Referral(0, sibling().nodes())));
            case 11 ->
                List.of(TreeCodec.wrap(new TreeMessage.Above(
                        group.level() + 1, group.level() + 1, true, invented(group.level() + 1))));
            case 12 ->
                List.of(TreeCodec.wrap(
                        new TreeMessage.AddressList(id, List.of(new Contact(leader.id(), self().address())))));
            default -> aboutTheTop();
        };
    }

    /** Returns an order without a signature, with the liar's own, or with the liar's passed off as the leader's. */
    private List<Message> signed(TreeMessage.Order order) {
        if (turn.oneIn(3)) {
            return List.of(TreeCodec.wrap(order));
        }
        Bytes encoded = TreeCodec.write(order);
        byte[] statement = Arrays.copyOf(encoded.toArray(), encoded.length() + Hash.BYTES); // no founders
        Bytes signature = turn.port().sign(Scratch.get().hasher().hash(Domain.ORDER, statement, 0, statement.length));
        long signer = turn.oneIn(2) ? turn.liar().id() : leader.id();
        return List.of(
                TreeCodec.wrap(new TreeMessage.OrderSignature(signer, Hash.ZERO, signature)), TreeCodec.wrap(order));
    }

    /** Returns the response that names the liar as the leader of whichever group a request is about, or null. */
    static @Nullable Message confirm(Bytes request, long liar) {
        if (TreeCodec.read(request) instanceof TreeMessage.GroupRequest(long group)) {
            return TreeCodec.wrap(new TreeMessage.GroupResponse(group, liar));
        }
        DecodeResult decoded = ElectionReader.read(request.toArray(), 0, request.length());
        return decoded instanceof DecodeResult.Read(ElectionMessage.LeaderRequest(long group, long term))
                ? election(new ElectionMessage.LeaderResponse(group, term, liar))
                : null;
    }

    private Message heartbeat(long term, long origin) {
        Electorate alone = turn.oneIn(2) ? Electorate.of(Ids.of(origin)) : Electorate.NONE;
        return election(new ElectionMessage.Heartbeat(
                group.group(), term, origin, Slice.NONE, 1, LEASE_NANOS, 1, Ids.NONE, alone));
    }

    private static Message election(ElectionMessage message) {
        return new Message.Extension(Bytes.of(ElectionWriter.write(message)));
    }

    private TreeMessage.Split split(long term) {
        Side side = new Side(Location.of(Turn.memberOf(turn.anyOf(members))), false);
        TreeMessage.Split.Half half = new TreeMessage.Split.Half(newId(), List.of(self()));
        TreeMessage.Split.Half other = new TreeMessage.Split.Half(newId(), List.of(leader));
        Descriptor parent = tree.unit(group.level() + 1);
        Descriptor above = parent == null ? invented(group.level() + 1) : parent.brief();
        return new TreeMessage.Split(
                group.level(), group.group(), term, side, half, Ids.NONE, other, above, List.of(), null);
    }

    /** Returns another group of the same unit, or an invented one. */
    private Descriptor sibling() {
        Directory unit = tree.directory(group.level() + 1);
        Descriptor other =
                unit == null || unit.size() == 0 ? group : unit.at(turn.random().nextInt(unit.size()));
        return other.group() == group.group() ? invented(group.level()) : other.brief();
    }

    private TreeMessage fictitiousTree() {
        int top = Math.min(Descriptor.LEVEL_MAX, tree.top() + turn.random().nextInt(2));
        return new TreeMessage.Discovery(
                false, 1, IntStream.rangeClosed(0, top).mapToObj(this::invented).toList());
    }

    /** Reports a tiny or a huge group, which may claim to replace a real one. */
    private TreeMessage fictitiousReport() {
        Summary summary =
                new Summary(turn.oneIn(2) ? 1 : 1_000_000, 1, 0, 0, 0, 0, turn.nowNanos() / NANOS_PER_MILLI, true);
        int level = group.level();
        long replaced = level > 0 && turn.oneIn(2) ? tree.chain().get(level - 1).group() : 0;
        return new TreeMessage.Report(
                level, group.group(), replaced, level == 0 ? null : invented(level - 1), summary, 0, 0);
    }

    private List<Message> aboutTheTop() {
        long own = tree.chain().getFirst().group();
        Loss loss = new Loss(own, Loss.State.GONE, turn.nowNanos() / NANOS_PER_MILLI, null);
        return List.of(TopCodec.wrap(turn.anyOf(List.of(
                new TopMessage.GroupLeave(own),
                new TopMessage.Losses(1, List.of(loss)),
                new TopMessage.SeatOffer(group.level() + 1, newId()),
                new TopMessage.TermFloor(new SwarmTerm(newId(), ElectionMessage.TERM_MAX / 2)),
                new TopMessage.SeedHint(self().address())))));
    }

    private Descriptor invented(int level) {
        return new Descriptor(newId(), Math.min(level, Descriptor.LEVEL_MAX), 1, 1, List.of(self()));
    }

    private long newId() {
        return turn.random().nextLong() | 1;
    }

    private Contact self() {
        return Turn.contactOf(turn.liar());
    }
}
