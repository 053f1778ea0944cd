package io.murmur.protocol.agent;

import io.murmur.protocol.ending.EndingKeys;
import io.murmur.protocol.ending.KeyEnds;
import io.murmur.protocol.ending.Lifetime;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.ClockComparison;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.host.Wishes;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Verdict;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.CreationContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the application's entries. Each gets a version and a seal, or is refused with a reason and changes nothing.
 */
final class Writes {
    private final AgentContext local;
    private final Settings settings;
    private final Signer signer;
    private final Gossip gossip;
    private final Extension extension;
    private State home;
    /** How far the wall clock was set back since the versions were last found to be right. */
    private long setBackNanos;
    /** Null until the application writes several entries together, or one that ends. */
    private @Nullable JointWrites joint;
    /** Null until a correction of versions drops an entry that this agent could write. */
    private @Nullable AwaitedCorrections awaited;

    Writes(AgentContext local, Settings settings, Signer signer, Gossip gossip, Extension extension, State home) {
        this.local = local;
        this.settings = settings;
        this.signer = signer;
        this.gossip = gossip;
        this.extension = extension;
        this.home = home;
    }

    /** Returns the entries of {@link Scope#AGENT}. */
    State home() {
        return home;
    }

    /** Writes an entry that the extension wants. If there is no room, the extension asks again. */
    void write(Wishes.EntryWish wish) {
        byte[] key = wish.key().toArray();
        Bytes value = wish.value();
        Outcome _ = value == null ? delete(key, Scope.SWARM, null) : put(key, value.toArray(), Scope.SWARM, null);
    }

    Outcome put(byte[] key, byte[] value, Scope scope, @Nullable CreationContext context) {
        if (value.length > settings.limits().valueBytesMax()) {
            return refused(Refusal.VALUE_SIZE);
        }
        return write(
                key,
                scope,
                context,
                origin -> Entry.put(origin, key, value, local.tools().hasher()));
    }

    Outcome delete(byte[] key, Scope scope, @Nullable CreationContext context) {
        return write(
                key,
                scope,
                context,
                origin -> Entry.tombstone(origin, key, local.tools().hasher()));
    }

    /** Returns why an entry cannot be written now, or null if only its room and its owner are left to check. */
    @Nullable
    Refusal objection(EntryDraft draft) {
        boolean tooLong = draft.content() instanceof EntryDraft.Value(Bytes value)
                && value.length() > settings.limits().valueBytesMax();
        return tooLong ? Refusal.VALUE_SIZE : objection(draft.key().length(), draft.scope());
    }

    /** Returns whether an entry could be written now, if there is room. */
    boolean mayWrite(Entry entry) {
        return objection(entry.keyBytes().length, entry.scope()) == null;
    }

    private @Nullable Refusal objection(int keyLength, Scope scope) {
        if (keyLength == 0 || keyLength > settings.limits().keyBytesMax()) {
            return Refusal.KEY_SIZE;
        }
        if (local.lifecycle() == Lifecycle.SILENT) {
            return Refusal.IDENTITY;
        }
        if (local.lifecycle().leaving()) {
            return Refusal.LEAVING;
        }
        if (!gossip.ready()) {
            return Refusal.BUSY;
        }
        boolean lost = scope != Scope.AGENT
                && local.knownComparison() != null
                && local.comparison().lost();
        return lost ? Refusal.CLOCK : null;
    }

    private Outcome write(byte[] key, Scope scope, @Nullable CreationContext context, Function<Origin, Entry> entry) {
        Refusal objection = objection(key.length, scope);
        if (objection != null) {
            return refused(objection);
        }
        Entry unsealed = entry.apply(new Origin(local.clock().tick(local.wallNanos()), local.id(), scope));
        if (!unsealed.isByOwnerOfKey()) {
            return refused(Refusal.KEY_OWNER);
        }
        Entry sealed = signer.sealed(unsealed);
        State target = scope == Scope.AGENT ? home : local.state();
        if (target.judge(sealed) != Verdict.FRESH) {
            return refused(Refusal.FULL);
        }
        take(sealed, context);
        return new Outcome.Written(sealed);
    }

    /** Takes an entry of this agent for which there is room, and tells the others. */
    void take(Entry sealed, @Nullable CreationContext context) {
        if (sealed.scope() == Scope.AGENT) {
            keep(sealed, context);
        } else {
            gossip.wrote(sealed, context);
        }
    }

