package io.murmur.hierarchical.tree.group;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.roster.Address;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an agent knows about the parts of the swarm that it cannot reach. Allocates nothing until a part is lost. */
public final class Absences {
    /** A loss reaches the top's nodes within this many report intervals, plus one for each level in between. */
    private static final int SPREAD_REPORTS = 3;

    private final AgentContext local;
    private final LocalGroups groups;
    private final FormationSettings settings;
    private @Nullable LostGroups losses;
    private @Nullable LostGroupResolver resolver;
    private @Nullable FormerView former;
    private @Nullable SavedTree atLeave;
    private boolean flatAgents;

    Absences(AgentContext local, LocalGroups groups, FormationSettings settings) {
        this.local = local;
        this.groups = groups;
        this.settings = settings;
    }

    /** Returns whether the swarm has flat agents besides the tree. */
    public boolean hasFlatAgents() {
        return flatAgents;
    }

    public void hasFlatAgents(boolean any) {
        flatAgents = any;
    }

    /** Returns the replica of the swarm's lost groups, creating it if necessary. */
    public LostGroups losses() {
        if (losses == null) {
            losses = new LostGroups(local, groups, settings.forgetMillis());
        }
        return losses;
    }

    /** Returns the replica, or null if no group was ever lost. */
    public @Nullable LostGroups lossesOrNull() {
        return losses;
    }

    LostGroupResolver resolver() {
        if (resolver == null) {
            resolver = new LostGroupResolver(local, groups);
        }
        return resolver;
    }

    public PendingMerges merges() {
        return resolver().merges;
    }

    public FormerView former() {
        if (former == null) {
            former = new FormerView(local, groups);
        }
        return former;
    }

    boolean isAccounting() {
        return former != null && former.isAccounting();
    }

    void account(int reach) {
        if (former != null) {
            former.tick(reach);
        }
    }

    SavedTree saved() {
        return atLeave != null
                ? atLeave
                : new SavedTree(
                        former == null ? groups.tree() : former.toSave(),
                        losses == null ? List.of() : losses.records());
    }

    /** Fixes what a leaving agent saves. Groups that leave with it are probably restarting too. */
    public void onLeavingSwarm() {
        long sinceMillis = local.wallMillis() - AwaitedMembers.TOGETHER_MILLIS;
        atLeave = new SavedTree(
                saved().view(),
                saved().losses().stream()
                        .filter(loss -> loss.state() != Loss.State.GONE || loss.atMillis() < sinceMillis)
                        .toList());
    }

    /** Restores what {@link #saved} returned before a restart. */
    public void restore(SavedTree saved) {
        former().restore(saved.view());
        saved.view().directories().stream().filter(known -> known.size() > 0).forEach(resolver()::remember);
        saved.losses().forEach(loss -> losses().merge(loss));
    }

    /** Returns the record that stands for a directory's absent group, or null if there is only an earlier one. */
    private @Nullable Loss find(MissingGroup absent) {
        Loss loss = losses == null ? null : losses.find(absent.group());
        boolean outdated = loss != null && loss.state() == Loss.State.FOUND && loss.atMillis() < absent.sinceMillis();
        return outdated ? null : loss;
    }

    /** The top counts all lost groups. A lower unit counts its own until the top must have learned of them. */
    int missing(int level) {
        int below = groups.tree().top() - level;
        long sinceMillis = local.wallMillis() - (SPREAD_REPORTS + below) * settings.reportNanos() / NANOS_PER_MILLI;
        Directory directory = groups.tree().directory(level);
        int missing = below == 0 && losses != null ? losses.count() : 0;
        for (MissingGroup absent : directory == null ? List.<MissingGroup>of() : directory.absent()) {
            Loss loss = find(absent);
            missing += loss == null || (below > 0 && loss.isLost() && loss.atMillis() >= sinceMillis) ? 1 : 0;
        }
        return missing == 0 && below == 0 && isReuniting() ? 1 : missing;
    }

    /** Returns whether a group that was lost may still be on its way into the tree. */
    public boolean isReuniting() {
        return losses != null && losses.wasFoundSince(local.nowNanos() - settings.transitNanos());
    }

    /** Returns the nodes that this agent knew in the groups from which it was separated. */
    public Stream<Contact> separatedNodes() {
        if (losses == null) {
            return Stream.empty();
        }
        return losses.stream()
                .filter(loss -> loss.state() == Loss.State.SEPARATED)
                .flatMap(loss -> Stream.ofNullable(resolver().descriptor(loss.group())))
                .flatMap(group -> group.nodes().stream());
    }

    /** Records that a group or unit of this agent is split, merged or dropped, and so will never report again. */
    public void dissolved(long group) {
        resolver().dissolved(group);
    }

    private static @Nullable Directory directoryOfChain(KnownTree tree, int level) {
        Directory directory = tree.directory(level);
        Descriptor unit = tree.unit(level);
        return directory != null && unit != null && directory.unit() == unit.group() ? directory : null;
    }

    /**
     * Records everything beyond this agent's group at {@code level - 1} as lost: the other groups of each unit above,
     * or the unit itself where its directory is unknown.
     */
    public void separate(int level, long leaderlessNanos) {
        former().giveUp();
        separate(groups.tree(), level, local.wallMillis() - leaderlessNanos / NANOS_PER_MILLI);
    }

    void separate(KnownTree tree, int level, long sinceMillis) {
        List<Descriptor> chain = tree.chain();
        for (int at = level; at < chain.size(); at++) {
            Directory directory = at == 0 ? null : directoryOfChain(tree, at);
            if (directory == null || directory.size() == 0) {
                resolver().remember(chain.get(at));
                markSeparated(chain.get(at), sinceMillis);
                continue;
            }
            adopt(directory);
            for (int i = 0; i < directory.size(); i++) {
                if (directory.at(i).group() != chain.get(at - 1).group()) {
                    markSeparated(directory.at(i), sinceMillis);
                }
            }
        }
    }

    /** An agent that knows only a group's id records nothing: to clear its record would clear those of others too. */
    private void markSeparated(Descriptor group, long sinceMillis) {
        Contact last = group.node(0);
        if (last != null && !group.isEphemeral()) {
            losses().record(new Loss(group.group(), Loss.State.SEPARATED, sinceMillis, last));
        }
    }

    /** Records a directory's absent groups as lost, unless they are known. */
    public void adopt(Directory directory) {
        for (MissingGroup absent : directory.absent()) {
            if (find(absent) == null) {
                losses().merge(Loss.silent(absent));
            }
        }
    }

    /**
     * Resolves the lost groups that this agent is in, or whose agents it finds in the tree.
     *
     * @param reach the highest level with a reachable leader
     */
    public void resolve(int reach) {
        LostGroups known = losses;
        if (known == null) {
            return;
        }
        known.expire();
        if (reach < groups.tree().top()) {
            return; // the chain may be stale
        }
        if (resolver != null || known.stream().anyMatch(loss -> loss.wasLedBy(local.id()))) {
            resolver().tick(known);
        }
        groups.tree().chain().forEach(group -> known.markFound(group.group()));
    }

    /** Handles a response, which may show that an agent of a lost group is in this tree. */
    public void onResponse(TreeMessage.GroupResponse response, long from, Address address) {
        Descriptor top = groups.tree().unit(groups.tree().top());
        if (top == null || top.group() != response.group()) {
            return;
        }
        if (response.leader() != 0) {
            AwaitedMembers.of(local).remove(from);
        }
        if (resolver != null) {
            resolver.onResponse(from, address, response.leader() != 0);
        }
    }
}
