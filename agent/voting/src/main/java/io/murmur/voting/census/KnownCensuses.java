package io.murmur.voting.census;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.proof.CensusCertificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The censuses that an agent follows. Turns entries into censuses, and keeps their number within the limits. */
final class KnownCensuses {
    private static final int OPEN_MAX = 64;
    private static final int CLOSED_MAX = 64;

    /** An asker retains the entries and certificates of this many closed censuses. */
    private static final int OWN_CLOSED_MAX = 16;

    /** How often the state is searched while a census is deferred for lack of room. */
    private static final long RESCAN_NANOS = 10_000_000_000L;

    /** An asker's clock may be this far ahead. */
    private static final long SKEW_MILLIS = 86_400_000L;

    private static final long RETRY_WINDOW_NANOS = 2_000_000_000L;

    private final CensusContext context;

    /** In the order in which they became known. */
    private final List<Census> censuses = new ArrayList<>(1);

    /** A question whose write timed out. A slow disk may still complete it, so it is deleted unless it is retried. */
    private @Nullable CensusEntry unsaved;

    private long discardNanos = Census.NEVER;
    private boolean hasDeferred;
    private long rescanNanos = Census.NEVER;

    KnownCensuses(CensusContext context) {
        this.context = context;
    }

    /** Resumes the censuses that this agent has asked, and follows those in its state. */
    void restore() {
        context.records().asked(context.hasher()).stream()
                .filter(entry -> entry.asker() == context.local().id())
                .sorted(Comparator.comparingLong(CensusEntry::attempt))
                .forEach(entry -> addOwn(entry, true));
        scan();
    }

    private void scan() {
        hasDeferred = false;
        rescanNanos = Census.NEVER;
        context.local().state().forEach(Scope.SWARM, entry -> {
            if (Censuses.isCensus(entry)) {
                onEntry(entry);
            }
        });
    }

    List<Census> all() {
        return censuses;
    }

    @Nullable
    Census find(Hash id) {
        for (Census census : censuses) {
            if (census.id().equals(id)) {
                return census;
            }
        }
        return null;
    }

    private long open(long asker) {
        return censuses.stream()
                .filter(census -> census.isOpen() && census.entry().asker() == asker)
                .count();
    }

    /** Persists and opens a census of this agent. */
    AskOutcome ask(CensusEntry fresh) {
        if (find(fresh.id()) != null) {
            return new AskOutcome.Opened(fresh.id());
        }
        if (open(fresh.asker()) >= Censuses.OPEN_PER_ASKER) {
            return AskOutcome.Declined.TOO_MANY;
        }
        CensusEntry entry = unsaved != null && unsaved.id().equals(fresh.id()) ? unsaved : fresh;
        if (!entry.equals(unsaved)) {
            discardUnsaved();
        }
        boolean saved = context.records().save(entry, null);
        unsaved = saved ? null : entry;
        discardNanos = saved ? Census.NEVER : context.local().nowNanos() + RETRY_WINDOW_NANOS;
        if (!saved) {
            return AskOutcome.Declined.NOT_SAVED;
        }
        trimOwn();
        addOwn(entry, false);
        return new AskOutcome.Opened(entry.id());
    }

    private void discardUnsaved() {
        if (unsaved != null) {
            context.records().delete(unsaved.id());
        }
        unsaved = null;
        discardNanos = Census.NEVER;
    }

    @Nullable
    CensusCertificate certificate(Hash census) {
        return context.records().certificate(census);
    }

    /** Returns a 64-bit hash of all that the censuses' views show. */
    long version() {
        long version = 0;
        for (Census census : censuses) {
            version = SplitMix64.mix(version, census.id().prefix(), census.progress());
        }
        return version;
    }

    private void addOwn(CensusEntry entry, boolean resumed) {
        Census census = new Census(context, entry);
        census.ask(resumed);
        censuses.add(census);
        census.start();
    }

