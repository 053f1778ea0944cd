package io.murmur.telemetry;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.election.ElectionRejection;
import io.murmur.hierarchical.tree.group.Headcount;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.spread.SpreadEvent;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Stamp;
import io.murmur.protocol.host.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Sample events of the hierarchical kernel, of every type, reason and outcome. */
final class TreeSamples {
    static final long GROUP = 0x7cc33f937410699fL;
    static final long BEFORE = 0x0b1cfe2211409a10L;

    private TreeSamples() {}

    static List<ElectionEvent> elections() {
        List<ElectionEvent> events = new ArrayList<>(List.of(
                new ElectionEvent.BecamePreCandidate(2),
                new ElectionEvent.BecameCandidate(2),
                new ElectionEvent.BecameLeader(2, 30_000_000),
                new ElectionEvent.LeaseAcquired(2, false),
                new ElectionEvent.LeadershipTransferred(2, EventSamples.PEER),
                new ElectionEvent.Followed(2, EventSamples.PEER),
                new ElectionEvent.Voted(2, EventSamples.PEER),
                new ElectionEvent.Configured(Configuration.NONE),
                new ElectionEvent.Removed(new Stamp(2, 1))));
        for (ElectionEvent.Reason reason : ElectionEvent.Reason.values()) {
            events.add(new ElectionEvent.SteppedDown(2, reason));
        }
        ElectionMessage message = new ElectionMessage.VoteResponse(GROUP, 2, 2, true);
        for (ElectionRejection reason : ElectionRejection.values()) {
            events.add(new ElectionEvent.Rejected(EventSamples.PEER, message, reason));
        }
        return events;
    }

    static List<TreeEvent> shapes() {
        Summary whole = new Summary(9, 1, 0, 5, 9, 0, 0, false);
        List<TreeEvent> events = new ArrayList<>(List.of(
                new TreeEvent.Regrouped(0, 0, GROUP),
                new TreeEvent.Regrouped(0, BEFORE, GROUP),
                new TreeEvent.Split(0, GROUP, 129),
                new TreeEvent.Merged(0, BEFORE, GROUP),
                new TreeEvent.Listed(1, GROUP, true),
                new TreeEvent.Listed(1, GROUP, false),
                new TreeEvent.Vanished(1, GROUP),
                new TreeEvent.Abandoned(1, GROUP),
                new TreeEvent.Counted(7, new Headcount(1, 1, whole), null),
                new TreeEvent.Counted(7, new Headcount(1, 0, whole), null),
                new TreeEvent.CountTimedOut(7, null),
                new TreeEvent.Referred(3)));
        for (TreeEvent.Reason reason : TreeEvent.Reason.values()) {
            events.add(new TreeEvent.Rejected(EventSamples.PEER, reason));
        }
        for (ElectionEvent event : elections()) {
            events.add(new TreeEvent.Elected(Descriptor.LEVEL_MAX, GROUP, event));
        }
        return events;
    }

    static List<SpreadEvent> spreads() {
        return List.of(
                new SpreadEvent.JobReceived(EventSamples.PEER, 1, 3, EventSamples.entry(EventSamples.PEER, 5)),
                new SpreadEvent.Abandoned(EventSamples.PEER, 2, EventSamples.entry(EventSamples.PEER, 5)),
                new SpreadEvent.Announced(8, 2, EventSamples.entry(EventSamples.PEER, 5)),
                new SpreadEvent.Rejected(EventSamples.PEER));
    }

    static List<Event> all() {
        return Stream.<Event>concat(shapes().stream(), spreads().stream()).toList();
    }
}
