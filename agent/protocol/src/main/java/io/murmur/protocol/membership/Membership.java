package io.murmur.protocol.membership;

import io.murmur.protocol.gossip.Piggyback;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The SWIM state machine: applies claims about members from probes, gossip and other agents' rosters. The higher
 * incarnation wins, then the more severe status. An agent refutes a claim about itself by raising its incarnation,
 * which no other agent may do.
 */
public final class Membership implements Piggyback {
    private static final int RETRANSMIT_MULTIPLIER = 4;
    private static final int SMALL_SWARM_MAX = 12;

    private final AgentContext local;
    private final MembershipSettings settings;
    private final ClaimQueue claims;

    private final Prober prober;
    private final SwarmDiscovery discovery;
    private final Extension extension;
    /** Null until a member is suspected. */
    private @Nullable Suspicions suspicions;

    /** Null until there is a sign of a duplicate identity. */
    private @Nullable DuplicateDetector duplicates;
    /** Null until a roster digest differs, or an agent joins through this one. */
    private @Nullable RosterSync rosters;

    private long startedNanos;

    public Membership(AgentContext local, MembershipSettings settings, Extension extension) {
        this.local = local;
        this.settings = settings;
        this.claims = new ClaimQueue(local);

        this.discovery = new SwarmDiscovery(local, settings, extension);
        this.prober = new Prober(local, settings, claims, discovery);
        this.extension = extension;
    }

    /** Starts failure detection and joins the swarm. */
    public void start() {
        startedNanos = local.nowNanos();
        prober.start();
        discovery.start();
    }

    /** Touches the objects that most inputs need, to load them into the CPU cache. The result is meaningless. */
    public int prefetch() {
        return prober.count() + (claims.isEmpty() ? 0 : 1);
    }

    public SwarmDiscovery discovery() {
        return discovery;
    }

    /** Applies the claims in a datagram. */
    public void applyClaims(DatagramReader datagram) {
        for (int i = 0; i < datagram.size(); i++) {
            switch (datagram.message(i)) {
                case Message.Update update -> onClaim(update.member(), update.source(), true);
                case Message.Known known -> onClaim(known.member(), datagram.sender(), false);
                default -> {}
            }
        }
    }

    /** Applies a claim made by this agent. A claim about the agent itself announces it to a new group. */
    public void claim(Member member) {
        if (member.id() == local.id()) {
            claims.clear();
            claims.add(member, local.id());
        } else if (member.status() == Status.DEAD && local.roster().find(member.id()) == null) {
            onClaim(
                    member,
                    local.nowMillis(),
                    true); // a dead member of a former group; the source is the time of death
        } else {
            onClaim(member, local.id(), true);
        }
    }

    /** Restores dead members from a previous run, unless they died too long ago. */
    public void restoreDead(List<Departure> dead) {
        dead.forEach(departure -> onClaim(departure.member(), departure.sinceMillis(), false));
    }

    private void onClaim(Member claimed, long source, boolean broadcast) {
        if (claimed.id() == local.id()) {
            onClaimAboutSelf(claimed);
            return;
        }
        Member current = local.roster().find(claimed.id());
        if (current == null) {
            boolean relevant = claimed.status().live()
                    || replaces(claimed)
                    || DepartedMembers.isRecentDeath(claimed, source, local.nowMillis(), settings);
            if (relevant && local.roster().size() < settings.membersMax()) {
                applyClaim(claimed, null, source, broadcast && claimed.status().live());
            }
        } else if (claimed.overrides(current)) {
            applyClaim(claimed, current.status(), source, broadcast || claimed.status() != Status.ALIVE);
        } else if (claimed.incarnation() == current.incarnation()
                && !claimed.address().equals(current.address())) {
            duplicates().warn(current, claimed, 1);
        } else if (claimed.status() == Status.SUSPECT && claimed.incarnation() == current.incarnation()) {
            confirm(claimed, source);
        } else if (claimed.status() == Status.DEAD && current.status() == Status.LEFT) {
            claims.requeue(current, local.id()); // otherwise members that missed the leave would keep waiting for it
        }
    }

