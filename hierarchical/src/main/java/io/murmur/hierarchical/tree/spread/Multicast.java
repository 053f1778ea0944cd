package io.murmur.hierarchical.tree.spread;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Job;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.spread.OutgoingBatch.Load;
import io.murmur.hierarchical.tree.wire.SpreadMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Reserve;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.ExpiryMark;
import io.murmur.protocol.wire.Message;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Multicasts updates along the tree. The writer sends an update to the nodes of its parent unit. They forward it to a
 * few nodes of every group in the top unit, and so on down to the members. Fan-out is bounded, and no agent is a single
 * point of failure. Jobs are acknowledged, retransmitted on timeout, and run at most once per agent.
 */
final class Multicast {
    private static final int DONE_MAX = 2_048;
    private static final int AWAITED_MAX = 256;
    /** Leaves 1/n of the limit free where further jobs may arrive in the same interval. */
    private static final int SPARE_DIVISOR = 10;
    /**
     * The fan-out of an overloaded node within its group, at the cost of one more hop. Nodes relay much, and ordinary
     * members almost nothing.
     */
    private static final int OVERLOAD_FANOUT = 4;
    /** The hop count of an entry whose path is unknown. Allows one more hop. */
    private static final int HOPS_UNKNOWN = 254;

    /** The jobs of one sender for an entry and level: this agent's own, and one that failed over to it. */
    private static final int JOBS_PER_SENDER = 2;

    /** The intervals that the writes of one input may take to send. */
    private static final int BURST_INTERVALS = 2;

    private final AgentContext local;
    private final SpreadSettings settings;
    private final Supplier<KnownTree> tree;
    private final Budget budget;
    private final UpdateRate rate;
    private final int timer;
    private final LinkedHashSet<Long> done = new LinkedHashSet<>();
    private final LinkedHashSet<Awaited> awaited = new LinkedHashSet<>();
    /** Null while there is nothing to send and no acknowledgement is outstanding. */
    private @Nullable MulticastQueue queue;
    /** Null until this agent writes. */
    private @Nullable OwnWrites written;
    /** The sequence number of the last job sent. */
    private int numbered;

    private long turn;
    private long dueNanos = Long.MAX_VALUE;

    /** A job that waits for an entry too large to travel with it. */
    private record Awaited(long key, long version, SpreadMessage.Carry carry, long sender) {}

    /**
     * Creates the multicast of one agent.
     *
     * @param tree the agent's current view of the tree
     * @param timer the timer kind to schedule
     */
    Multicast(
            AgentContext local,
            SpreadSettings settings,
            Supplier<KnownTree> tree,
            Budget budget,
            UpdateRate rate,
            int timer) {
        this.local = local;
        this.settings = settings;
        this.tree = tree;
        this.budget = budget;
        this.rate = rate;
        this.timer = timer;
    }

    /** Returns whether there is capacity for more entries. */
    boolean ready() {
        return (queue == null || !queue.isCongested()) && !hasBurst();
    }

    /**
     * Returns whether the writes of this input could overflow the queue, which only a slow repair would make up for. In
     * a tree of several groups, the {@link UpdateRate} stops them before.
     */
    private boolean hasBurst() {
        return written != null
                && tree.get().top() == 0
                && written.bytes() * Math.min(settings.fanout(), local.peers())
                        >= (long) BURST_INTERVALS * local.limiter().budget().payloadBytesMax();
    }

    /** Multicasts an entry that this agent wrote. */
    void spread(Entry entry) {
        written = written == null ? new OwnWrites() : written;
        written.add(load(entry, 0), rate.isStreaming(), local.nowNanos());
        if (Reserve.isUrgent(entry)) {
            spreadWritten(written);
        }
        schedule();
    }

    private void spreadWritten(OwnWrites due) {
        int top = tree.get().top();
        for (Load load : due.removeAll()) {
            if (top == 0) {
                run(load, new Job(0, 0, 1));
            } else {
                climb(load, top);
            }
        }
    }

    /**
     * Multicasts an entry that arrived from another group outside a multicast. This agent's entire group may lack it,
     * or its entire unit if the sender is in another.
     */
    void found(Entry entry, int hops, long sender, long group) {
        Load load = load(entry, hops);
        Directory unit = tree.get().directory(1);
        if (unit == null ? tree.get().member(1, sender) != null : unit.find(group) != null) {
            sendToGroup(load, 0);
        } else if (tree.get().top() > 0) {
            climb(load, 1);
        }
        schedule();
    }

