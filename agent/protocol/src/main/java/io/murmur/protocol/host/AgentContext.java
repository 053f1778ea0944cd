package io.murmur.protocol.host;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.HybridClock;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * What the parts of one agent share: its identity, its roster and state, the time of the current input, its random
 * numbers, and its way to the host. All that it sends passes a {@link SendLimiter}.
 */
public final class AgentContext {
    private static final int DRAWS_MAX = 64;
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final Host host;
    private final Toolkit tools;
    private final SeededRandom random;
    private final HybridClock clock;
    private final SendLimiter limiter;
    private final long id;
    private long group;
    private Roster roster;
    private State state;
    private long nowNanos;
    private Lifecycle lifecycle = Lifecycle.NEW;

    /** Null while the extension asks for nothing. */
    private @Nullable Wishes wishes;

    /** Null until something is known of a wall clock. Until then the time of inputs is the wall clock's. */
    private @Nullable ClockComparison comparison;

    /** Null until a long link is opened. */
    private @Nullable LongLinks links;

    /** Null until an entry comes with a creation context. */
    private @Nullable CreationContexts contexts;

    /**
     * The context of an agent that has not started.
     *
     * @param id the agent's identifier
     * @param allowance the limit on datagrams
     * @param roster the members that the agent knows; it must be one of them
     * @param state the state to begin with
     * @param clock gives versions; it must be ahead of every version that this agent ever gave
     */
    public AgentContext(
            long id,
            Host host,
            Toolkit tools,
            SeededRandom random,
            Allowance allowance,
            Roster roster,
            State state,
            HybridClock clock) {
        this.id = id;
        this.host = host;
        this.tools = tools;
        this.random = random;
        this.roster = roster;
        this.state = state;
        this.clock = clock;
        this.limiter = new SendLimiter(this, allowance);
    }

    // --- the agent and its group -----------------------------------------------------------------------------------

    public long id() {
        return id;
    }

    /** Returns the group of this agent, or 0. The roster lists this group, and is compared with its members only. */
    public long group() {
        return group;
    }

    /**
     * Makes this agent a member of another group. The state stays as it is, which is right for a founder, and for a
     * group that splits. An agent that joins others brings only what {@link State#carried} leaves of its state.
     *
     * @param members the members of that group; this agent must be one of them
     */
    public void changeGroup(long next, Roster members) {
        group = next;
        roster = members;
    }

    public Lifecycle lifecycle() {
        return lifecycle;
    }

    /** Enters another stage of life. */
    public void enter(Lifecycle next) {
        if (lifecycle != next) {
            lifecycle = next;
            observe(new Event.LifecycleChanged(next));
        }
    }

    // --- members ---------------------------------------------------------------------------------------------------

    /** Returns this agent as its own roster lists it. */
    public Member self() {
        Member self = roster.find(id);
        if (self == null) {
            throw new IllegalStateException("an agent's roster always holds the agent");
        }
        return self;
    }

    public Roster roster() {
        return roster;
    }

    /** Takes a claim about a member into the roster. */
    public void believe(Member claim) {
        roster = tools.transitions().apply(roster, claim);
    }

    /** Removes a member that has been gone for long from the roster. */
    public void forget(long member) {
        roster = roster.without(member);
    }

    /**
     * Makes a claim about a member in this agent's name. It is believed at the end of the current input, and then told
     * to the other members.
     */
    public void claim(Member member) {
        wishes().claims().add(member);
    }

    private Wishes wishes() {
        Wishes known = wishes;
        if (known == null) {
            known = new Wishes();
            wishes = known;
        }
        return known;
    }

    /** Returns the claims and entries that were asked for since the last call, or null. */
    public @Nullable Wishes takeWishes() {
        Wishes made = wishes;
        wishes = null;
        return made;
    }

    /** Returns the number of live members beside this agent. */
    public int peers() {
        return roster.live() - (lifecycle.leaving() ? 0 : 1);
    }

