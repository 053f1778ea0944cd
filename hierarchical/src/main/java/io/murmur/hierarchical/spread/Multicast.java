package io.murmur.hierarchical.spread;

import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.tree.Job;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.wire.SpreadMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries updates along the tree. A writer gives its update to nodes of the unit above it. These give it to some nodes
 * of every group of the highest unit, these to theirs, and so on down to the members. No agent sends more than its
 * share, and no single agent is needed. Every job is answered, and sent again if not. An agent runs each job once.
 */
final class Multicast {
    private static final int REMEMBERED_MAX = 2_048;
    private static final int AWAITED_MAX = 256;
    /** One part of this many of the limit stays free where more jobs may come in the same interval. */
    private static final int SPARE_DIVISOR = 10;
    /**
     * An overloaded node hands its part of the group to so many members, at the cost of one more hop. The nodes of a
     * group have much to relay, its other members hardly anything.
     */
    private static final int RELIEF = 4;
    /** The hops of an entry if it is not known how far it has come. It leaves room for one more. */
    private static final int HOPS_UNKNOWN = 254;

    private final AgentContext local;
    private final SpreadSettings settings;
    private final Supplier<KnownTree> tree;
    private final Budget budget;
    private final int timer;
    private final LinkedHashSet<Long> done = new LinkedHashSet<>();
    private final LinkedHashSet<Awaited> awaited = new LinkedHashSet<>();
    /** Null while there is nothing to send or to wait for. */
    private @Nullable MulticastQueue queue;
    /** The number of the last job that was sent. */
    private int numbered;

    private long turn;
    private long dueNanos = Long.MAX_VALUE;

    /** An entry that was too long to come along with its job. */
    private record Awaited(long key, long version, SpreadMessage.Carry carry) {}

    /**
     * The multicast of one agent.
     *
     * @param tree what the agent knows of the tree
     * @param budget what it may send
     * @param timer the kind of the timers to ask for
     */
    Multicast(AgentContext local, SpreadSettings settings, Supplier<KnownTree> tree, Budget budget, int timer) {
        this.local = local;
        this.settings = settings;
        this.tree = tree;
        this.budget = budget;
        this.timer = timer;
    }

    /** Returns whether more entries may be added. */
    boolean ready() {
        return queue == null || queue.size() < settings.waitingMax();
    }

    // --- where an update begins ------------------------------------------------------------------------------------

    /** Spreads an entry that this agent wrote. */
    void spread(Entry entry) {
        int top = tree.get().top();
        if (top == 0) {
            run(entry, 0, new Job(0, 0, 1));
        } else {
            climb(entry, 0, top);
        }
        plan();
    }

    /**
     * Spreads an entry that came from an agent of another group. This agent's whole group may lack it. If the other
     * group is not in the same unit, the whole unit may.
     */
    void found(Entry entry, int hops, long group) {
        Directory unit = tree.get().directory(1);
        if (unit != null && unit.find(group) != null) {
            tellGroup(entry, hops, 0);
        } else if (tree.get().top() > 0) {
            climb(entry, hops, 1);
        }
        plan();
    }

    /**
     * Gives an entry to nodes of the unit above. If there is only one unit, the nodes of this agent's group know all of
     * it, and share the work.
     */
    private void climb(Entry entry, int hops, int level) {
        if (tree.get().top() == 1) {
            tellGroup(entry, hops, 1);
            return;
        }
        Descriptor unit = tree.get().unit(1);
        int starters =
                unit == null ? 0 : Math.min(settings.starters(), unit.nodes().size());
        for (int i = 0; i < starters; i++) {
            tell(entry, hops, unit, i, new SpreadMessage.Carry(0, new Job(level, i, starters), 0, 0));
        }
        tellGroup(entry, hops, 0);
    }

    /**
     * Gives an entry to the nodes of this agent's group, each with its share of the group. At level 1 each also gets
     * its share of the unit.
     */
    private void tellGroup(Entry entry, int hops, int level) {
        Descriptor group = tree.get().unit(0);
        int copies =
                group == null ? 0 : Math.min(settings.copies(), group.nodes().size());
        for (int i = 0; i < copies; i++) {
            int share = level == 0 ? 0 : i;
            tell(
                    entry,
                    hops,
                    group,
                    i,
                    new SpreadMessage.Carry(0, new Job(level, i, copies), share, level == 0 ? 0 : copies));
        }
    }

