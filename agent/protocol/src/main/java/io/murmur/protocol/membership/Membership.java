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
 * Decides which claims about members to believe. They come from probes, gossip and the rosters of others. The later
 * incarnation wins, and within one incarnation the graver status. The agent refutes a claim against itself with a
 * higher incarnation, which only it may choose.
 */
public final class Membership implements Piggyback {
    private static final int TELLINGS_PER_DECADE = 4;
    private static final int DIRECT_TELLINGS_MAX = 12;

    private final AgentContext local;
    private final MembershipSettings settings;
    private final Claims claims;

    private final Prober prober;
    private final SwarmDiscovery discovery;
    private final Extension extension;
    /** Null until a member is suspected. */
    private @Nullable Suspicions suspicions;

    /** Null until there is a sign of another agent with this agent's key. */
    private @Nullable Twins twins;
    /** Null until a roster differs. In a swarm where all agree, it stays so. */
    private @Nullable Rosters rosters;

    private long startedNanos;

    public Membership(AgentContext local, MembershipSettings settings, Extension extension) {
        this.local = local;
        this.settings = settings;
        this.claims = new Claims(local);

        this.discovery = new SwarmDiscovery(local, settings, extension);
        this.prober = new Prober(local, settings, claims, discovery);
        this.extension = extension;
    }

    /** Starts to probe, and to look for the swarm. */
    public void start() {
        startedNanos = local.nowNanos();
        prober.start();
        discovery.start();
    }

    /** Reads a field of each part that most inputs need, so that the processor fetches it. The result means nothing. */
    public int prefetch() {
        return prober.count() + (claims.isEmpty() ? 0 : 1);
    }

    public SwarmDiscovery discovery() {
        return discovery;
    }

    // --- claims ----------------------------------------------------------------------------------------------------

    /** Takes the claims that a datagram carries. */
    public void take(DatagramReader datagram) {
        for (int i = 0; i < datagram.size(); i++) {
            switch (datagram.message(i)) {
                case Message.Update update -> hear(update.member(), update.source(), true);
                case Message.Known known -> hear(known.member(), datagram.sender(), false);
                default -> {}
            }
        }
    }

    /** Makes a claim of this agent's own. A claim about the agent itself is its first one in a new group. */
    public void claim(Member member) {
        if (member.id() == local.id()) {
            claims.clear();
            claims.add(member, local.id());
        } else {
            hear(member, local.id(), true);
        }
    }

    /** Waits for the dead members that this agent knew in an earlier life, unless they died too long ago. */
    public void await(List<Departure> dead) {
        dead.forEach(departure -> hear(departure.member(), departure.sinceMillis(), false));
    }

    private void hear(Member claimed, long source, boolean news) {
        if (claimed.id() == local.id()) {
            hearOfSelf(claimed);
            return;
        }
        Member held = local.roster().find(claimed.id());
        if (held == null) {
            boolean counts = claimed.status().live()
                    || replaces(claimed)
                    || Departed.isLate(claimed, source, local.nowMillis(), settings);
            if (counts && local.roster().size() < settings.membersMax()) {
                believe(claimed, null, source, news && claimed.status().live());
            }
        } else if (claimed.overrides(held)) {
            believe(claimed, held.status(), source, news || claimed.status() != Status.ALIVE);
        } else if (claimed.incarnation() == held.incarnation()
                && !claimed.address().equals(held.address())) {
            twins().warn(held, claimed, 1);
        } else if (claimed.status() == Status.SUSPECT && claimed.incarnation() == held.incarnation()) {
            confirm(claimed, source);
        } else if (claimed.status() == Status.DEAD && held.status() == Status.LEFT) {
            claims.remind(held, local.id()); // without this, members that missed the farewell would wait for it
        }
    }

    /**
     * Returns whether a member is dead and this agent runs in its place, at its address and under its name. Then the
     * dead member counts as one that left, so that no agent waits for it.
     */
    private boolean replaces(Member claimed) {
        return claimed.status() == Status.DEAD
                && claimed.address().equals(local.self().address())
                && claimed.name().equals(local.self().name());
    }

    /**
     * Declares that a dead member will not return: it counts as one that left, for all agents. If it returns, it
     * refutes that and is a member again. If it has left already, the others are told once more, since some may have
     * missed it.
     *
     * @return whether the member counts as left now
     */
    public boolean dismiss(long id) {
        Member held = local.roster().find(id);
        if (held == null || held.status().live()) {
            return false;
        }
        if (held.status() == Status.DEAD) {
            believe(held.with(Status.LEFT), Status.DEAD, local.id(), true);
        } else {
            claims.add(held, local.id());
        }
        return true;
    }

    /**
     * Refutes a claim about this agent that it did not make itself. If others had reason to suspect this agent, it may
     * be slow, and trusts its own suspicions less for a while (Lifeguard §IV-A).
     */
    private void hearOfSelf(Member claimed) {
        Member self = local.self();
        boolean twin = elsewhere(claimed, self);
        boolean later = Member.isLater(claimed.incarnation(), self.incarnation());
        boolean contrary = (claimed.status() != Status.ALIVE || twin) && claimed.incarnation() == self.incarnation();
        if (self.status() != Status.LEFT && (later || contrary)) {
            outdo(claimed.incarnation());
            if (claimed.status() == Status.SUSPECT || claimed.status() == Status.DEAD) {
                prober.changeAwareness(1);
            }
        }
    }

    /**
     * Returns whether a claim is about another agent with this agent's key. If that is not known yet, it begins to look
     * for one.
     */
    private boolean elsewhere(Member claimed, Member self) {
        if (claimed.address().equals(self.address())) {
            return false;
        }
        twins().seek(claimed.address());
        return twins().noticed();
    }

