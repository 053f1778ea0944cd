package io.murmur.protocol.agent;

import io.murmur.protocol.deletion.Deletions;
import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.expiry.ExpiryWrite;
import io.murmur.protocol.expiry.KeyExpirer;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.flow.Lane;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.handover.Confirmations;
import io.murmur.protocol.host.ClockSkew;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.PendingActions;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Reserve;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Verdict;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Handles local writes. Each is versioned, sealed and applied, or rejected with a reason and without effect. */
final class EntryWriter {
    private final MutableContext local;
    private final Settings settings;
    private final Signer signer;
    private final Gossip gossip;
    private final Deletions deletions;
    private final Extension extension;
    /** Null unless the agent is ephemeral. */
    private final @Nullable Confirmations job;

    private State home;
    /** The furthest that the time in use, its own or its peers', has been ahead of input time since it was last confirmed. */
    private long highestOffsetNanos;
    /** Null until the first batch or expiring write. */
    private @Nullable BatchWriter batchWriter;
    /** Null until a version repair drops or displaces an entry that this agent may write. */
    private @Nullable AwaitedCorrections awaited;

    EntryWriter(
            MutableContext local,
            Settings settings,
            Signer signer,
            Gossip gossip,
            Deletions deletions,
            State home,
            @Nullable Confirmations job) {
        this.local = local;
        this.settings = settings;
        this.signer = signer;
        this.gossip = gossip;
        this.deletions = deletions;
        this.extension = gossip.extension();
        this.home = home;
        this.job = job;
    }

    /** Returns the entries of {@link Scope#AGENT}. */
    State home() {
        return home;
    }

    /** Writes an entry for the extension, which retries if the write is rejected. */
    void write(PendingActions.Write pending) {
        byte[] key = pending.key().toArray();
        Bytes value = pending.value();
        if (pending.acknowledged()) {
            Hasher hasher = local.tools().hasher();
            Outcome _ = admitted(
                    pending.scope(),
                    origin -> value == null
                            ? Entry.tombstone(origin, key, hasher)
                            : Entry.put(origin, key, value.toArray(), hasher));
        } else if (value == null) {
            Outcome _ = delete(key, pending.scope());
        } else {
            Outcome _ = put(key, value.toArray(), pending.scope());
        }
    }

    Outcome put(byte[] key, byte[] value, Scope scope) {
        if (value.length > settings.limits().valueBytesMax()) {
            return rejected(WriteRejection.VALUE_SIZE);
        }
        return write(
                key,
                scope,
                origin -> Entry.put(origin, key, value, local.tools().hasher()));
    }

    Outcome delete(byte[] key, Scope scope) {
        return write(
                key, scope, origin -> Entry.tombstone(origin, key, local.tools().hasher()));
    }

    /** Returns whether new entries of this agent fit. They are all of scope agent, or none is. */
    boolean fit(List<Entry> entries) {
        if (!entries.isEmpty() && entries.getFirst().scope() == Scope.AGENT) {
            return home.admits(entries, home.limits(), 1);
        }
        State state = local.state();
        if (!entries.stream().allMatch(Entry::isTombstone)) {
            return state.admits(entries, local.capacity(), 1);
        }
        // Only deleting a key that the agent lacks takes room. Without a bound, that could make every peer incomplete.
        return gossip.sync().isIncomplete()
                ? state.admits(entries, state.limits(), Limits.ROOM + Reserve.SHARE)
                : state.admits(entries, local.capacity(), 1 + Reserve.SHARE);
    }

    /** Returns why a draft must be rejected now, or null. Does not check capacity or key ownership. */
    @Nullable
    WriteRejection rejection(EntryDraft draft, int lane) {
        boolean tooLong = draft.content() instanceof EntryDraft.Value(Bytes value)
                && value.length() > settings.limits().valueBytesMax();
        return tooLong ? WriteRejection.VALUE_SIZE : rejection(draft.key().length(), draft.scope(), lane);
    }

    /** Returns whether an entry could be written now, capacity aside. */
    boolean mayWrite(Entry entry) {
        return rejection(entry.keyLength(), entry.scope(), Lane.of(entry.keyBytes(), 1)) == null;
    }

    private @Nullable WriteRejection rejection(int keyLength, Scope scope, int lane) {
        if (keyLength == 0 || keyLength > settings.limits().keyBytesMax()) {
            return WriteRejection.KEY_SIZE;
        }
        if (local.lifecycle() == Lifecycle.SILENT) {
            return WriteRejection.IDENTITY;
        }
        if (local.lifecycle().leaving()) {
            return WriteRejection.LEAVING;
        }
        if (!gossip.admits(lane)) {
            return WriteRejection.BUSY;
        }
        boolean tooFarBehind = scope != Scope.AGENT
                && local.clockSkewOrNull() != null
                && local.clockSkew().tooFarBehind();
        return tooFarBehind ? WriteRejection.CLOCK : null;
    }

    private Outcome write(byte[] key, Scope scope, Function<Origin, Entry> entry) {
        int lane = Lane.of(key, 1);
        WriteRejection rejection = rejection(key.length, scope, lane);
        if (rejection != null) {
            return rejected(rejection);
        }
        onAdmitted(lane, 1);
        return admitted(scope, entry);
    }

    void onAdmitted(int lane, int entries) {
        gossip.onAdmitted(lane, entries);
    }

