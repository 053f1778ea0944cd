package io.murmur.hierarchical.tree.bridge;

import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/** A flat agent's part in a switch. It follows the progress, and introduces itself to tree agents that it meets. */
public final class FlatSide {
    private final AgentContext local;
    private final long reportNanos;
    private final Marker marker;
    private boolean scheduled;

    public FlatSide(AgentContext local, FormationSettings settings) {
        this.local = local;
        this.reportNanos = settings.reportNanos();
        this.marker = new Marker(local, reportNanos);
    }

    /** Returns the evidence that a part of the swarm is a tree, or null if there is none. */
    public @Nullable FlatEvidence evidence() {
        return marker.evidence();
    }

    /** Records a marker of flat agents. */
    public void onMarker(Entry entry) {
        marker.update(entry);
        schedule(0);
    }

    /** Reports changes of the marker. The timer runs only during a switch. */
    public void fire() {
        scheduled = false;
        marker.tick(0, 0);
        if (marker.isPresent()) {
            schedule(reportNanos);
        }
    }

    private void schedule(long delayNanos) {
        if (!scheduled) {
            scheduled = true;
            local.schedule(delayNanos, Timer.token(TimerKinds.BRIDGE, 0));
        }
    }

    /**
     * Handles a datagram from the tree. A response to a Join, with members or a referral, shows that its sender took
     * this agent for one of the tree. Known in group 0 corrects that, and Rosters requests the flat members.
     */
    public void onTreeDatagram(DatagramReader datagram, Address from) {
        if (datagram.messages().stream().anyMatch(FlatSide::respondsToJoin)) {
            DatagramWriter introduction = local.open(from);
            introduction.write(new Message.Known(local.self()));
            introduction.write(new Message.Rosters(false, local.roster().sums(0)));
            local.send(from, introduction);
        }
    }

    private static boolean respondsToJoin(Message message) {
        return message instanceof Message.Known
                || (message instanceof Message.Extension(Bytes body)
                        && body.first() == Family.TREE
                        && TreeCodec.read(body) instanceof TreeMessage.Referral);
    }
}
