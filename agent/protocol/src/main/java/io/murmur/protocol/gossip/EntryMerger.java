package io.murmur.protocol.gossip;

import io.murmur.protocol.ending.EndNote;
import io.murmur.protocol.ending.EndingKeys;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.Ignorance;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Merges received entries into the state. It judges each entry, applies the new ones in one step, and hands them to the
 * rumours.
 */
public final class EntryMerger {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final AgentContext local;
    private final GossipSettings settings;
    private final Rumours rumours;
    private final Watermarks watermarks;
    private final ContentFetcher contents;
    private final @Nullable Convergence convergence;
    private final Extension extension;
    private @Nullable DeliveryDelay deliveryDelay;
    private @Nullable FullState fullState;
    /** Null until this agent holds a key that ends by itself. */
    private @Nullable EndingKeys ending;

    private boolean learnt;

    EntryMerger(
            AgentContext local,
            GossipSettings settings,
            Rumours rumours,
            Watermarks watermarks,
            ContentFetcher contents,
            @Nullable Convergence convergence,
            Extension extension) {
        this.local = local;
        this.settings = settings;
        this.rumours = rumours;
        this.watermarks = watermarks;
        this.contents = contents;
        this.convergence = convergence;
        this.extension = extension;
    }

    /**
     * Merges the entries of a datagram. This comes before anything else that the datagram says.
     *
     * @param reach how far an entry must reach to be shared with the sender; the others are ignored
     */
    public void take(DatagramReader datagram, Scope reach) {
        List<Message.Push> fresh = List.of();
        long watermark = watermarks.meet(datagram, reach);
        for (int i = 0; i < datagram.size(); i++) {
            if (datagram.message(i) instanceof Message.Push push
                    && admit(push, fresh, watermark, datagram.sender(), reach)) {
                fresh = with(fresh, push);
            }
        }
        learnt = !fresh.isEmpty();
        if (learnt) {
            merge(entries(fresh), watermark);
            for (Message.Push push : fresh) {
                if (fresh.size() == 1 || holds(push.entry())) {
                    applied(push, datagram, reach);
                } else {
                    ignored(push, datagram.sender(), Ignorance.STALE);
                }
            }
        }
    }

    private static List<Entry> entries(List<Message.Push> pushes) {
        List<Entry> entries = new ArrayList<>(pushes.size());
        for (Message.Push push : pushes) {
            entries.add(push.entry());
        }
        return entries;
    }

    /**
     * Returns whether the state holds this very entry. It does not if the datagram also brought a later version, or if
     * there was no room beside the others.
     */
    private boolean holds(Entry entry) {
        return entry.equals(local.state().get(entry.key()));
    }

    /**
     * Merges an entry that came in fragments.
     *
     * @param last the datagram with the last fragment
     */
    void take(Message.Push whole, DatagramReader last, Scope reach) {
        long watermark = watermarks.meet(last, reach);
        if (admit(whole, List.of(), watermark, last.sender(), reach)) {
            merge(List.of(whole.entry()), watermark);
            applied(whole, last, reach);
        }
    }

    /** Returns the measured delay of news. */
    DeliveryDelay deliveryDelay() {
        DeliveryDelay known = deliveryDelay;
        if (known == null) {
            known = new DeliveryDelay(local, settings);
            deliveryDelay = known;
        }
        return known;
    }

    /** Returns whether news keeps coming straight from writers. */
    boolean streaming() {
        return deliveryDelay != null && deliveryDelay.streaming();
    }

    /**
     * Returns whether the state had no room for an entry lately, and has none yet. Then this agent cannot hold all that
     * the others do.
     */
    boolean full() {
        return fullState != null && fullState.holds(local.state(), local.nowNanos(), settings);
    }

    /** Returns whether the current datagram brought a new entry. */
    boolean learnt(DatagramReader datagram) {
        return datagram.news() && learnt;
    }

    /** Merges an entry that this agent wrote. */
    void wrote(Entry entry, @Nullable CreationContext context) {
        merge(List.of(entry), Version.NEVER);
        local.rememberContext(entry, context);
        if (convergence != null) {
            convergence.applied(entry, local.nowNanos());
        }
        extension.learnt(entry);
        ends(entry);
        local.observe(new Event.EntryWritten(entry, context));
    }

    /** Returns what ends keys here, or null if no key ends by itself. */
    public @Nullable EndingKeys ending() {
        return ending;
    }