    /**
     * Sends an entry to the nodes of the parent unit. If there is only one unit, this group's nodes have its directory
     * and share the work instead.
     */
    private void climb(Load load, int level) {
        if (tree.get().top() == 1) {
            sendToGroup(load, 1);
            return;
        }
        Descriptor unit = tree.get().unit(1);
        int starters =
                unit == null ? 0 : Math.min(settings.starters(), unit.nodes().size());
        for (int i = 0; i < starters; i++) {
            sendToNode(load, unit, i, new SpreadMessage.Carry(0, new Job(level, i, starters), 0, 0));
        }
        sendToGroup(load, 0);
    }

    /** Sends an entry to this group's nodes, each with its share of the group and, at level 1, of the unit. */
    private void sendToGroup(Load load, int level) {
        Descriptor group = tree.get().unit(0);
        int copies =
                group == null ? 0 : Math.min(settings.copies(), group.nodes().size());
        for (int i = 0; i < copies; i++) {
            int share = level == 0 ? 0 : i;
            sendToNode(
                    load,
                    group,
                    i,
                    new SpreadMessage.Carry(0, new Job(level, i, copies), share, level == 0 ? 0 : copies));
        }
    }

    private void sendToNode(Load load, @Nullable Descriptor group, int node, SpreadMessage.Carry carry) {
        Contact to = group == null ? null : group.node(node);
        if (to == null) {
            return;
        }
        if (to.id() == local.id()) {
            runWithGroupShare(load, carry);
        } else {
            send(new OutgoingBatch.Target(to, group, carry), load);
        }
    }

    /**
     * Handles a job. The datagram's entries have already been applied. The job runs only for those that this agent
     * holds as the current version, so that nothing unverified is relayed.
     */
    void receive(SpreadMessage.Carry carry, DatagramReader datagram, Reply reply) {
        queue().acknowledge(new SpreadMessage.CarryAck(carry.number()), reply);
        int entries = 0;
        Entry traced = null;
        for (int i = 0; i < datagram.size(); i++) {
            Message message = datagram.kind(i) == DatagramLayout.EXTENSION ? null : datagram.message(i);
            if (message instanceof Message.Push push) {
                entries++;
                traced = traced == null || push.context() != null ? push.entry() : traced;
                Entry held = local.state().get(push.entry().key());
                if (held != null && held.equals(push.entry()) && admits(held, carry, datagram.sender())) {
                    runWithGroupShare(load(held, push), carry);
                } else if ((held == null || push.entry().supersedes(held)) && ExpiryMark.isIn(datagram, push.entry())) {
                    Entry entry = push.entry(); // it waits for its record
                    await(
                            new Message.Offer(entry.key().prefix(), entry.version(), entry.owner()),
                            carry,
                            datagram.sender());
                }
            } else if (message instanceof Message.Offer offer) {
                entries++;
                await(offer, carry, datagram.sender());
            }
        }
        local.observe(new SpreadEvent.JobReceived(datagram.sender(), carry.job().level(), entries, traced));
        schedule();
    }

    /**
     * Returns whether to run a job for an entry that this agent has. Any member can send jobs for old entries, or ever
     * different ones for a new entry, and each would reach many agents.
     */
    private boolean admits(Entry entry, SpreadMessage.Carry carry, long sender) {
        if (rate.hasJustArrived() || done.contains(fingerprint(entry, carry.job()))) {
            return true;
        }
        if (!rate.isRecent(entry)) {
            return rate.isCatchingUp() && budget.isSpare();
        }
        long source = SplitMix64.mix(entry.hash().prefix(), sender, carry.job().level());
        return IntStream.range(0, JOBS_PER_SENDER).anyMatch(slot -> isFirst(source + slot));
    }

    private static long fingerprint(Entry entry, Job job) {
        return SplitMix64.next(entry.hash().prefix() ^ job.fingerprint());
    }

    private boolean isFirst(long fingerprint) {
        boolean first = done.add(fingerprint);
        if (done.size() > DONE_MAX) {
            done.removeFirst();
        }
        return first;
    }

    /** Handles a job's acknowledgement. */
    void onAck(SpreadMessage.CarryAck ack, long from) {
        if (queue != null) {
            queue.onAck(ack.number(), from);
            release(queue);
        }
    }