    void onEntry(Entry entry) {
        Hash id = CensusEntry.idOf(entry);
        Census known = id == null ? null : find(id);
        Asker asker = known == null ? null : known.asker();
        if (known != null && known.entry().asker() != entry.owner()) {
            context.reject(entry.owner(), CensusEvent.Reason.MALFORMED);
        } else if (asker != null) {
            asker.onEntry(entry);
        } else if (entry.isTombstone()) {
            if (known != null && known.isOpen()) {
                known.update(known.entry().with(known.entry().result().at(CensusResult.Stage.CANCELLED)));
            }
        } else if (entry.owner() == context.local().id()) {
            context.local().write(Bytes.of(entry.keyBytes()), null); // the store has lost it, so nobody counts
        } else {
            CensusEntry read = CensusEntry.read(Bytes.of(entry.value()), context.hasher());
            if (read == null || !read.id().equals(id) || read.asker() != entry.owner()) {
                context.reject(entry.owner(), CensusEvent.Reason.MALFORMED);
            } else if (known != null) {
                known.update(context.host().interner().intern(read));
            } else {
                admit(context.host().interner().intern(read));
            }
        }
        trimClosed();
    }

    private void admit(CensusEntry entry) {
        CensusHost host = context.host();
        long nowMillis = context.local().wallMillis();
        boolean needsRoom = entry.result().isOpen() && entry.endMillis() > nowMillis;
        if (entry.endMillis() > nowMillis + Censuses.OPEN_MILLIS_MAX + SKEW_MILLIS) {
            context.reject(entry.asker(), CensusEvent.Reason.MALFORMED);
        } else if (entry.result().isOpen() && !hasRoom(entry.asker())) {
            hasDeferred |= needsRoom;
            context.reject(entry.asker(), CensusEvent.Reason.LIMIT);
        } else if (!entry.question().roll().isSignedBy(host.authority(), host.signatures(), context.hasher())) {
            context.reject(entry.asker(), CensusEvent.Reason.SIGNATURE);
        } else {
            Census census = new Census(context, entry);
            censuses.add(census);
            census.start();
        }
    }

    private boolean hasRoom(long asker) {
        return open(asker) < Censuses.OPEN_PER_ASKER
                && censuses.stream().filter(Census::isOpen).count() < OPEN_MAX;
    }

    /** Forgets the closed censuses of others with the earliest deadlines. */
    private void trimClosed() {
        List<Census> closed = closed(false);
        if (closed.size() > CLOSED_MAX) {
            closed.stream()
                    .sorted(Comparator.comparingLong(census -> census.entry().endMillis()))
                    .limit(closed.size() - CLOSED_MAX)
                    .forEach(censuses::remove);
        }
        if (hasDeferred && rescanNanos == Census.NEVER) {
            rescanNanos = context.local().nowNanos() + RESCAN_NANOS;
        }
    }

    private List<Census> closed(boolean own) {
        return censuses.stream()
                .filter(census -> !census.isOpen() && (census.asker() != null) == own)
                .toList();
    }

    /** Deletes this agent's oldest closed censuses. Called for a new one, so none goes just as it closes. */
    private void trimOwn() {
        List<Census> closed = closed(true);
        for (Census old : closed.subList(0, Math.max(0, closed.size() - OWN_CLOSED_MAX))) {
            context.records().delete(old.id());
            censuses.remove(old);
            context.local().write(Bytes.of(CensusEntry.key(context.host().identity(), old.id())), null);
        }
    }

    void advance() {
        if (context.local().nowNanos() >= rescanNanos) {
            scan();
        }
        if (context.local().nowNanos() >= discardNanos) {
            discardUnsaved();
        }
        censuses.forEach(Census::advance);
    }

    long dueNanos() {
        long due = Math.min(rescanNanos, discardNanos);
        for (Census census : censuses) {
            due = Math.min(due, census.dueNanos());
        }
        return due;
    }
}
