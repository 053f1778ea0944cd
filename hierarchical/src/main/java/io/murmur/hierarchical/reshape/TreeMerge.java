package io.murmur.hierarchical.reshape;

import io.murmur.hierarchical.group.FormationSettings;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.report.Reports;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.tree.MissingGroup;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Merges trees. There may be several: a swarm may start as more than one, a partition leaves several, and a unit that
 * lost the quorum of its members leaves its groups without a leader above.
 *
 * <p>The leader of a separate tree sends hails to agents that may be in another one. When two trees meet, the lower one
 * becomes a group of a unit of the higher one. Of two trees of equal height, the one with the higher id joins the other
 * if both top groups fit into one. For groups of agents one of them must also be too small alone, since its agents have
 * to move. Otherwise the leader with the lower id founds a unit above both.
 */
public final class TreeMerge {
    /** Nodes of lost units that are remembered. */
    private static final int ACQUAINTED_MAX = 64;
    /** Hails that are sent at a time, since many of the agents that were known may be gone. */
    private static final int HAILS = 3;

    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final ReshapeOrders orders;
    private final Reports reports;
    /** Nodes of lost units, the next one to hail first. */
    private List<Address> acquaintances = List.of();

    private List<Address> seeds;

    /**
     * Looks for other trees on behalf of one agent.
     *
     * @param seeds where other agents of the swarm may be
     * @param reports know up to which level this agent hears of leaders
     */
    public TreeMerge(
            AgentContext local,
            HierarchySettings settings,
            LocalGroups groups,
            ReshapeOrders orders,
            List<Address> seeds,
            Reports reports) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.orders = orders;
        this.seeds = seeds;
        this.reports = reports;
    }

    // --- looking for others ----------------------------------------------------------------------------------------

    /** Takes the present seeds, and sends hails if this agent leads a separate tree. */
    public void tick(List<Address> presentSeeds) {
        seeds = presentSeeds;
        LocalGroup top = top();
        if (top == null || !top.acts()) {
            return;
        }
        acquaint(top.level() + 1);
        for (int i = 0; i < HAILS; i++) {
            Address to = next(i % 2 == 0);
            if (to != null) {
                local.send(to, TreeCodec.wrap(hail(false)));
            }
        }
    }

    private @Nullable LocalGroup top() {
        return groups.top(settings.formation().orphanNanos());
    }

    /** Remembers the nodes of a unit that has no leader, and of the units that this agent was below before. */
    private void acquaint(int level) {
        Directory directory = groups.tree().directory(level);
        for (int i = 0; directory != null && i < directory.size(); i++) {
            directory.at(i).nodes().stream().limit(1).forEach(node -> acquaint(node, false));
        }
        Descriptor unit = groups.tree().unit(level);
        if (unit != null) {
            unit.nodes().forEach(node -> acquaint(node, false));
        }
        groups.formerNodes().forEach(node -> acquaint(node, false));
    }

    /**
     * Returns the next agent to hail: a node of a lost unit, or else one that may be beyond a partition, such as a
     * seed, a dead member, or the last leader of a missing group.
     */
    private @Nullable Address next(boolean acquainted) {
        List<Address> missed = missed();
        if (!acquaintances.isEmpty() && (acquainted || missed.isEmpty())) {
            Address first = acquaintances.removeFirst();
            acquaintances.add(first);
            return first;
        }
        return missed.isEmpty() ? null : missed.get(local.random().nextInt(missed.size()));
    }

    /** Returns the addresses of agents that may be beyond a partition. */
    private List<Address> missed() {
        List<Address> missed = new ArrayList<>(seeds);
        local.roster().forEach(member -> {
            if (!member.status().live()) {
                missed.add(member.address());
            }
        });
        for (Directory directory : groups.tree().directories()) {
            for (MissingGroup missing : directory.absent()) {
                Contact last = missing.last();
                if (last != null) {
                    missed.add(last.address());
                }
            }
        }
        return missed;
    }

    private void acquaint(Contact node, boolean first) {
        if (node.id() != local.id() && !acquaintances.contains(node.address())) {
            if (acquaintances.isEmpty()) {
                acquaintances = new ArrayList<>();
            }
            acquaintances.add(first ? 0 : acquaintances.size(), node.address());
            if (acquaintances.size() > ACQUAINTED_MAX) {
                acquaintances.removeLast();
            }
        }
    }

    /** Returns this agent's groups, the lowest first, as far up as it leads them or hears of their leaders. */
    private List<Descriptor> ledTree() {
        LocalGroup top = top();
        List<Descriptor> chain = groups.tree().chain();
        int height = top == null ? Math.min(reports.reach(), chain.size() - 1) : top.level();
        return chain.subList(0, height + 1);
    }

    private TreeMessage.Hail hail(boolean answer) {
        List<Descriptor> units = ledTree().stream().map(Descriptor::brief).toList();
        return new TreeMessage.Hail(answer, size(units.size() - 1), units);
    }

    /** Gives up the unit above, so that what this agent leads is a tree of its own. */
    private void abandon(int level) {
        Descriptor unit = groups.tree().unit(level);
        if (unit != null) {
            local.observe(new TreeEvent.Abandoned(level, unit.group()));
            groups.miss(unit.group());
            groups.leaveUnits(level);
            groups.tree(groups.tree().upTo(level - 1));
        }
    }

    // --- meeting them ----------------------------------------------------------------------------------------------

    /**
     * Takes a hail, which shows the groups that its sender is below. Only an agent that is named in it, or that this
     * agent hails itself, is believed.
     */
    public void receive(TreeMessage.Hail hail, long from, Reply reply) {
        if (!names(hail.chain(), from) && !(hail.answer() && hails(reply.to()))) {
            local.observe(new TreeEvent.Refused(from, TreeEvent.Reason.STRANGER));
            return;
        }
        LocalGroup adrift = top();
        if (adrift != null) {
            learn(adrift.level() + 1, hail.chain());
        }
        List<Descriptor> units = ledTree();
        Descriptor mine = units.isEmpty() ? null : units.getLast();
        if (mine == null || hail.chain().stream().anyMatch(unit -> lists(own(adrift), unit))) {
            return; // one tree, or nothing to show
        }
        LocalGroup top = top();
        if (top != null && top.acts()) {
            meet(top, mine, hail);
        }
        if (!hail.answer() && !ledTree().isEmpty()) {
            reply.say(TreeCodec.wrap(hail(true)));
        }
    }

    /** Takes the later descriptor of a unit that this agent has lost sight of. */
    private void learn(int level, List<Descriptor> chain) {
        Descriptor known = groups.tree().unit(level);
        Descriptor heard = level < chain.size() ? chain.get(level) : null;
        if (known != null && heard != null && heard.group() == known.group() && heard.isAfter(known)) {
            groups.tree(groups.tree().with(groups.shared(heard)));
        }
    }

    /**
     * Returns the groups that this agent is below. If it has lost sight of a unit, it cannot tell what is above that.
     */
    private List<Descriptor> own(@Nullable LocalGroup adrift) {
        List<Descriptor> chain = groups.tree().chain();
        return adrift == null ? chain : chain.subList(0, Math.min(chain.size(), adrift.level() + 2));
    }

    private static boolean lists(List<Descriptor> chain, Descriptor unit) {
        return chain.stream().anyMatch(each -> each.group() == unit.group());
    }

    private static boolean names(List<Descriptor> chain, long agent) {
        return chain.stream().anyMatch(unit -> unit.numberOf(agent) >= 0);
    }

    private boolean hails(Address address) {
        return acquaintances.contains(address) || missed().contains(address);
    }

    private void meet(LocalGroup top, Descriptor mine, TreeMessage.Hail hail) {
        Descriptor theirs = hail.top();
        boolean first = Long.compareUnsigned(mine.group(), theirs.group()) < 0;
        boolean equal = theirs.level() == top.level() && despairs(top);
        boolean fits = belong(top.level(), size(top.level()), hail.size());
        if (theirs.level() > top.level()) {
            abandon(top.level() + 1);
            joinAbove(top, hail.chain());
        } else if (equal && fits && !first && !theirs.nodes().isEmpty()) {
            abandon(top.level() + 1);
            orders.merge(top, theirs);
        } else if (equal && !fits && first) {
            abandon(top.level() + 1);
            groups.foundAbove(new Descriptor(
                    SplitMix64.next(mine.group() ^ SplitMix64.next(theirs.group())) | 1,
                    top.level() + 1,
                    0,
                    1,
                    List.of(groups.self())));
        } else if (hail.answer() && !theirs.nodes().isEmpty()) {
            acquaint(theirs.nodes().getFirst(), true); // it is for their leader to act
        }
    }

    /** Returns whether two top groups should become one. */
    private boolean belong(int level, int size, int other) {
        FormationSettings formation = settings.formation();
        boolean small = level > 0 || Math.min(size, other) < formation.groupMin();
        return small && other <= formation.groupMax() - size;
    }

    /**
     * Returns how many members the group at a level has. A new leader has yet to hear of some, so the voters count as
     * well.
     */
    private int size(int level) {
        LocalGroup membership = groups.at(level);
        int voters = membership == null
                ? 0
                : membership.election().configuration().members().size();
        return Math.max(groups.size(level), voters);
    }

    /** Returns whether this agent expects no higher unit: it had none, or that has had no leader for long. */
    private boolean despairs(LocalGroup top) {
        LocalGroup above = groups.at(top.level() + 1);
        return above == null || above.leaderlessNanos() > settings.formation().orphanNanos();
    }

    /** Makes the tree that this agent leads a group of the other tree's unit above. */
    private void joinAbove(LocalGroup top, List<Descriptor> chain) {
        KnownTree tree = groups.tree();
        for (Descriptor unit : chain) {
            tree = unit.level() > top.level() ? tree.with(unit) : tree;
        }
        groups.tree(tree);
        Descriptor above = chain.get(top.level() + 1);
        local.observe(new TreeEvent.Regrouped(above.level(), 0, above.group()));
    }
}