    /** Queues an entry that a peer requested while the budget was exhausted. */
    void postpone(Entry entry, long requester, Address at, @Nullable CreationContext context) {
        OutgoingBatch.Target target = new OutgoingBatch.Target(new Contact(requester, at), null, null);
        Entry record = local.expiryRecord(entry);
        if (record != null) { // even if it needs a datagram of its own
            queue().add(target, new Load(record, null, HOPS_UNKNOWN, null));
        }
        queue().add(target, new Load(entry, record, HOPS_UNKNOWN, context));
        schedule();
    }

    private void await(Message.Offer offer, SpreadMessage.Carry carry, long sender) {
        Entry held = held(offer.key());
        if (held == null || held.version() != offer.version()) {
            awaited.add(new Awaited(offer.key(), offer.version(), carry, sender));
        } else if (admits(held, carry, sender)) {
            runWithGroupShare(load(held, HOPS_UNKNOWN), carry);
        }
        if (awaited.size() > AWAITED_MAX) {
            Eviction.evictFromHeaviest(awaited, Awaited::sender);
        }
    }

    private @Nullable Entry held(long keyPrefix) {
        Entry[] found = new Entry[1];
        local.gossipedState().trie().forEachAt(DatagramLayout.DEPTH_MAX, keyPrefix, entry -> {
            if (entry.key().prefix() == keyPrefix) {
                found[0] = entry;
            }
        });
        return found[0];
    }

    /** Runs the jobs that were waiting for an entry. Returns whether there were any. */
    boolean arrived(Entry entry, int hops) {
        if (awaited.isEmpty()) {
            return false;
        }
        boolean started = false;
        for (Iterator<Awaited> all = awaited.iterator(); all.hasNext(); ) {
            Awaited each = all.next();
            if (each.key() == entry.key().prefix() && each.version() == entry.version()) {
                all.remove();
                runWithGroupShare(load(entry, hops), each.carry());
                started = true;
            }
        }
        schedule();
        return started;
    }

    private void runWithGroupShare(Load load, SpreadMessage.Carry carry) {
        Job job = carry.job();
        run(load, job);
        if (carry.copies() > 0 && job.level() > 0) {
            runOwnShare(load, carry);
        }
    }

    /** Covers this agent's share of its own child of the job's unit. */
    private void runOwnShare(Load load, SpreadMessage.Carry carry) {
        int level = carry.job().level();
        CreationContext context = load.context();
        boolean traced = context != null && paths(context).picksOwn(level);
        run(traced ? load : load.untraced(), new Job(level - 1, carry.copy(), carry.copies()));
    }

    private Load load(Entry entry, int hops) {
        return new Load(entry, local.expiryRecord(entry), hops, local.context(entry));
    }

    /** A job is traced only if its own copy of the entry is. An earlier copy may have come on another path. */
    private Load load(Entry held, Message.Push push) {
        CreationContext sent = push.context();
        CreationContext own = sent == null ? null : local.context(held);
        return new Load(held, local.expiryRecord(held), push.hops(), sent == null || own != null ? own : sent.next());
    }

    private TracedPaths paths(CreationContext context) {
        return new TracedPaths(tree.get(), local.roster().live(), context);
    }

    /** Queues a load. If the entry is too large for it, the context follows when the recipient requests the entry. */
    private void send(OutgoingBatch.Target target, Load load) {
        if (load.context() != null && !OutgoingBatch.fits(load.entry())) {
            var _ = isFirst(fingerprint(load.entry(), target.to().address()));
        }
        queue().add(target, load);
    }

    /** Returns whether an entry was offered to a peer on a traced path. */
    boolean owesContext(Entry entry, Address peer) {
        return done.contains(fingerprint(entry, peer));
    }

    private static long fingerprint(Entry entry, Address peer) {
        return SplitMix64.mix(entry.hash().prefix(), peer.high() ^ peer.low(), peer.port());
    }

    private void run(Load load, Job job) {
        if (!isFirst(fingerprint(load.entry(), job))) {
            return;
        }

        if (job.level() == 0) {
            members(load, job);
            return;
        }
        Directory directory = tree.get().directory(job.level());
        if (directory != null && directory.size() > 0) {
            groups(load, job, new Positions(directory, settings, load.entry()));
        } else {
            delegate(load, job);
        }
    }

    /** Forwards a job whose directory this agent lacks to a node of the highest unit whose directory it has. */
    private void delegate(Load load, Job job) {
        Descriptor above = tree.get().unit(tree.get().directories().size());
        if (above != null && above.level() > 1 && !above.nodes().isEmpty() && above.numberOf(local.id()) < 0) {
            int node = job.base() % above.nodes().size();
            sendToNode(load, above, node, new SpreadMessage.Carry(0, job, 0, 0));
        }
    }

