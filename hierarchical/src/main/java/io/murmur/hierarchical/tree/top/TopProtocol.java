package io.murmur.hierarchical.tree.top;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.KnownTerm;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.LostGroups;
import io.murmur.hierarchical.tree.group.Roles;
import io.murmur.hierarchical.tree.group.TieBreakers;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.hierarchical.tree.report.Summaries;
import io.murmur.hierarchical.tree.reshape.TreeMerge;
import io.murmur.hierarchical.tree.wire.TopCodec;
import io.murmur.hierarchical.tree.wire.TopMessage;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Dispatches the messages and ticks that concern lost groups, seats and the swarm's term. */
public final class TopProtocol {
    /** A group that is gone on another agent's word than its leader's stays listed until it misses this many reports. */
    private static final int SILENT_REPORTS = 3;

    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final Summaries summaries;
    private final Backoff floors = new Backoff();
    /** The offers in the small units that this agent leads. */
    private List<SeatOffers> offers = List.of();

    private @Nullable LossSync sync;
    private @Nullable TopDuties duties;
    private @Nullable GroupLeaves groupLeaves;

    public TopProtocol(AgentContext local, HierarchySettings settings, LocalGroups groups, Summaries summaries) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.summaries = summaries;
    }

    /** Returns whether a follower has anything to do here. Most never have. */
    public static boolean isNeeded(LocalGroups groups, int reach) {
        return groups.losses() != null || isAheadOfTop(groups, reach);
    }

    private static boolean isAheadOfTop(LocalGroups groups, int reach) {
        Descriptor top =
                reach < 0 || reach != groups.tree().top() ? null : groups.tree().unit(reach);
        return top != null && top.term() > 0 && !SwarmTerm.of(top).covers(groups.swarmTerm());
    }

    /**
     * Runs once per report interval, after the agent has maintained its groups and reported.
     *
     * @param reach the highest level with a reachable leader, or -1
     */
    public void tick(int reach) {
        int level = 0;
        for (LocalGroup led = groups.at(0); led != null && led.leads(); led = groups.at(++level)) {
            if (level > 0) {
                reconcile(level);
                fillSeats(led);
            }
        }
        if (!offers.isEmpty()) {
            offers = offers.stream().filter(each -> led(each.unit()) != null).toList();
        }
        if (groups.losses() != null) {
            groups.absences().resolve(reach);
        }
        if (level > 0 && duties == null) {
            duties = new TopDuties(local, groups, settings.formation());
        }
        LocalGroup followed = groups.at(level);
        if (followed != null) {
            inform(followed, reach);
        }
        if (duties != null) {
            duties.tick();
        }
    }

    private @Nullable LocalGroup led(long unit) {
        LocalGroup membership = groups.of(unit);
        return membership != null && membership.leads() ? membership : null;
    }

    /** Makes a led unit's directory agree with the lost groups. */
    private void reconcile(int level) {
        Directory directory = groups.tree().directory(level);
        if (directory == null || (directory.absent().isEmpty() && groups.losses() == null)) {
            return;
        }
        groups.absences().adopt(directory);
        LostGroups losses = groups.absences().losses();
        Directory next = directory;
        for (MissingGroup absent : directory.absent()) {
            Loss loss = losses.find(absent.group());
            next = loss == null || loss.isLost() ? next : next.without(absent.group());
        }
        long own = groups.tree().chain().get(level - 1).group();
        for (int i = 0; i < directory.size(); i++) {
            long group = directory.at(i).group();
            if (group != own && losses.isGone(group) && !isReporting(level, group)) {
                next = next.without(group);
                summaries.reports(level).forget(group);
            }
        }
        if (next.digest() != directory.digest()) {
            groups.tree(groups.tree().with(next));
        }
    }

    /** Any member can claim that a group is gone. If it is not, its next report marks it as found. */
    private boolean isReporting(int level, long group) {
        long sinceNanos =
                local.nowNanos() - SILENT_REPORTS * settings.formation().reportNanos();
        return summaries.reports(level).reportedSince(group, sinceNanos);
    }

    private void fillSeats(LocalGroup unit) {
        SeatOffers open = offers(unit.group());
        if (open == null && groups.votingGroups(unit.level()) < TieBreakers.VOTERS_MIN) {
            open = new SeatOffers(local, groups, unit.group());
            offers = Stream.concat(offers.stream(), Stream.of(open)).toList();
        }
        if (open != null) {
            open.tick(unit);
        }
    }

    private @Nullable SeatOffers offers(long unit) {
        return offers.stream().filter(each -> each.unit() == unit).findFirst().orElse(null);
    }

    /** Sends the leader the lost groups that it lacks, and a term that the top has yet to exceed. */
    private void inform(LocalGroup followed, int reach) {
        Contact leader = followed.isLed() ? followed.leader() : null;
        if (leader != null && groups.losses() != null) {
            sync().sendToLeader(followed, leader);
        }
        if (leader == null || !isAheadOfTop(groups, reach)) {
            floors.reset();
        } else if (floors.attempt()) {
            local.send(leader.address(), TopCodec.wrap(new TopMessage.TermFloor(groups.swarmTerm())));
        }
    }

    /** Handles a valid report, while this agent knows of losses. */
    public void onReport(TreeMessage.Report report, long from, Reply reply) {
        if (led(report.group()) == null) {
            return;
        }
        Descriptor group = report.self();
        if (group != null) {
            groups.absences().losses().markFound(group.group());
        }
        if (group != null && group.level() == 0) { // a unit's successor may have only some of its groups
            groups.absences().losses().markFound(report.replaced());
        }
        sync().sendToMember(report, from, reply);
    }

    /**
     * Handles a message. Returns why it is rejected, or null.
     *
     * @param search the search for other trees; null unless this agent has led a tree
     * @param inherit takes an address that a departing peer has named
     */
    public TreeEvent.@Nullable Reason receive(
            Bytes body, DatagramReader datagram, Reply reply, @Nullable TreeMerge search, Consumer<Address> inherit) {
        long from = datagram.sender();
        return switch (TopCodec.read(body)) {
            case null -> TreeEvent.Reason.MALFORMED;
            case TopMessage.GroupLeave(long group) -> onGroupLeave(group, datagram);
            case TopMessage.SeatResponse response -> onSeatResponse(response, from);
            case TopMessage.LossesAck ack ->
                sync != null && sync.receive(ack, from, reply) ? null : TreeEvent.Reason.UNASKED;
            case TopMessage.SeedHint(Address seed) -> {
                Member peer = local.roster().find(from);
                if (local.lifecycle().leaving()) {
                    SeedHints.passOn(local, seed, peer);
                } else if (peer != null && peer.status() == Status.LEFT) {
                    inherit.accept(seed);
                } else if (search != null) {
                    search.onSeedHint(seed);
                }
                yield null;
            }
            case TopMessage.Losses page
            when roles().isLeaderOrFollower(from) -> {
                sync().receive(page, from, reply);
                yield null;
            }
            case TopMessage.SeatOffer offer
            when roles().isNeighbour(from) -> {
                onSeatOffer(offer, from, reply);
                yield null;
            }
            case TopMessage.TermFloor(SwarmTerm floor)
            when roles().isFollower(from) -> {
                new KnownTerm(local, groups).raiseFloor(floor);
                yield null;
            }
            case TopMessage _ -> TreeEvent.Reason.STRANGER;
        };
    }

    private Roles roles() {
        return new Roles(local, groups);
    }

    /** A new leader is one of the unit's nodes until its descriptor arrives. Any other is declined, and retries. */
    private void onSeatOffer(TopMessage.SeatOffer offer, long from, Reply reply) {
        LocalGroup seat = groups.electing(offer.unit());
        boolean entitled = roles().represents(offer.level(), from)
                || (seat != null && seat.election().leader() == from);
        boolean accepted = entitled && groups.seats().take(offer.level(), offer.unit(), from);
        groups.addresses().put(from, reply.to());
        reply.addUrgent(TopCodec.wrap(new TopMessage.SeatResponse(offer.unit(), accepted)));
    }

    private TreeEvent.@Nullable Reason onSeatResponse(TopMessage.SeatResponse response, long from) {
        SeatOffers open = offers(response.unit());
        LocalGroup unit = led(response.unit());
        return open != null && unit != null && open.receive(response, from, unit) ? null : TreeEvent.Reason.UNASKED;
    }

    /** Accepts the announcement from a member or node of the group. Only its leader's unlists it at once. */
    private TreeEvent.@Nullable Reason onGroupLeave(long group, DatagramReader datagram) {
        for (Directory directory : groups.tree().directories()) {
            Descriptor listed = directory.find(group);
            if (listed != null && datagram.group() != group && listed.numberOf(datagram.sender()) < 0) {
                return TreeEvent.Reason.STRANGER;
            }
            if (listed != null) {
                groups.absences().losses().markGone(group);
                LocalGroup unit = led(directory.unit());
                if (unit != null && listed.numberOf(datagram.sender()) == 0) {
                    summaries.reports(unit.level()).forget(group);
                    reconcile(unit.level());
                    groups.updateMembers(unit);
                }
                return null;
            }
        }
        LostGroups losses = groups.losses();
        return losses != null && losses.isGone(group) ? null : TreeEvent.Reason.FOREIGN_GROUP;
    }

    /** Forgets a lost group throughout the swarm. Returns false if this agent does not know it as lost. */
    public boolean forget(long group) {
        boolean lost = groups.lost().stream().anyMatch(missing -> missing.group() == group);
        if (lost) {
            groups.absences().losses().markGone(group);
        }
        return lost;
    }

    /** Returns whether no group or unit depends on this leaving agent's vote any more. */
    public boolean mayStop() {
        LocalGroup own = groups.at(0);
        if (own != null && isNeededIn(own)) {
            return false;
        }
        for (int level = 1; level <= groups.highest(); level++) {
            LocalGroup membership = groups.at(level);
            if (membership != null && membership.election().votes()) {
                return false;
            }
        }
        return groups.heldSeats().stream()
                .noneMatch(seat -> seat.isLed() && seat.election().votes());
    }

    /** A voter need not wait for its removal while the voters that stay are a quorum, with half the spare ones. */
    private boolean isNeededIn(LocalGroup own) {
        Configuration voters = own.election().configuration();
        int needed = (voters.members().size() + voters.quorum()) / 2;
        return local.peers() > 0 && own.election().votes() && (own.leads() || own.countVoters(Status.ALIVE) < needed);
    }

    /** Starts or continues to announce the groups that end with this agent's departure. */
    public void announceDeparture() {
        if (groupLeaves == null) {
            groupLeaves = new GroupLeaves(local, groups);
        }
        groupLeaves.fire();
    }

    private LossSync sync() {
        if (sync == null) {
            sync = new LossSync(local, groups.absences().losses());
        }
        return sync;
    }
}