    private void tell(Entry entry, int hops, @Nullable Descriptor group, int node, SpreadMessage.Carry carry) {
        Contact to = group == null ? null : group.node(node);
        if (to == null) {
            return;
        }
        if (to.id() == local.id()) {
            carryOn(entry, hops, carry);
        } else {
            queue().add(new OutgoingBatch.Target(to, group, carry), entry, hops);
        }
    }

    // --- jobs ------------------------------------------------------------------------------------------------------

    /** Takes a job. The entries of its datagram are part of the state by now. */
    void receive(SpreadMessage.Carry carry, DatagramReader datagram, Reply reply) {
        queue().answer(new SpreadMessage.Carried(carry.number()), reply);
        int entries = 0;
        for (Message message : datagram.messages()) {
            if (message instanceof Message.Push push) {
                entries++;
                Entry held = local.state().get(push.entry().key());
                if (held != null && held.equals(push.entry())) {
                    carryOn(held, push.hops(), carry);
                }
            } else if (message instanceof Message.Offer offer) {
                entries++;
                await(offer, carry);
            }
        }
        local.observe(new SpreadEvent.Carried(datagram.sender(), carry.job().level(), entries));
        plan();
    }

    /** Takes the answer to a job. */
    void answered(SpreadMessage.Carried answer) {
        if (queue != null) {
            queue.answered(answer.number());
            release(queue);
        }
    }

    /** Sends an entry later to a peer that asked for it when there was no room. */
    void postpone(Entry entry, long asker, Address at) {
        queue().add(new OutgoingBatch.Target(new Contact(asker, at), null, null), entry, HOPS_UNKNOWN);
        plan();
    }

    private void await(Message.Offer offer, SpreadMessage.Carry carry) {
        Entry held = held(offer.key());
        if (held != null && held.version() == offer.version()) {
            carryOn(held, HOPS_UNKNOWN, carry);
        } else {
            awaited.add(new Awaited(offer.key(), offer.version(), carry));
            trim(awaited, AWAITED_MAX);
        }
    }

    private @Nullable Entry held(long keyPrefix) {
        Entry[] found = new Entry[1];
        local.state().trie().forEachAt(DatagramLayout.DEPTH_MAX, keyPrefix, entry -> {
            if (entry.key().prefix() == keyPrefix) {
                found[0] = entry;
            }
        });
        return found[0];
    }

    /** Takes an entry that jobs may have waited for. Returns whether some did. */
    boolean arrived(Entry entry, int hops) {
        if (awaited.isEmpty()) {
            return false;
        }
        boolean begun = false;
        for (Iterator<Awaited> all = awaited.iterator();
                all.hasNext(); ) {
            Awaited each = all.next();
            if (each.key() == entry.key().prefix() && each.version() == entry.version()) {
                all.remove();
                carryOn(entry, hops, each.carry());
                begun = true;
            }
        }
        plan();
        return begun;
    }

    private void carryOn(Entry entry, int hops, SpreadMessage.Carry carry) {
        Job job = carry.job();
        run(entry, hops, job);
        if (carry.copies() > 0 && job.level() > 0) {
            run(entry, hops, new Job(job.level() - 1, carry.copy(), carry.copies()));
        }
    }

    private void run(Entry entry, int hops, Job job) {
        if (!done.add(SplitMix64.next(entry.hash().prefix() ^ job.mark()))) {
            return;
        }
        trim(done, REMEMBERED_MAX);
        if (job.level() == 0) {
            members(entry, hops, job);
            return;
        }
        Directory directory = tree.get().directory(job.level());
        if (directory != null && directory.size() > 0) {
            groups(entry, hops, job, new Positions(directory, settings, entry));
        } else {
            pass(entry, hops, job);
        }
    }

    private static void trim(Collection<?> oldestFirst, int max) {
        while (oldestFirst.size() > max) {
            Iterator<?> oldest = oldestFirst.iterator();
            oldest.next();
            oldest.remove();
        }
    }