    /** Writes several entries together. */
    JointOutcome write(List<EntryDraft> drafts, @Nullable CreationContext context) {
        return joint().write(drafts, context);
    }

    private JointWrites joint() {
        JointWrites known = joint;
        if (known == null) {
            known = new JointWrites(
                    local, this, new EndNotes(local, signer, settings.gossip().tombstoneNanos()));
            joint = known;
        }
        return known;
    }

    /** Returns which entries have ended. */
    KeyEnds ends() {
        EndingKeys ending = gossip.merger().ending();
        return ending == null ? KeyEnds.NONE : ending.ends();
    }

    /** Takes the timer for the next keys that end. */
    void endNext(long turn) {
        EndingKeys ending = gossip.merger().ending();
        if (ending != null) {
            ending.fire(turn);
        }
    }

    /** Ends the keys whose time has come. Returns whether this agent had to write something for it. */
    boolean endKeys() {
        EndingKeys ending = gossip.merger().ending();
        if (ending == null) {
            return false;
        }
        ending.settle();
        List<EndingKeys.Duty> duties = ending.takeDuties();
        boolean silent =
                local.lifecycle() == Lifecycle.SILENT || local.lifecycle().leaving();
        if (duties.isEmpty() || silent || !gossip.ready()) { // if it cannot write now, it is asked again
            return false;
        }
        duties.forEach(joint()::fulfil);
        return true;
    }

    private void keep(Entry entry, @Nullable CreationContext context) {
        home = home.apply(List.of(entry));
        if (entry.isTombstone()) {
            home = home.collect(entry.version()); // no other agent has to hear of it
        }
        local.observe(new Event.EntryWritten(entry, context));
    }

    /** Takes the news that the machine slept, or that its wall clock was set. Returns whether versions were corrected. */
    boolean clock(long sleptNanos, long wallAheadNanos) {
        if (sleptNanos > 0) {
            local.observe(new Event.ClockChanged(Event.ClockChange.SLEPT, sleptNanos));
            gossip.slept(sleptNanos);
        }
        long setNanos = wallAheadNanos - local.wallAheadNanos();
        if (setNanos != 0) {
            setBackNanos = Math.max(0, setBackNanos - setNanos);
            local.observe(new Event.ClockChanged(Event.ClockChange.SET, setNanos));
            local.comparison().set(wallAheadNanos);
            return mend();
        }
        return false;
    }

    /**
     * Corrects the versions that a clock gave while it was ahead. It does so once other agents have told the time, and
     * only if the last version is further ahead than clocks may differ. Returns whether it did.
     */
    boolean mend() {
        ClockComparison compared = local.knownComparison();
        if (compared == null
                || !compared.sure()
                || local.clock().believes(local.clock().last(), local.wallNanos())) {
            return false;
        }
        long aheadNanos = Math.max(setBackNanos, compared.offNanos());
        Restamping restamping = new Restamping(local, signer, aheadNanos / 1_000_000);
        Map<Hash, Lifetime> ending = ends().size() == 0 ? new LinkedHashMap<>() : joint().ahead();
        KeyEnds ends = ends();
        local.state(restamping.of(local.state()));
        home = restamping.of(home);
        local.clock().reset(Math.max(Restamping.last(local.state()), Restamping.last(home)));
        setBackNanos = 0;
        if (!ending.isEmpty()) {
            joint().note(ending);
        }
        restamping.dropped().forEach(entry -> dropped(entry, restamping.copy(entry), ends));
        gossip.hasten();
        return true;
    }

    private void dropped(Entry entry, Entry copy, KeyEnds ends) {
        if (!copy.isByOwnerOfKey()) {
            extension.dropped(entry);
        } else if (ends.endMillis(entry) == 0 && !ends.isAsOwner(entry)) { // else the copy would never expire
            if (awaited == null) {
                awaited = new AwaitedCorrections(local, signer);
            }
            awaited.add(entry.owner(), copy);
        }
    }

    /** Writes the dropped entries of members that failed or left before they corrected them. */
    void adoptAbandoned() {
        if (awaited != null) {
            awaited.adoptAbandoned(this);
        }
    }

    Outcome refused(Refusal reason) {
        local.observe(new Event.WriteRefused(reason));
        return new Outcome.Refused(reason);
    }
}