    private Outcome admitted(Scope scope, Function<Origin, Entry> entry) {
        Entry unsealed = entry.apply(new Origin(local.clock().tick(local.wallNanos()), local.id(), scope));
        if (!unsealed.isAuthorised()) {
            return rejected(WriteRejection.KEY_OWNER);
        }
        Entry sealed = signer.sealed(unsealed);
        if (!fit(List.of(sealed))) {
            boolean behind = scope != Scope.AGENT && local.state().judge(sealed) == Verdict.BEHIND_WATERMARK;
            return rejected(behind ? WriteRejection.CLOCK : WriteRejection.FULL);
        }
        apply(sealed);
        return new Outcome.Written(sealed);
    }

    /** Applies and replicates a local entry. The caller has checked that it fits. */
    void apply(Entry sealed) {
        if (sealed.scope() == Scope.AGENT) {
            applyUnreplicated(sealed);
        } else {
            gossip.wrote(sealed);
            if (job != null) {
                job.onWritten(sealed);
            }
        }
    }

    BatchOutcome write(List<EntryDraft> drafts) {
        return batchWriter().write(drafts);
    }

    private BatchWriter batchWriter() {
        BatchWriter known = batchWriter;
        if (known == null) {
            known = new BatchWriter(
                    local,
                    this,
                    new ExpiryRecordBuilder(local, signer, settings.gossip().tombstoneNanos()));
            batchWriter = known;
        }
        return known;
    }

    ExpiryIndex expiries() {
        return gossip.expiries();
    }

    /** Handles the expiry timer. */
    void onExpiryTimer(long turn) {
        KeyExpirer expirer = gossip.expirer();
        if (expirer != null) {
            expirer.fire(turn);
        }
    }

    /** Expires the keys that are due. Returns whether this caused a write. */
    boolean expireKeys() {
        KeyExpirer expirer = gossip.expirer();
        if (expirer == null) {
            return false;
        }
        expirer.process();
        List<ExpiryWrite> updates = expirer.drainUpdates();
        boolean silent =
                local.lifecycle() == Lifecycle.SILENT || local.lifecycle().leaving();
        if (updates.isEmpty() || silent || !gossip.ready()) { // skipped updates are requested again later
            return false;
        }
        updates.forEach(batchWriter()::write);
        return true;
    }

    private void applyUnreplicated(Entry entry) {
        home = home.apply(List.of(entry));
        if (entry.isTombstone()) {
            home = home.collect(entry.version()); // never replicated, so no retention is needed
        }
        local.observe(new Event.EntryWritten(entry));
    }

    /** Handles a system suspend or a wall-clock step. Returns whether versions were corrected. */
    boolean onClockChange(long sleptNanos, long wallAheadNanos) {
        if (sleptNanos > 0) {
            local.observe(new Event.ClockChanged(Event.ClockChange.SLEPT, sleptNanos));
            deletions.slept(sleptNanos);
        }
        long setNanos = wallAheadNanos - local.wallAheadNanos();
        if (setNanos != 0) {
            local.observe(new Event.ClockChanged(Event.ClockChange.SET, setNanos));
            local.clockSkew().onStep(wallAheadNanos);
            deletions.checkWatermark();
            return repairVersions();
        }
        return false;
    }

    /**
     * Corrects versions that were issued while the clock was ahead, and returns whether it did. Acts only once peers
     * have confirmed the time, and only if the highest version exceeds the drift limit.
     */
    boolean repairVersions() {
        ClockSkew skew = local.clockSkewOrNull();
        long offsetNanos = local.wallNanos() - local.nowNanos();
        highestOffsetNanos = Math.max(highestOffsetNanos, offsetNanos);
        if (skew == null || !skew.isConfirmed()) {
            return false;
        }
        long aheadNanos = highestOffsetNanos - offsetNanos;
        highestOffsetNanos = offsetNanos;
        if (local.clock().accepts(local.clock().last(), local.wallNanos())) {
            return false;
        }
        deletions.checkWatermark();
        // peers that shared the wrong time have corrected these entries already, and may have overwritten them since
        boolean shared = !local.clock().accepts(Version.of(gossip.sync().sharedMillis(), 0), local.wallNanos());
        long ageNanos = shared ? gossip.settings().tombstoneNanos() / 2 : 0;
        VersionRepair repair =
                new VersionRepair(local, signer, expiries(), aheadNanos / 1_000_000, ageNanos / 1_000_000);
        Map<Hash, Lifetime> lifetimes =
                expiries().size() == 0 ? new LinkedHashMap<>() : batchWriter().lifetimesAhead();
        local.state(repair.of(local.state()));
        home = repair.of(home);
        local.clock().reset(Math.max(local.state().lastVersion(), home.lastVersion()));
        if (!lifetimes.isEmpty()) {
            batchWriter().rewriteRecords(lifetimes);
        }
        repair.dropped().forEach(entry -> dropped(entry, repair));
        gossip.expedite();
        return true;
    }

    private void dropped(Entry entry, VersionRepair repair) {
        Entry copy = repair.copy(entry);
        if (!copy.isAuthorised()) {
            extension.dropped(entry);
        } else if (!repair.expires(entry)) {
            awaited().add(entry.owner(), copy);
        }
    }

    void reinstate(Entry displaced) {
        awaited().reinstate(displaced, this);
    }

    private AwaitedCorrections awaited() {
        if (awaited == null) {
            awaited = new AwaitedCorrections(local, signer, extension);
        }
        return awaited;
    }

    /** Rewrites the dropped or displaced entries that their owners have not corrected. */
    void adoptAbandoned() {
        if (awaited != null) {
            awaited.adoptAbandoned(this);
        }
    }

    Outcome rejected(WriteRejection reason) {
        local.observe(new Event.WriteRejected(reason));
        return new Outcome.Rejected(reason);
    }
}
