package io.murmur.protocol.agent;

import io.murmur.protocol.ending.KeyEnds;
import io.murmur.protocol.event.Inquiry;
import io.murmur.protocol.gossip.Convergence;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.gossip.PublicKeyContent;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.host.Wishes;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.membership.Membership;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.HybridClock;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Malformed;
import io.murmur.protocol.wire.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One agent of the swarm. Its host calls it for everything that happens, with the time: a datagram that arrived
 * ({@link #receive}), a timer that fired ({@link #fire}), or a command of the application. Before the call returns, the
 * agent calls its {@link Host} for everything that it wants. Calls must not overlap.
 */
public final class Agent {
    /** An agent that leaves stays up to this many times longer, while others still need it. */
    public static final int LEAVE_ATTEMPTS = 10;

    /** The time of a datagram whose sender does not tell what its clock shows. */
    public static final long UNTOLD = 0;

    private final AgentContext local;
    private final Settings settings;
    private final Membership membership;
    private final Gossip gossip;
    private final Writes writes;
    private final Extension extension;
    private final DatagramHandler handler;

    /**
     * An agent that has not started.
     *
     * @param roster the members that it knows from the start; it must be one of them
     * @param state the entries of {@link Scope#GROUP} and {@link Scope#SWARM} that it holds from the start
     * @param home its entries of {@link Scope#AGENT}, which never leave it
     * @param extension makes the second protocol that runs in this agent
     */
    public Agent(
            Identity identity,
            Settings settings,
            Host host,
            Toolkit tools,
            Roster roster,
            State state,
            State home,
            Extension.Factory extension) {
        this.settings = settings;
        HybridClock clock =
                new HybridClock(identity.lastVersion(), settings.gossip().driftNanosMax() / 1_000_000);
        SeededRandom random = new SeededRandom(identity.seed());
        this.local = new AgentContext(
                identity.member().id(), host, tools, random, settings.allowance(), roster, state, clock);
        this.extension = extension.of(local);
        this.membership = new Membership(local, settings.membership(), this.extension);
        this.gossip = new Gossip(local, settings.gossip(), membership, this.extension);
        this.writes = new Writes(local, settings, identity.signer(), gossip, this.extension, home);
        this.handler = new DatagramHandler(local, membership, gossip, this.extension);
    }

    // --- what happens to it ----------------------------------------------------------------------------------------

    /** Starts to gossip and to probe. An agent that knows no members joins the swarm through the seeds. */
    public void start(long nowNanos, SeedList seeds) {
        seeds(nowNanos, seeds);
        membership.start();
        gossip.start();
        extension.start();
        settle();
    }

    /** Takes a datagram whose sender does not tell what its wall clock shows. */
    public void receive(long nowNanos, Address from, byte[] bytes, int offset, int length) {
        receive(nowNanos, from, UNTOLD, bytes, offset, length);
    }

    /**
     * Takes a datagram. The agent ignores bytes that are no datagram of this protocol.
     *
     * @param sentMillis what the sender's wall clock showed, in milliseconds since the Unix epoch, or {@link #UNTOLD}
     */
    public void receive(long nowNanos, Address from, long sentMillis, byte[] bytes, int offset, int length) {
        local.now(nowNanos);
        DatagramReader datagram = local.tools().reader();
        Malformed malformed = datagram.read(bytes, offset, length);
        if (malformed != null) {
            local.observe(new Event.DatagramRefused(from, malformed));
        } else if (datagram.sender() == local.id()) {
            if (!local.lifecycle().leaving()) {
                membership.face(datagram, from);
                followUp();
            }
        } else if (local.lifecycle() != Lifecycle.LEFT && local.lifecycle() != Lifecycle.SILENT) {
            if (sentMillis > UNTOLD && sentMillis <= Version.MILLIS_MAX) {
                local.comparison().told(datagram.sender(), sentMillis);
                writes.mend();
            }
            if (finds(datagram)) {
                join(datagram.group());
            }
            handler.handle(datagram, from);
            boolean claimed = settle();
            boolean wrote = endKeys();
            if (claimed || wrote || datagram.news()) {
                followUp();
            }
        }
    }

    /** Does what the extension wants after an input. Returns whether it made claims about members. */
    private boolean settle() {
        boolean claimed = false;
        extension.settle();
        for (Wishes wishes = local.takeWishes(); wishes != null; wishes = local.takeWishes()) {
            wishes.entries().forEach(writes::write);
            wishes.claims().forEach(membership::claim);
            claimed |= !wishes.claims().isEmpty();
            extension.settle();
        }
        return claimed;
    }

    /** Returns whether this agent looks for a group, and the datagram answers it with members of one. */
    private boolean finds(DatagramReader datagram) {
        return local.group() == 0 && local.lifecycle() == Lifecycle.JOINING && welcomes(datagram);
    }

    /** Makes this agent a member of the group that answered, and tells the others. */
    private void join(long group) {
        if (!extension.entersGroup(group)) {
            local.changeGroup(group, local.roster());
        }
        if (group != 0) { // in a flat swarm the agent returns to members whose watermark it has
            local.state(local.state().carried(Scope.GROUP));
        }
        local.claim(local.self());
    }

    private static boolean welcomes(DatagramReader datagram) {
        List<Message> messages = datagram.messages();
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i) instanceof Message.Known) {
                return true;
            }
        }
        return false;
    }

    /**
     * Takes the news that the machine slept, or that its wall clock was set. The time of inputs counts sleep and never
     * goes back, as timers and leases need it. Versions need the wall clock, since other agents compare them with
     * theirs.
     *
     * @param sleptNanos how long the machine slept since the last input, or 0
     * @param wallAheadNanos how far the wall clock is now ahead of the time of inputs
     */
    public void clock(long nowNanos, long sleptNanos, long wallAheadNanos) {
        local.now(nowNanos);
        if (writes.clock(sleptNanos, wallAheadNanos)) {
            settle();
        }
    }

    /** Takes a timer that this agent asked for. */
    public void fire(long nowNanos, long token) {
        local.now(nowNanos);
        boolean silent = local.lifecycle() == Lifecycle.SILENT && Timer.kind(token) != Timer.TWIN;
        if (silent || local.lifecycle() == Lifecycle.LEFT) {
            return;
        }
        long turn = Timer.turn(token);
        switch (Timer.kind(token)) {
            case Timer.ROUND -> {
                writes.adoptAbandoned();
                gossip.round(turn);
            }
            case Timer.PROBE -> membership.prober().interval(turn);
            case Timer.PROBE_TIMEOUT -> membership.timeout(turn);
            case Timer.SUSPICION -> membership.suspicion(turn);
            case Timer.JOIN -> membership.discovery().join(turn);
            case Timer.HEAL -> membership.discovery().heal(turn);
            case Timer.LEAVE -> stop(turn);
            case Timer.TWIN -> membership.twin(turn);
            case Timer.ENDING -> writes.endNext(turn);
            default -> {
                if (Timer.kind(token) < Timer.EXTENSION) {
                    throw new IllegalArgumentException("no timer of this agent: " + token);
                }
                extension.fire(token);
                settle();
            }
        }
        endKeys();
        followUp();
    }

    /** Ends the keys that are due. Returns whether the agent wrote for that. */
    private boolean endKeys() {
        return gossip.merger().ending() != null && writes.endKeys();
    }

    /** Does what an input left to do: it tells what is new, and asks for what is missing. */
    private void followUp() {
        gossip.contents().ask();
        if (gossip.fresh()) {
            gossip.hasten();
        } else if (membership.fresh()) {
            gossip.hastenClaims();
        }
    }

    // --- what its application wants --------------------------------------------------------------------------------

    /** Returns whether a write may be taken now. If not, it would be refused as {@link Refusal#BUSY}. */
    public boolean ready() {
        return gossip.ready();
    }

    /** Writes a value of up to {@link Limits#valueBytesMax} bytes. */
    public Outcome put(long nowNanos, byte[] key, byte[] value, Scope scope) {
        return put(nowNanos, key, value, scope, null);
    }

    /**
     * Writes a value within a trace.
     *
     * @param context continues the trace at every agent that applies the entry; null without a trace
     */
    public Outcome put(long nowNanos, byte[] key, byte[] value, Scope scope, @Nullable CreationContext context) {
        local.now(nowNanos);
        return followedUp(writes.put(key, value, scope, context));
    }

    /** Deletes a key. It is gone for readers at once, and remembered as deleted for as long as the settings say. */
    public Outcome delete(long nowNanos, byte[] key, Scope scope) {
        return delete(nowNanos, key, scope, null);
    }

    /** Deletes a key within a trace. */
    public Outcome delete(long nowNanos, byte[] key, Scope scope, @Nullable CreationContext context) {
        local.now(nowNanos);
        return followedUp(writes.delete(key, scope, context));
    }

    /** Writes an entry that may end by itself. */
    public Outcome write(long nowNanos, EntryDraft draft, @Nullable CreationContext context) {
        return switch (write(nowNanos, List.of(draft), context)) {
            case JointOutcome.Written(List<Entry> entries) -> new Outcome.Written(entries.getFirst());
            case JointOutcome.Refused(Refusal reason, int _) -> new Outcome.Refused(reason);
        };
    }

    /**
     * Writes several entries together: all of them, or none.
     *
     * @param drafts of which no two have one key and one scope
     */
    public JointOutcome write(long nowNanos, List<EntryDraft> drafts, @Nullable CreationContext context) {
        local.now(nowNanos);
        return followedUp(writes.write(drafts, context));
    }

    private <T> T followedUp(T outcome) {
        settle();
        writes.endKeys();
        followUp();
        return outcome;
    }

    /**
     * Fetches the content of a reference, of any length. The host observes the end. Returns false if too many are being
     * fetched, or if there is no peer to ask.
     */
    public boolean fetch(long nowNanos, Entry reference) {
        local.now(nowNanos);
        return fetching(gossip.contents().fetch(reference));
    }

    /** Fetches the public key of a member in the same way, as {@link PublicKeyContent}. */
    public boolean fetchKey(long nowNanos, long member) {
        local.now(nowNanos);
        return fetching(gossip.contents().fetchKey(member));
    }

    private boolean fetching(boolean begun) {
        if (begun) {
            gossip.hasten(); // rounds ask again for what did not come, and those of a quiet agent are far apart
        }
        followUp();
        return begun;
    }

    /** Answers a query of another agent. */
    public void answer(long nowNanos, Inquiry inquiry, Bytes answer) {
        local.now(nowNanos);
        gossip.contents().answers().tell(inquiry, answer);
    }

    /** Asks a member again for its answer to a query of this agent, in case it got lost. */
    public void remind(long nowNanos, Inquiry inquiry, Member member) {
        local.now(nowNanos);
        gossip.contents().answers().remind(member.address(), inquiry.answerOf(member.id()));
    }

    /** Replaces the seeds. */
    public void seeds(long nowNanos, SeedList seeds) {
        local.now(nowNanos);
        extension.seeds(seeds);
        membership.discovery().seeds(seeds);
    }

    /** Returns the dead members that this agent waits for. A host with a disk keeps them for the agent's next life. */
    public List<Departure> dead() {
        return membership.discovery().dead();
    }

    /**
     * Lets a restarted agent wait for the dead members that it knew in its earlier life. The others may not know them
     * any more, since they may all have restarted.
     */
    public void await(long nowNanos, List<Departure> dead) {
        local.now(nowNanos);
        membership.await(dead);
        followUp();
    }

    /**
     * Declares that a dead member will not return, so that no agent waits for it. If it does return, it is a member
     * again.
     *
     * @return false if the member is alive, or unknown here
     */
    public boolean dismiss(long nowNanos, long member) {
        local.now(nowNanos);
        boolean dismissed = membership.dismiss(member);
        followUp();
        return dismissed;
    }

    /** Leaves the swarm. The others are told at once, and the agent stops a little later. */
    public void leave(long nowNanos) {
        local.now(nowNanos);
        if (local.lifecycle().leaving()) {
            return;
        }
        if (local.lifecycle() == Lifecycle.SILENT) {
            local.enter(Lifecycle.LEFT); // without a farewell, since its twin stays under the same name
            return;
        }
        membership.leave();
        extension.leave();
        local.schedule(settings.leaveNanos(), Timer.token(Timer.LEAVE, 1));
        followUp();
    }

    private void stop(long attempt) {
        if (extension.mayStop() || attempt >= LEAVE_ATTEMPTS) {
            local.enter(Lifecycle.LEFT);
        } else {
            local.schedule(settings.leaveNanos(), Timer.token(Timer.LEAVE, attempt + 1));
        }
    }

    /**
     * Reads a field of each part that most inputs need, and returns a number without meaning. A host of many agents calls it for
     * the next few in a row, so that the processor fetches them from memory together. Java has no instruction for that.
     */
    public int prefetch() {
        return local.prefetch() + gossip.prefetch() + membership.prefetch();
    }

    /** Returns the bits with which this agent will draw a member after so many other draws, for a host that prefetches it. */
    public long nextDraw(int after) {
        return local.random().peek(after);
    }

    // --- what it holds ---------------------------------------------------------------------------------------------

    public long id() {
        return local.id();
    }

    public Lifecycle lifecycle() {
        return local.lifecycle();
    }

    /** Returns the replicated entries, those of {@link Scope#GROUP} and {@link Scope#SWARM}. */
    public State state() {
        return local.state();
    }

    /** Returns which of these entries have ended, and must not be shown any more. */
    public KeyEnds ends() {
        return writes.ends();
    }

    /** Returns the entries of {@link Scope#AGENT}. */
    public State home() {
        return writes.home();
    }

    /** Returns the second protocol that runs in this agent. */
    public Extension extension() {
        return extension;
    }

    public Roster roster() {
        return local.roster();
    }

    /** Returns the last version that this agent gave or saw. A host keeps it for the agent's next life. */
    public long lastVersion() {
        return local.clock().last();
    }

    /**
     * Returns how many agents are known to hold an entry of this agent, or a later one of the same key. This agent
     * counts too. If they are fewer than wanted, it asks some others. Their answers count at the next call.
     */
    public int holders(long nowNanos, Entry entry, int wanted) {
        local.now(nowNanos);
        return gossip.witnesses().count(entry, wanted);
    }

    /**
     * Returns how far the group agrees on a key. It is null if there is no such entry, or if the settings do not ask
     * for it.
     */
    public Convergence.@Nullable Estimate convergence(Hash key) {
        Convergence convergence = gossip.convergence();
        Entry entry = local.state().get(key);
        return convergence == null || entry == null
                ? null
                : convergence.of(entry, local.wallNanos(), local.roster(), local.peers());
    }
}