    private void outdo(long incarnation) {
        Member refuted = local.self().with(Member.following(incarnation), Status.ALIVE);
        local.believe(refuted);
        claims.add(refuted, local.id());
        local.observe(new Event.Refuted(refuted.incarnation()));
    }

    private void believe(Member claimed, @Nullable Status before, long source, boolean news) {
        boolean replaced = replaces(claimed);
        Member member = local.tools().members().apply(replaced ? claimed.with(Status.LEFT) : claimed);
        local.believe(member);
        local.observe(new Event.MemberChanged(member, before));
        long told = Departed.source(member, replaced ? local.id() : source, local.nowMillis(), settings);
        if (news || replaced) {
            claims.add(member, told);
        }
        if (member.status() == Status.SUSPECT) {
            beginSuspicion(member, source);
        } else if (suspicions != null) {
            suspicions.end(member.id());
        }
        discovery.noted(member, told);
    }

    // --- twins -----------------------------------------------------------------------------------------------------

    private Twins twins() {
        Twins known = twins;
        if (known == null) {
            known = new Twins(local, settings, extension, startedNanos);
            twins = known;
        }
        return known;
    }

    /**
     * Takes a datagram whose sender has this agent's id. If there are two such agents, the one that started first
     * claims its place anew, so that all follow it.
     */
    public void face(DatagramReader datagram, Address from) {
        if (twins().face(datagram, from)) {
            outdo(local.self().incarnation());
        }
    }

    /** Takes the timer for the next question to the other agent with this key. */
    public void twin(long turn) {
        twins().fire(turn);
    }

    // --- suspicion -------------------------------------------------------------------------------------------------

    /** Suspects a member that did not answer this agent's own probe. */
    private void suspect(Member target) {
        Member held = local.roster().find(target.id());
        if (held == null || !held.status().live() || held.incarnation() != target.incarnation()) {
            return;
        }
        if (held.status() == Status.SUSPECT) {
            confirm(held, local.id());
        } else {
            believe(held.with(Status.SUSPECT), held.status(), local.id(), true);
        }
    }

    private void beginSuspicion(Member member, long source) {
        suspicions().begin(member, source);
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

    /** Takes the timer of the suspicions. */
    public void suspicion(long turn) {
        Suspicions all = suspicions();
        for (Member silent : all.expire(turn)) {
            if (local.roster().find(silent.id()) != null) {
                believe(silent.with(Status.DEAD), Status.SUSPECT, local.id(), true);
            }
        }
        all.awaitNext();
    }

    // --- probes ----------------------------------------------------------------------------------------------------

    /** Returns the part that probes members. */
    public Prober prober() {
        return prober;
    }

    /**
     * Answers a probe. If its datagram comes from another address than the member's, there may be a router between
     * them, or another agent with the member's key. Now and then the member is told, so that it can find out.
     */
    public void ping(Message.Ping message, long sender, Reply reply) {
        if (message.target() == local.id()) {
            reply.sayUrgently(new Message.Ack(message.sequence()));
        }
        Member held = local.roster().find(sender);
        if (held != null && !held.address().equals(reply.to())) {
            reply.flush();
            twins().warn(held, held.at(reply.to()), settings.healIntervalNanos());
        }
    }

    /** Probes another member for a peer that does not reach it. */
    public void pingRequest(Message.PingRequest message, Reply reply) {
        Member held = local.roster().find(message.target());
        Address address = message.address();
        Member target = held != null ? held : new Member(message.target(), address, 0, Status.ALIVE, "");
        reply.flush();
        prober.probe(target, reply.to(), message.sequence());
    }

    /** Takes the timer of a probe. */
    public void timeout(long turn) {
        Member silent = prober.timeout(turn);
        if (silent != null) {
            suspect(silent);
        }
    }

    // --- rosters ---------------------------------------------------------------------------------------------------

    /** Returns the part that compares rosters with other members. */
    public Rosters rosters() {
        Rosters known = rosters;
        if (known == null) {
            known = new Rosters(local, settings, claims);
            rosters = known;
        }
        return known;
    }

    /**
     * Answers an agent that joins, or that looks for a swarm it lost. An agent of this group is told all members. One
     * that comes from elsewhere is told a few live ones, since many may come at once. It learns the rest by comparing
     * rosters.
     *
     * @param near whether the sender already names this group
     */
    public void welcome(Message.Join message, boolean near, Reply reply) {
        reply.flush(); // the reply must be closed before others are told of the new member
        if (near) {
            hear(message.self(), message.self().id(), true);
        }
        if (!reply.to().equals(message.self().address())) {
            twins().warn(message.self(), message.self().at(reply.to()), 1);
        }
        Member held = local.roster().find(message.self().id());
        if (held != null && held.status() != Status.ALIVE) {
            reply.say(new Message.Update(held, local.id()));
        }
        rosters().introduce(near, reply);
        discovery.name(dead -> {
            reply.say(dead);
            return !reply.exhausted();
        });
    }

    // --- leaving ---------------------------------------------------------------------------------------------------

    /** Tells the others that this agent leaves. From now on it does not count itself as a member. */
    public void leave() {
        Member gone = local.self().with(Status.LEFT);
        local.believe(gone);
        local.enter(Lifecycle.LEAVING);
        claims.add(gone, local.id());
    }

    // --- piggyback -------------------------------------------------------------------------------------------------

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
    public void told() {
        if (!claims.isEmpty()) {
            int live = local.roster().live();
            int decades = (int) Math.ceil(Math.log10(live + 1));
            claims.drop(TELLINGS_PER_DECADE * decades + (live <= DIRECT_TELLINGS_MAX ? live : 0));
        }
    }
}
