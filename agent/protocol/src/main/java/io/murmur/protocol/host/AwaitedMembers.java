package io.murmur.protocol.host;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members that a restart or a change of group has removed from the roster.
 *
 * <p>Invariant: an agent never just forgets a member. Each one stays here, and on disk, until it is in the roster again,
 * has left, has shown itself in another group of the same tree, or is listed as dead. Tombstones are held back meanwhile.
 *
 * <p>The exception is a restart that peers have {@linkplain Downtime#WITNESSED witnessed}. They know who has come and
 * gone, so a silent member that none of them lists is dropped. Listing it as dead would hold tombstones back for a
 * member that has long left.
 */
public final class AwaitedMembers {
    /** The members that are saved or awaited. In a larger flat swarm, those with the ids that follow the agent's own. */
    public static final int MAX = 1_024;

    /** Agents that leave within this time of each other are probably being shut down together. */
    public static final long TOGETHER_MILLIS = 60_000;

    /** The intervals for which a member may be silent before it is listed as dead. */
    private static final int ATTEMPTS = 3;

    /** The intervals for which a member may respond from outside the tree, or be silent while this agent is late. */
    private static final int INTERVALS_MAX = 60;

    /** A late agent waits longer, so it probes a member in only one interval of this many. */
    private static final int LATE_INTERVALS = 4;

    /** The time within which the loss of a group becomes known. */
    private static final long LOSS_NANOS = 60_000_000_000L;

    /** The most members that are probed in one interval. */
    private static final int PROBES_MAX = 32;

    private final AgentContext local;
    private final Map<Long, Wait> waits = new LinkedHashMap<>(0);

    /** Null until it is read after a change. */
    private @Nullable List<Member> members;

    private Downtime downtime = Downtime.UNKNOWN;

    /** The members that were dropped because a witness did not know them, and when. News of their group's loss may follow. */
    private final List<Member> dropped = new ArrayList<>(0);

    private long droppedNanos;

    /** Whether a peer has shown the same roster since the last tick. */
    private boolean matched;

    /** Null unless this agent was late when it began to verify the death of a member that it does not list. */
    private @Nullable Checks checks;

    /** An agent's open checks of claims. */
    public interface Checks {
        /** Returns whether one verifies the death of a member that the roster lacks. */
        boolean concernUnlisted();
    }

    /** What happened to the swarm while this agent was stopped. */
    public enum Downtime {
        /** The agent has yet to synchronise. */
        UNKNOWN,
        /** The agents that it has found were running, so they know better who has come and gone. */
        WITNESSED,
        /** They were stopped too, or are new. */
        UNWITNESSED
    }

    private static final class Wait {
        final Member member;
        Address address;
        boolean restored;
        int intervals;
        int silent;

        Wait(Member member) {
            this.member = member;
            this.address = member.address();
        }
    }

    private AwaitedMembers(AgentContext local) {
        this.local = local;
    }

    /** Returns an agent's instance, creating it if necessary. */
    public static AwaitedMembers of(AgentContext local) {
        Extras extras = local.extras();
        if (extras.awaited == null) {
            extras.awaited = new AwaitedMembers(local);
        }
        return extras.awaited;
    }

    /** Returns an agent's instance, or null if it has never awaited a member. */
    public static @Nullable AwaitedMembers orNull(AgentContext local) {
        return local.extras == null ? null : local.extras.awaited;
    }

    /** Returns the members that an agent awaits. The list is the same object until they change. */
    public static List<Member> list(AgentContext local) {
        AwaitedMembers awaited = orNull(local);
        if (awaited == null) {
            return List.of();
        }
        if (awaited.members == null) {
            awaited.members =
                    awaited.waits.values().stream().map(wait -> wait.member).toList();
        }
        return awaited.members;
    }

    /** Returns what a host saves for {@link #restore}: the awaited members and the lasting live peers. */
    public static List<Member> toSave(long self, Roster roster, List<Member> awaited) {
        Set<Long> ids = awaited.stream().map(Member::id).collect(Collectors.toSet());
        List<Member> saved = new ArrayList<>(awaited);
        int own = roster.slotOf(self);
        for (int i = 1; i <= roster.slots() && saved.size() < MAX; i++) {
            Member member = roster.at((own + i) % roster.slots());
            if (member != null
                    && member.status().live()
                    && !member.ephemeral()
                    && member.id() != self
                    && !ids.contains(member.id())) {
                saved.add(member);
            }
        }
        return saved;
    }

    /** Awaits the members of an earlier run. */
    public void restore(List<Member> saved) {
        saved.forEach(member -> add(member.with(Status.ALIVE)));
        waits.values().forEach(wait -> wait.restored = true);
    }

    /** Awaits a member, unless it has left or is ephemeral. One that is dead is listed so again without a probe. */
    public void add(Member member) {
        if (member.status() == Status.LEFT) {
            onClaim(member);
        } else if (member.id() != local.id()
                && !member.ephemeral()
                && waits.size() < MAX
                && !local.lifecycle().leaving()) {
            waits.put(member.id(), new Wait(member));
            members = null;
        }
    }

    /** Stops awaiting a member that is accounted for. */
    public void remove(long id) {
        if (waits.remove(id) != null) {
            members = null;
        }
    }

    /** Handles a claim, which need not have been verified. One from before the member was last seen does not count. */
    public void onClaim(Member claim) {
        Wait wait = waits.get(claim.id());
        if (wait == null || !claim.overrides(wait.member)) {
            return;
        }
        if (claim.status() == Status.LEFT) {
            remove(claim.id());
        } else {
            wait.restored = false; // the swarm has not forgotten it
        }
    }

    /** Remembers the peers of an agent that leaves, and the members that have just left. */
    public void onLeaving(List<Member> before) {
        // a leaving agent decides nothing more, so only the list is needed
        members = toSave(
                local.id(),
                local.roster(),
                Stream.concat(list(local).stream(), before.stream().filter(member -> !member.ephemeral()))
                        .limit(MAX)
                        .toList());
        waits.clear();
    }

    /** Records that an agent is running at an address, in whichever tree. */
    public void onHeard(long id, Address address) {
        Wait wait = waits.get(id);
        if (wait != null) {
            wait.silent = 0;
            wait.address = address;
        }
    }

    /** Records that a peer's roster is the same as this agent's. */
    public void onRosterMatched() {
        matched = true;
    }

    /** Records a check that may outlast the time that the member who reported the death allows for it. */
    public void onLateCheck(Checks open) {
        checks = open;
    }

    /** Returns whether a late agent has heard of dead members that it has yet to list. */
    public static boolean hasUnlisted(AgentContext local) {
        AwaitedMembers awaited = orNull(local);
        return awaited != null && awaited.checks != null && awaited.checks.concernUnlisted();
    }

    public Downtime downtime() {
        return downtime;
    }

    public void downtime(Downtime found) {
        downtime = found;
    }

    /** Records that the swarm has lost this agent's former group, so that no witness knows of its members. */
    public void onGroupLost() {
        if (local.nowNanos() - droppedNanos < LOSS_NANOS) {
            dropped.forEach(this::add);
        }
        dropped.clear();
        waits.values().forEach(wait -> wait.restored = false);
    }

    /**
     * Runs about once a second while the agent is part of a swarm. Returns how many members it has listed as dead.
     *
     * @param probe asks a member where it is; null if the roster is the whole swarm
     */
    public int tick(@Nullable Consumer<Member> probe) {
        int probes = 0;
        int dead = 0;
        // on a saturated machine a member may have yet to start, or to complete a greeting
        boolean patient = local.patienceNanos() > 0;
        // Without probes, only a whole roster shows that the witnesses have forgotten a member. A match covers only
        // the live members. The dead arrive a few with each ping, so the more there are, the longer they take.
        int provenAfter = matched ? ATTEMPTS + local.roster().dead() : INTERVALS_MAX;
        int attempts = probe == null && downtime == Downtime.WITNESSED ? provenAfter : ATTEMPTS;
        matched = false;
        for (Wait wait : List.copyOf(waits.values())) {
            Member known = local.roster().find(wait.member.id());
            boolean silent = wait.silent >= (wait.restored ? attempts : ATTEMPTS);
            boolean expired = wait.member.status() == Status.DEAD || silent || wait.intervals >= INTERVALS_MAX;
            if (known != null && (known.status() != Status.LEFT || known.overrides(wait.member))) {
                remove(known.id());
            } else if (!expired && patient && wait.intervals % LATE_INTERVALS != 0) {
                wait.intervals++;
            } else if (!expired && (probe == null || probes++ < PROBES_MAX)) {
                wait.silent += patient ? 0 : 1;
                wait.intervals++;
                if (probe != null) {
                    probe.accept(wait.member.at(wait.address));
                }
            } else if (expired && (!wait.restored || downtime != Downtime.UNKNOWN)) {
                remove(wait.member.id());
                if (!wait.restored || downtime == Downtime.UNWITNESSED) {
                    local.claim(wait.member.with(Status.DEAD));
                    dead++;
                } else {
                    dropped.add(wait.member);
                    droppedNanos = local.nowNanos();
                }
            }
        }
        assert waits.size() <= MAX && !waits.containsKey(local.id()) : "awaits itself, or too many";
        return dead;
    }
}