    private void groups(Load load, Job job, Positions positions) {
        int children = fanout(job.level());
        for (int child = 0; child < children; child++) {
            int position = job.position(child);
            if (position >= positions.count()) {
                return;
            }
            Job share = job.share(child, children);
            Contact at = positions.at(position);
            if (at == null) {
                groups(load, share, positions);
            } else {
                int copy = positions.copy(position);
                SpreadMessage.Carry carry = new SpreadMessage.Carry(0, share, copy, positions.copies(position));
                if (at.id() == local.id()) {
                    share(load, carry, positions.group(position), share.base() < positions.count());
                } else {
                    CreationContext context = load.context();
                    boolean traced = context != null && paths(context).leadsThrough(positions, position, share);
                    sendToNode(
                            traced ? load : load.untraced(),
                            positions.group(position),
                            positions.node(position),
                            carry);
                }
            }
        }
    }

    /**
     * Returns the fan-out of a job. Below the top, a relay leaves capacity for a higher-level job in the same interval.
     */
    private int fanout(int level) {
        int max = settings.fanout();
        return level < tree.get().top() ? max - max / SPARE_DIVISOR : max;
    }

    /**
     * Handles a position that maps to this agent. It covers its own group, and delegates the rest of the job to another
     * node to balance the load.
     */
    private void share(Load load, SpreadMessage.Carry carry, Descriptor group, boolean more) {
        runOwnShare(load, carry);
        int nodes = group.nodes().size();
        if (more && nodes > 1) {
            int own = group.numberOf(local.id());
            int other = (own + Math.max(1, carry.copies())) % nodes;
            int node = other == own ? (other + 1) % nodes : other;
            sendToNode(load, group, node, new SpreadMessage.Carry(0, carry.job(), 0, 0));
        } else if (more) {
            run(load, carry.job());
        }
    }

    private void members(Load load, Job job) {
        members(load, job, local.roster().withoutDeparted());
    }

    /**
     * Positions count live members, because agents that joined at different times know different departed ones.
     * Announcements reach the members that are missed where rosters still differ, or on the last hop, which carries no
     * job and is not acknowledged.
     */
    private void members(Load load, Job job, Roster roster) {
        Descriptor group = tree.get().top() > 0 ? tree.get().unit(0) : null;
        int children = queue().isBehind() ? OVERLOAD_FANOUT : settings.fanout();
        for (int child = 0; child < children; child++) {
            int position = job.position(child);
            if (position >= roster.slots()) {
                return;
            }
            Job share = job.share(child, children);
            Member member = roster.at(position);
            if (member == null || !needs(member, group)) {
                members(load, share, roster);
            } else {
                boolean last = share.position(0) >= roster.slots();
                SpreadMessage.Carry carry = last ? null : new SpreadMessage.Carry(0, share, 0, 0);
                Contact to = new Contact(member.id(), member.address());
                send(new OutgoingBatch.Target(to, null, carry), load);
            }
        }
    }

    /**
     * Returns whether a member needs the entry. The group's nodes are skipped, because they receive a copy from
     * outside.
     */
    private boolean needs(Member member, @Nullable Descriptor group) {
        return member.id() != local.id() && (group == null || group.numberOf(member.id()) < 0);
    }

    void fire(long firedTurn) {
        if (firedTurn == turn) {
            if (written != null && written.dueNanos() <= Math.max(dueNanos, local.nowNanos())) {
                spreadWritten(written);
            }
            dueNanos = Long.MAX_VALUE;
            if (queue != null) {
                queue.send();
            }
            schedule();
        }
    }

    private MulticastQueue queue() {
        if (queue == null) {
            queue = new MulticastQueue(local, settings, budget, rate, numbered);
        }
        return queue;
    }

    private void release(MulticastQueue idle) {
        if (idle.isIdle()) {
            numbered = idle.lastNumber();
            queue = null;
        }
    }

    private void schedule() {
        if (queue != null) {
            release(queue);
        }
        long delay = queue == null ? Long.MAX_VALUE : queue.delayNanos();
        if (written != null && written.dueNanos() != Long.MAX_VALUE) {
            delay = Math.clamp(written.dueNanos() - local.nowNanos(), 0, delay);
        }
        if (delay != Long.MAX_VALUE && local.nowNanos() + delay < dueNanos) {
            dueNanos = local.nowNanos() + delay;
            local.schedule(delay, Timer.token(timer, ++turn));
        }
    }
}