    /**
     * Returns whether this agent replaces a dead member, because it has the same address and name. That member is then
     * marked as left, so that it does not block tombstone collection.
     */
    private boolean replaces(Member claimed) {
        return claimed.status() == Status.DEAD
                && claimed.address().equals(local.self().address())
                && claimed.name().equals(local.self().name());
    }

    /**
     * Marks a dead member as left, swarm-wide. If it returns, it refutes the claim and rejoins. If it has already left,
     * the claim is gossiped again for members that missed it.
     *
     * @return whether the member is now marked as left
     */
    public boolean dismiss(long id) {
        Member current = local.roster().find(id);
        if (current == null || current.status().live()) {
            return false;
        }
        if (current.status() == Status.DEAD) {
            applyClaim(current.with(Status.LEFT), Status.DEAD, local.id(), true);
        } else {
            claims.add(current, local.id());
        }
        return true;
    }

    /**
     * Refutes a claim about this agent that it did not make. Being suspected suggests that this agent is slow, so it
     * also raises the local health multiplier (Lifeguard §IV-A).
     */
    private void onClaimAboutSelf(Member claimed) {
        Member self = local.self();
        boolean duplicate = isAboutDuplicate(claimed, self);
        boolean later = Member.isLater(claimed.incarnation(), self.incarnation());
        boolean conflicting =
                (claimed.status() != Status.ALIVE || duplicate) && claimed.incarnation() == self.incarnation();
        if (self.status() != Status.LEFT && (later || conflicting)) {
            refute(claimed.incarnation());
            if (claimed.status() == Status.SUSPECT || claimed.status() == Status.DEAD) {
                prober.changeAwareness(1);
            }
        }
    }

    /** Returns whether a claim is about a confirmed duplicate of this agent. Challenges any unfamiliar address. */
    private boolean isAboutDuplicate(Member claimed, Member self) {
        if (claimed.address().equals(self.address())) {
            return false;
        }
        duplicates().check(claimed.address());
        return duplicates().hasDuplicate();
    }

    private void refute(long incarnation) {
        Member refuted = local.self().with(Member.following(incarnation), Status.ALIVE);
        local.applyClaim(refuted);
        claims.add(refuted, local.id());
        local.observe(new Event.Refuted(refuted.incarnation()));
    }

    private void applyClaim(Member claimed, @Nullable Status before, long source, boolean broadcast) {
        boolean replaced = replaces(claimed);
        Member member = local.tools().members().apply(replaced ? claimed.with(Status.LEFT) : claimed);
        local.applyClaim(member);
        local.observe(new Event.MemberChanged(member, before));
        long forwarded = DepartedMembers.source(member, replaced ? local.id() : source, local.nowMillis(), settings);
        if (broadcast || replaced) {
            claims.add(member, forwarded);
        }
        if (member.status() == Status.SUSPECT) {
            startSuspicion(member, source);
        } else if (suspicions != null) {
            suspicions.cancel(member.id());
        }
        discovery.onClaim(member, forwarded);
    }

    private DuplicateDetector duplicates() {
        DuplicateDetector known = duplicates;
        if (known == null) {
            known = new DuplicateDetector(local, settings, extension, startedNanos);
            duplicates = known;
        }
        return known;
    }

    /**
     * Handles a datagram that has this agent's id as its sender. If a duplicate is confirmed, the older agent raises
     * its incarnation, so that all members switch to its address.
     */
    public void onOwnId(DatagramReader datagram, Address from) {
        if (duplicates().onOwnId(datagram, from)) {
            refute(local.self().incarnation());
        }
    }

    /** Handles the timer for the next challenge to a duplicate. */
    public void onDuplicateTimer(long turn) {
        duplicates().fire(turn);
    }

    /** Suspects a member that failed this agent's own probe. */
    private void suspect(Member target) {
        Member current = local.roster().find(target.id());
        if (current == null || !current.status().live() || current.incarnation() != target.incarnation()) {
            return;
        }
        if (current.status() == Status.SUSPECT) {
            confirm(current, local.id());
        } else {
            applyClaim(current.with(Status.SUSPECT), current.status(), local.id(), true);
        }
    }

    private void startSuspicion(Member member, long source) {
        suspicions().start(member, source);
        int live = local.roster().live();
        boolean eager = local.random().nextDouble() * live < settings.eagerProbes();
        if (source != local.id() && eager && !prober.probing(member.id())) {
            prober.probe(member, null, 0);
        }
    }