    /** Returns a random live member other than this agent, or null if there is none. */
    public @Nullable Member randomPeer() {
        for (int attempt = 0; attempt < DRAWS_MAX && peers() > 0; attempt++) {
            Member member = roster.draw(random.nextLong());
            if (isPeer(member)) {
                return member;
            }
        }
        return peers() > 0 ? nextPeer(random.nextInt(roster.places())) : null;
    }

    /** Returns the first live peer from a place on. After a partition there may be few of them among many dead. */
    private @Nullable Member nextPeer(int first) {
        int places = roster.places();
        for (int i = 0; i < places; i++) {
            Member member = roster.at((first + i) % places);
            if (isPeer(member)) {
                return member;
            }
        }
        return null;
    }

    private boolean isPeer(@Nullable Member member) {
        return member != null && member.id() != id && member.status().live();
    }

    // --- state -----------------------------------------------------------------------------------------------------

    /**
     * Asks for an entry in this agent's name. It is written at the end of the current input, or not at all if there is no
     * room.
     *
     * @param value null to delete the key
     */
    public void write(Bytes key, @Nullable Bytes value) {
        wishes().entries().add(new Wishes.EntryWish(key, value));
    }

    public State state() {
        return state;
    }

    public void state(State next) {
        state = next;
    }

    /** Returns the hash of the state. */
    public Hash root() {
        return root(Scope.GROUP);
    }

    /** Returns the hash of the entries that reach so far. */
    public Hash root(Scope reach) {
        return state.root(reach, tools.hasher());
    }

    /** Remembers the creation context to pass on with an entry, if it has one. */
    public void rememberContext(Entry entry, @Nullable CreationContext context) {
        if (context == null) {
            return;
        }
        CreationContexts known = contexts;
        if (known == null) {
            known = new CreationContexts();
            contexts = known;
        }
        known.put(entry, context);
    }

    /** Returns the creation context to pass on with an entry. It is null if there was none, or if it is forgotten. */
    public @Nullable CreationContext context(Entry entry) {
        return contexts == null ? null : contexts.of(entry);
    }

    // --- time ------------------------------------------------------------------------------------------------------

    /** Begins an input. Time never goes back, whatever the host says. */
    public void now(long nanos) {
        if (nanos > nowNanos) {
            nowNanos = nanos;
        }
    }

    /** Returns the time of the current input in nanoseconds. Timers, leases and durations use it. */
    public long nowNanos() {
        return nowNanos;
    }

    /**
     * Returns the wall clock's time in nanoseconds since the Unix epoch. Versions use it, and all times that agents
     * tell each other. If the wall clock is known to be wrong, this is the time of the other members. It may go back.
     */
    public long wallNanos() {
        return comparison == null ? nowNanos : comparison.wallNanos();
    }

    /** Returns the same as {@link #wallNanos} in milliseconds. */
    public long nowMillis() {
        return wallNanos() / NANOS_PER_MILLI;
    }

    /** Returns how far the wall clock is ahead of the time of inputs, whether it is right or wrong. */
    public long wallAheadNanos() {
        return comparison == null ? 0 : comparison.wallAheadNanos();
    }

    /** Returns how the wall clock compares with those of other members. */
    public ClockComparison comparison() {
        ClockComparison known = comparison;
        if (known == null) {
            known = new ClockComparison(this, clock.driftMillisMax() * NANOS_PER_MILLI);
            comparison = known;
        }
        return known;
    }

    /** Returns the same as {@link #comparison}, or null while nothing is known of other clocks. */
    public @Nullable ClockComparison knownComparison() {
        return comparison;
    }

    /** Returns the clock that gives versions to this agent's writes. */
    public HybridClock clock() {
        return clock;
    }

    // --- the host --------------------------------------------------------------------------------------------------

    /** Reads a field of each part, so that the processor fetches it. The result means nothing. */
    public int prefetch() {
        return (int) id + limiter.prefetch() + (contexts == null ? 0 : 1);
    }

    public Toolkit tools() {
        return tools;
    }