    /** Passes a job on whose unit this agent does not know, to a node in between that knows more. */
    private void pass(Entry entry, int hops, Job job) {
        Descriptor above = tree.get().unit(tree.get().directories().size());
        if (above != null && above.level() > 1 && !above.nodes().isEmpty() && above.numberOf(local.id()) < 0) {
            int node = job.base() % above.nodes().size();
            tell(entry, hops, above, node, new SpreadMessage.Carry(0, job, 0, 0));
        }
    }

    private void groups(Entry entry, int hops, Job job, Positions positions) {
        int children = children(job.level());
        for (int child = 0; child < children; child++) {
            int position = job.position(child);
            if (position >= positions.count()) {
                return;
            }
            Job share = job.share(child, children);
            Contact at = positions.at(position);
            if (at == null) {
                groups(entry, hops, share, positions);
            } else {
                int copy = positions.copy(position);
                SpreadMessage.Carry carry = new SpreadMessage.Carry(0, share, copy, positions.copies(position));
                if (at.id() == local.id()) {
                    share(entry, hops, carry, positions.group(position), share.base() < positions.count());
                } else {
                    tell(entry, hops, positions.group(position), positions.node(position), carry);
                }
            }
        }
    }

    /**
     * Returns to how many agents a job is dealt out. Below the top, a relay may get a job for a higher unit in the same
     * interval, and leaves room for that.
     */
    private int children(int level) {
        int most = settings.payloadsMax();
        return level < tree.get().top() ? most - most / SPARE_DIVISOR : most;
    }

    /**
     * Carries out a position that this agent itself stands at. It covers its own group, and hands the rest of the job
     * to another node of the group, since it has enough to do.
     */
    private void share(Entry entry, int hops, SpreadMessage.Carry carry, Descriptor group, boolean more) {
        run(entry, hops, new Job(carry.job().level() - 1, carry.copy(), carry.copies()));
        int nodes = group.nodes().size();
        if (more && nodes > 1) {
            int own = group.numberOf(local.id());
            int other = (own + Math.max(1, carry.copies())) % nodes;
            int node = other == own ? (other + 1) % nodes : other;
            tell(entry, hops, group, node, new SpreadMessage.Carry(0, carry.job(), 0, 0));
        } else if (more) {
            run(entry, hops, carry.job());
        }
    }

    private void members(Entry entry, int hops, Job job) {
        Roster roster = local.roster();
        Descriptor group = tree.get().top() > 0 ? tree.get().unit(0) : null;
        int children = queue().isBehind() ? RELIEF : settings.payloadsMax();
        for (int child = 0; child < children; child++) {
            int position = job.position(child);
            if (position >= roster.places()) {
                return;
            }
            Job share = job.share(child, children);
            Member member = roster.at(position);
            if (member == null || !needs(member, group)) {
                members(entry, hops, share);
            } else {
                boolean last = share.position(0) >= roster.places();
                SpreadMessage.Carry carry = last ? null : new SpreadMessage.Carry(0, share, 0, 0);
                Contact to = new Contact(member.id(), member.address());
                queue().add(new OutgoingBatch.Target(to, null, carry), entry, hops);
            }
        }
    }

    /**
     * Returns whether this member still has to be told. Nodes of the group are skipped, since they get a copy from
     * outside.
     */
    private boolean needs(Member member, @Nullable Descriptor group) {
        return member.status().live()
                && member.id() != local.id()
                && (group == null || group.numberOf(member.id()) < 0);
    }

    // --- time ------------------------------------------------------------------------------------------------------

    /** Takes a timer. */
    void fire(long firedTurn) {
        if (firedTurn == turn) {
            dueNanos = Long.MAX_VALUE;
            if (queue != null) {
                queue.send();
            }
            plan();
        }
    }

    private MulticastQueue queue() {
        if (queue == null) {
            queue = new MulticastQueue(local, settings, budget, numbered);
        }
        return queue;
    }

    private void release(MulticastQueue idle) {
        if (idle.isIdle()) {
            numbered = idle.numbered();
            queue = null;
        }
    }

    private void plan() {
        if (queue != null) {
            release(queue);
        }
        long delay = queue == null ? Long.MAX_VALUE : queue.delayNanos();
        if (delay != Long.MAX_VALUE && local.nowNanos() + delay < dueNanos) {
            dueNanos = local.nowNanos() + delay;
            local.schedule(delay, Timer.token(timer, ++turn));
        }
    }
}