    private void confirm(Member member, long accuser) {
        if (suspicions().confirm(member.id(), accuser)) {
            claims.add(member, accuser);
        }
    }

    private Suspicions suspicions() {
        Suspicions known = suspicions;
        if (known == null) {
            known = new Suspicions(local, settings);
            suspicions = known;
        }
        return known;
    }

    /** Handles the suspicion timer, and declares overdue suspects dead. */
    public void onSuspicionTimer(long turn) {
        Suspicions all = suspicions();
        for (Member unresponsive : all.expire(turn)) {
            if (local.roster().find(unresponsive.id()) != null) {
                applyClaim(unresponsive.with(Status.DEAD), Status.SUSPECT, local.id(), true);
            }
        }
        all.scheduleNext();
    }

    public Prober prober() {
        return prober;
    }

    /**
     * Acknowledges a ping. If it came from an address other than the member's, there is either a NAT in between or a
     * duplicate identity. The member is notified, at a limited rate, so that it can find out which.
     */
    public void onPing(Message.Ping message, long sender, Reply reply) {
        if (message.target() == local.id()) {
            reply.addUrgent(new Message.Ack(message.sequence()));
        }
        Member current = local.roster().find(sender);
        if (current != null && !current.address().equals(reply.to())) {
            reply.flush();
            duplicates().warn(current, current.at(reply.to()), settings.healIntervalNanos());
        }
    }

    /** Probes a member on behalf of a peer (an indirect probe). */
    public void onPingRequest(Message.PingRequest message, Reply reply) {
        Member current = local.roster().find(message.target());
        Address address = message.address();
        Member target = current != null ? current : new Member(message.target(), address, 0, Status.ALIVE, "");
        reply.flush();
        prober.probe(target, reply.to(), message.sequence());
    }

    /** Handles a probe timeout. */
    public void onProbeTimeout(long turn) {
        Member unresponsive = prober.onTimeout(turn);
        if (unresponsive != null) {
            suspect(unresponsive);
        }
    }

    public RosterSync rosters() {
        RosterSync known = rosters;
        if (known == null) {
            known = new RosterSync(local, settings, claims);
            rosters = known;
        }
        return known;
    }

    /**
     * Responds to a join request, from a new agent or one that is healing a partition. A member of this group gets the
     * full roster. Any other agent gets a few live members, because many may join at once, and learns the rest by
     * roster synchronisation.
     *
     * @param sameGroup whether the sender already belongs to this group
     */
    public void onJoin(Message.Join message, boolean sameGroup, Reply reply) {
        reply.flush(); // applying the claim may send datagrams, so the reply must be closed first
        if (sameGroup) {
            onClaim(message.self(), message.self().id(), true);
        }
        if (!reply.to().equals(message.self().address())) {
            duplicates().warn(message.self(), message.self().at(reply.to()), 1);
        }
        Member current = local.roster().find(message.self().id());
        if (current != null && current.status() != Status.ALIVE) {
            reply.add(new Message.Update(current, local.id()));
        }
        rosters().introduce(sameGroup, reply);
        discovery.piggybackDead(dead -> {
            reply.add(dead);
            return !reply.exhausted();
        });
    }

    /** Announces that this agent is leaving. From now on it does not count itself as live. */
    public void leave() {
        Member gone = local.self().with(Status.LEFT);
        local.applyClaim(gone);
        local.enter(Lifecycle.LEAVING);
        claims.add(gone, local.id());
    }

    @Override
    public void fill(DatagramWriter datagram, int bytesMax) {
        claims.fill(datagram, bytesMax);
    }

    @Override
    public boolean fresh() {
        return claims.fresh();
    }

    @Override
    public boolean hot() {
        return !claims.isEmpty();
    }

    @Override
    public void onRoundSent() {
        if (!claims.isEmpty()) {
            int live = local.roster().live();
            int decades = (int) Math.ceil(Math.log10(live + 1));
            claims.drop(RETRANSMIT_MULTIPLIER * decades + (live <= SMALL_SWARM_MAX ? live : 0));
        }
    }
}
