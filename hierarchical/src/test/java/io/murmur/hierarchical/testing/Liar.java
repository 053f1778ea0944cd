package io.murmur.hierarchical.testing;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.agent.TreeView.GroupView;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.ElectionWriter;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;

/** A follower in a grown tree that runs the protocol, and sends what a test chooses under its own id. */
public record Liar(GrownTree tree, int agent) {
    /** Returns a follower that is no node of its group, and whose leader does not lead the unit. */
    public static Liar in(GrownTree tree) {
        return tree.agents(_ -> true).stream()
                .map(agent -> new Liar(tree, agent))
                .filter(liar ->
                        liar.leader() != liar.leader(1) && liar.view().group(0).numberOf(liar.id()) < 0)
                .findFirst()
                .orElseThrow();
    }

    public long id() {
        return Scene.id(agent);
    }

    public TreeView view() {
        return tree.hierarchy(agent).view();
    }

    public GroupView group() {
        return view().memberships().getFirst();
    }

    public int leader() {
        return leader(0);
    }

    /** Returns the leader of the liar's group or of a unit above it. */
    public int leader(int level) {
        return tree.agents(each -> view().group(level).numberOf(Scene.id(each)) == 0)
                .getFirst();
    }

    /** Returns the other members of the liar's group. */
    public List<Integer> peers() {
        return tree.agents(each -> each != agent && tree.swarm.group(each) == tree.swarm.group(agent));
    }

    public void send(int to, ElectionMessage message) {
        send(to, List.of(new Message.Extension(Bytes.of(ElectionWriter.write(message)))));
    }

    public void send(int to, TreeMessage message) {
        send(to, TreeCodec.wrapSigned(message));
    }

    public void send(int to, List<Message> messages) {
        Datagram datagram = Datagram.from(id(), messages.toArray(Message[]::new));
        tree.swarm.deliver(
                Swarm.address(agent),
                to,
                datagram.withGroup(tree.swarm.group(agent), Scope.GROUP).encoded(),
                0);
    }
}