    public SeededRandom random() {
        return random;
    }

    public void observe(Event event) {
        host.observe(event);
    }

    /** Returns the program that runs this agent. */
    public Host host() {
        return host;
    }

    public void schedule(long delayNanos, long token) {
        host.schedule(delayNanos, token);
    }

    /** Returns the content with this hash, or null if the host does not keep it. */
    public @Nullable Bytes content(Hash content) {
        return host.content(content);
    }

    // --- sending ---------------------------------------------------------------------------------------------------

    /** Returns the limit on what this agent sends. */
    public SendLimiter limiter() {
        return limiter;
    }

    /**
     * Begins a datagram to a member of this agent's group. It takes no entries if the limit on datagrams with entries
     * is reached.
     */
    public DatagramWriter open(Address to) {
        DatagramWriter datagram = host.lend(to).header(id, group, roster.digest(), state.watermark(), Hash.ZERO);
        return limiter.takesEntries() ? datagram : datagram.withoutEntries();
    }

    /** Begins a datagram to an agent with which this one shares the entries that reach so far. */
    public DatagramWriter open(Address to, Scope reach) {
        return open(to).reach(reach);
    }

    /** Sends the open datagram. Returns false if there is no room for it in this interval. */
    public boolean send(Address to, DatagramWriter datagram) {
        return limiter.take(datagram.carriesEntries()) && pass(to, datagram);
    }

    /** Sends one message to a member of this agent's group, in a datagram of its own. */
    public boolean send(Address to, Message message) {
        return send(to, message, Scope.GROUP);
    }

    /**
     * Sends one message in a datagram of its own to an agent with which this one shares the entries that reach so far.
     */
    public boolean send(Address to, Message message, Scope reach) {
        DatagramWriter datagram = open(to, reach);
        return datagram.write(message) && send(to, datagram);
    }

    /** Sends the open datagram, which asks for entries. It may take the room that is kept for entries that wait. */
    public boolean sendRequest(Address to, DatagramWriter datagram) {
        return limiter.take(true) && pass(to, datagram);
    }

    /** Sends the open datagram, which must not wait for others. It may take the room that is kept for such. */
    public boolean sendUrgent(Address to, DatagramWriter datagram) {
        return limiter.takeUrgent() && pass(to, datagram);
    }

    /** Sends one message that must not wait for others, in a datagram of its own. */
    public boolean sendUrgent(Address to, Message message) {
        DatagramWriter datagram = open(to);
        return datagram.write(message) && sendUrgent(to, datagram);
    }

    /** Sends the open datagram to an agent that uses this agent's key. A silent agent sends nothing else. */
    public boolean sendToTwin(Address to, DatagramWriter datagram) {
        return limiter.take(false) && handOver(to, datagram);
    }

    private boolean pass(Address to, DatagramWriter datagram) {
        return lifecycle != Lifecycle.SILENT && handOver(to, datagram);
    }

    /**
     * Hands the datagram to the host. Only a datagram with a message about the state needs the root, which is costly.
     */
    private boolean handOver(Address to, DatagramWriter datagram) {
        if (datagram.carriesEntries()) {
            limiter.countEntries();
        }
        if (datagram.tellsRoot()) {
            datagram.state(state.watermark(), root(datagram.reach()));
        }
        host.send(to, datagram);
        return true;
    }

    /**
     * Opens an exchange with an agent of any group, a long link. Both find and repair what differs between them in the
     * entries of the whole swarm. Gossip takes the answer.
     */
    public void openLink(Address to, long peer) {
        LongLinks known = links;
        if (known == null) {
            known = new LongLinks();
            links = known;
        }
        send(to, new Message.Digest(known.open(peer, random, nowNanos)), Scope.SWARM);
    }

    /** Takes the answer to a long link. Returns how long it took in nanoseconds, or -1 if no such link is open. */
    public long closeLink(int exchange, long peer) {
        return links == null ? -1 : links.close(exchange, peer, nowNanos);
    }
}