    /** Learns which keys end among those that the agent holds from the start. */
    void restored() {
        local.state().trie().forEach(this::ends);
    }

    private void ends(Entry entry) {
        EndingKeys known = ending;
        if (known == null && EndNote.is(entry)) {
            EndingKeys.Terms terms = new EndingKeys.Terms(settings.driftNanosMax(), settings.tombstoneNanos());
            known = new EndingKeys(local, terms, watermarks);
            ending = known;
        }
        if (known != null) {
            known.learnt(entry);
        }
    }

    private void merge(List<Entry> fresh, long theirWatermark) {
        local.state(local.tools()
                .transitions()
                .apply(local.state(), fresh, theirWatermark, local.tools().hasher()));
    }

    private static List<Message.Push> with(List<Message.Push> fresh, Message.Push push) {
        if (fresh.isEmpty()) {
            return List.of(push);
        }
        List<Message.Push> grown = fresh.size() == 1 ? new ArrayList<>(fresh) : fresh;
        grown.add(push);
        return grown;
    }

    private boolean admit(Message.Push push, List<Message.Push> before, long theirWatermark, long from, Scope reach) {
        Entry entry = push.entry();
        Ignorance reason = !entry.scope().reaches(reach)
                ? Ignorance.OUT_OF_SCOPE
                : repeats(entry, before) ? Ignorance.DUPLICATE : reasonToIgnore(entry, theirWatermark);
        if (reason != null) {
            ignored(push, from, reason);
        }
        return reason == null;
    }

    private void ignored(Message.Push push, long from, Ignorance reason) {
        if (reason == Ignorance.FULL && !full()) {
            fullState = new FullState(local.state().bytes(), local.nowNanos());
        }
        local.observe(new Event.EntryIgnored(push.entry(), from, reason, push.context()));
    }

    /** Returns whether the same datagram brought this entry already. */
    private static boolean repeats(Entry entry, List<Message.Push> before) {
        for (int i = 0; i < before.size(); i++) {
            if (before.get(i).entry().equals(entry)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Ignorance reasonToIgnore(Entry entry, long theirWatermark) {
        Ignorance reason = switch (local.state().judge(entry, theirWatermark)) {
            case FRESH -> null;
            case DUPLICATE -> Ignorance.DUPLICATE;
            case STALE -> Ignorance.STALE;
            case BEHIND_WATERMARK -> Ignorance.BEHIND_WATERMARK;
            case TOO_LARGE -> Ignorance.TOO_LARGE;
            case FULL -> Ignorance.FULL;
        };
        if (reason != null) {
            return reason;
        }
        if (!entry.isByOwnerOfKey()) {
            return Ignorance.FORGED;
        }
        if (watermarks.overtaken(entry, theirWatermark)) {
            return Ignorance.BEHIND_WATERMARK;
        }
        if (!local.clock().believes(entry.version(), local.wallNanos())) {
            if (local.tools().verifier().genuine(entry)) {
                local.comparison().shown(entry.owner(), Version.millis(entry.version()));
            }
            return Ignorance.AHEAD_OF_TIME;
        }
        return local.tools().verifier().genuine(entry) ? null : Ignorance.FORGED;
    }

    private boolean tellsOn(int hops) {
        return Spread.of(settings.fanout(), Math.max(1, local.peers()), 0).tellsOn(hops);
    }

    private void applied(Message.Push push, DatagramReader datagram, Scope reach) {
        Entry entry = push.entry();
        int hops = push.hops();
        CreationContext context = push.context();
        local.clock().witness(entry.version(), local.wallNanos());
        if (convergence != null) {
            convergence.applied(entry, local.nowNanos());
        }
        long delay = Math.max(0, local.wallNanos() - Version.millis(entry.version()) * NANOS_PER_MILLI);
        local.observe(new Event.EntryApplied(entry, datagram.sender(), hops, delay, context));
        local.rememberContext(entry, context == null ? null : context.next());
        boolean near = reach == Scope.GROUP;
        if (hops == 1 && near) { // straight from its writer, and not from a repair
            deliveryDelay().seen(delay);
        }
        contents.applied(entry);
        extension.learnt(entry);
        ends(entry);
        if (!extension.dissemination().applied(entry, hops, datagram) && (!near || tellsOn(hops))) {
            rumours.add(entry, near ? hops : 1); // this agent is the first of its group to hear of it
        }
    }
}
