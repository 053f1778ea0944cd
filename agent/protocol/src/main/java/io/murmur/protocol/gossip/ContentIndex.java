package io.murmur.protocol.gossip;

import io.murmur.protocol.gossip.ContentFetch.Source;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the large values that an agent's entries refer to, and decides which to fetch next. The root covers only a
 * value's hash, so gossip cannot notice that the bytes are missing.
 *
 * <p>A missing value is queued, being fetched, failed or unfit. It stays missing until the host stores it, or no visible
 * entry refers to it.
 */
public final class ContentIndex {
    /** The turn of {@link Timer#CONTENT} for {@link #review}. */
    static final long REVIEW = 1;

    private static final long SECOND = 1_000_000_000L;
    /** How often the whole index is compared with the state and the store, either of which may have dropped something. */
    private static final long RECHECK_NANOS = 30 * SECOND;

    private static final int RECHECK_ADDED_MIN = 64;
    /** The delay before a retry doubles this many times. */
    private static final int DOUBLINGS_MAX = 4;
    /** The retries per second while none succeeds. */
    private static final int RETRIES_MAX = 16;
    /** This long after the last sign that a retry may succeed, the agent only samples the values that have failed. */
    private static final long RETRYING_NANOS = 60 * SECOND;
    /** One sample in this many reviews bounds what values that nobody has can cost. */
    private static final int REVIEWS_PER_SAMPLE = 16;
    /** After this many failures, a value is unavailable. */
    private static final int FAILURES_MIN = 2;
    /** After this many, the agent does not fetch it for others, even while it retries. */
    private static final int FAILURES_MAX = 8;
    /** Readiness stops waiting once no awaited value has made progress for this long. */
    private static final long STALL_NANOS = 5 * SECOND;

    /** After a restart, other groups may take this long to become reachable. */
    private static final long REUNION_NANOS = 30 * SECOND;

    /** How long an upload takes room after its last progress. Its entry may be overwritten before it arrives. */
    private static final long UPLOAD_NANOS = 5 * SECOND;

    private static final int EXAMPLES_MAX = 3;

    private final Gossip gossip;
    private final AgentContext local;
    private final long startNanos;
    private final Map<Hash, Reference> references = new LinkedHashMap<>();

    private final SequencedSet<Reference> queued = new LinkedHashSet<>();
    private final SequencedSet<Reference> fetching = new LinkedHashSet<>();
    private final SequencedSet<Reference> failed = new LinkedHashSet<>();
    private final SequencedSet<Reference> unfit = new LinkedHashSet<>();
    /** The failed values whose retry is due. */
    private final ArrayDeque<Reference> due = new ArrayDeque<>(0);
    /** The missing values that readiness waits for. */
    private final SequencedSet<Reference> awaited = new LinkedHashSet<>();

    private MissingValues missing = MissingValues.NONE;
    private int retries;
    private long retryingNanos = Long.MIN_VALUE;
    private long reviews;
    private int lastPeers;
    private boolean reachedAllGroups;
    private int addsUntilRecheck = RECHECK_ADDED_MIN;
    private long recheckedNanos;
    private long progressNanos;
    private long reunionNanos;

    /** From this time on the agent counts as alone, unless it has a peer again. */
    private long aloneNanos = Long.MIN_VALUE;

    private long evictedNanos = Long.MIN_VALUE;
    private boolean reviewing;

    ContentIndex(Gossip gossip) {
        this.gossip = gossip;
        this.local = gossip.local();
        this.startNanos = local.nowNanos();
        this.recheckedNanos = startNanos;
    }

    /** Handles a reference that another agent has passed on. */
    void onApplied(Entry entry, Address from) {
        add(entry).upstream = from;
    }

    /** Handles a reference that this agent has written. */
    void onWritten(Entry entry) {
        boolean known = references.containsKey(entry.reference());
        add(entry).unsent |= !known;
    }

    /** Handles a reference of the initial state, or one that was discarded and is restored. */
    void onRestored(Entry entry) {
        add(entry).unsent |= entry.owner() == local.id() && !isEager(entry);
        reunionNanos = local.nowNanos() + REUNION_NANOS;
    }

    /** Treats a value as referenced until its entry arrives, or its upload stalls. */
    public void expect(Hash content, int length, boolean own) {
        boolean known = references.containsKey(content);
        Reference reference = index(content);
        Origin origin = new Origin(Version.NEVER + 1, 0, Scope.GROUP);
        reference.expected = Entry.reference(
                origin, new byte[1], content, length, local.tools().hasher());
        reference.expectedNanos = local.nowNanos();
        reference.unsent |= own && !known;
    }

    private @Nullable Entry expected(Reference reference) {
        long activeNanos = Math.max(reference.expectedNanos, reference.servedNanos);
        return local.nowNanos() - activeNanos < UPLOAD_NANOS ? reference.expected : null;
    }

    /** Returns the reference of a value that is being uploaded, or null. */
    @Nullable
    Reference uploading(Hash content) {
        Reference reference = references.get(content);
        return reference != null && expected(reference) != null ? reference : null;
    }

    /** Records that parts of a value were sent to a peer. */
    void onSent(Hash content, boolean last) {
        Reference reference = references.get(content);
        if (reference != null) {
            reference.servedNanos = local.nowNanos();
            reference.unsent &= !last;
        }
    }

    /** Returns whether this agent has written a value, and has sent it to nobody. */
    public boolean isUnsent(Hash content) {
        Reference reference = references.get(content);
        return reference != null && reference.unsent;
    }

    private Reference index(Hash content) {
        if (--addsUntilRecheck <= 0) {
            recheck();
        }
        return references.computeIfAbsent(content, Reference::new);
    }

    /** Indexes a reference that the state has, and queues its value if that is missing. */
    private Reference add(Entry entry) {
        Reference reference = index(entry.reference());
        reference.expected = null;
        reference.keys.addFirst(entry.key());
        evictedNanos = Long.MIN_VALUE;
        if (isEager(entry) && !isStored(reference)) {
            enqueue(reference);
            // The first peers may have lacked older entries. Newer ones could keep the agent unready for ever.
            long startMillis = local.wallMillis() - (local.nowNanos() - startNanos) / 1_000_000;
            if (!gossip.sync().hasSynchronised() || (isAwaiting() && Version.millis(entry.version()) < startMillis)) {
                awaited.add(reference);
                progressNanos = local.nowNanos();
            }
        }
        return reference;
    }

    /** Queues a value that a peer asks this agent to store, whatever its size. Returns false if it does not fit. */
    public boolean request(Hash content, long length, Reply peer) {
        Reference reference = references.get(content);
        if (reference == null || !makeRoom(length)) {
            return false;
        }
        reference.holder = new Source(peer.to(), peer.reach());
        enqueue(reference);
        return true;
    }

    private void enqueue(Reference reference) {
        if (!fetching.contains(reference)) {
            failed.remove(reference);
            unfit.remove(reference);
            queued.add(reference);
        }
        scheduleReview();
    }

    /**
     * Returns whether every agent fetches a value as soon as it has the entry, so that the value survives its owner.
     */
    public boolean isEager(Entry entry) {
        return entry.referenceBytes() <= gossip.settings().contentBytesMax();
    }

    private boolean isStored(Reference reference) {
        return local.content(reference.content) != null;
    }

    @Nullable
    Reference find(Hash content) {
        return references.get(content);
    }

    /** Returns a visible or expected entry that refers to a value, or null. */
    @Nullable
    Entry entry(Reference reference) {
        for (Hash key : reference.keys) {
            Entry entry = reference.at(key, local.state());
            if (entry != null && !gossip.expiries().isExpired(entry)) {
                return entry;
            }
        }
        return expected(reference);
    }

    /** Returns the entry of a value that the agent should store and lacks, or null. */
    private @Nullable Entry wanted(Reference reference) {
        Entry entry = isStored(reference) ? null : entry(reference);
        return entry != null && (isEager(entry) || reference.holder != null) ? entry : null;
    }

    /** Visits every entry whose value the host stores. */
    void forEachStored(Consumer<Entry> action) {
        for (Reference reference : references.values()) {
            for (Hash key : isStored(reference) ? reference.keys : List.<Hash>of()) {
                Entry entry = reference.at(key, local.state());
                if (entry != null) {
                    action.accept(entry);
                }
            }
        }
    }

    /** Returns whether the host can store a value. If necessary, it first evicts those that no entry refers to. */
    boolean makeRoom(long bytes) {
        if (!local.host().hasRoom(bytes) && evictedNanos != local.nowNanos()) {
            evictedNanos = local.nowNanos();
            local.host().evict(this::isReferenced);
        }
        return local.host().hasRoom(bytes);
    }

    boolean isReferenced(Hash content) {
        Reference reference = references.get(content);
        return reference != null && entry(reference) != null;
    }

    // --- fetches ---------------------------------------------------------------------------------------------------

    /** Returns whether {@link #next} may have a value. */
    boolean hasWork() {
        return !queued.isEmpty() || (retries > 0 && !due.isEmpty());
    }

    /** Returns whether an eager fetch can be cancelled, because the value was overwritten or is stored. */
    boolean resolveIfNeedless(Hash content) {
        Reference reference = references.get(content);
        if (reference != null && wanted(reference) != null) {
            return false;
        }
        if (reference != null) {
            resolve(reference);
        }
        return true;
    }

    /** Returns the entry of the next value to fetch, or null. The caller reports how the fetch ends. */
    @Nullable
    Entry next(boolean mayRetry) {
        for (Reference next = poll(mayRetry); next != null; next = poll(mayRetry)) {
            Entry entry = wanted(next);
            if (entry == null) {
                resolve(next);
            } else if (makeRoom(entry.referenceBytes())) {
                fetching.add(next);
                return entry;
            } else {
                onUnfit(next);
            }
        }
        return null;
    }

    private @Nullable Reference poll(boolean mayRetry) {
        if (!queued.isEmpty()) {
            return queued.removeFirst();
        }
        while (mayRetry && retries > 0 && !due.isEmpty()) {
            Reference next = due.remove();
            if (failed.remove(next)) {
                retries--;
                return next;
            }
        }
        return null;
    }

    void onProgress(Hash content) {
        Reference reference = uploading(content);
        if (reference != null) {
            reference.expectedNanos = local.nowNanos();
        }
        if (isAwaited(content)) {
            progressNanos = local.nowNanos();
        }
    }

    /** Returns whether readiness waits for this value. */
    boolean isAwaited(Hash content) {
        return !awaited.isEmpty() && awaited.contains(references.get(content));
    }

    /** Handles the bytes of a value, after the host has had the chance to store them. */
    void onFetched(Hash content) {
        Reference reference = references.get(content);
        if (reference != null && wanted(reference) != null) {
            onUnfit(reference);
        } else if (reference != null) {
            if (reference.holder != null) {
                local.host().keep(content);
            }
            if (reference.failures > 0) { // others that failed are probably available again too
                retries += 2;
                resumeRetries();
            }
            resolve(reference);
        }
    }

    void onFailed(Hash content) {
        Reference reference = references.get(content);
        if (reference == null) {
            return;
        }
        reference.failedNanos = local.nowNanos();
        reference.holder = null;
        reference.expected = null;
        if (fetching.remove(reference)) {
            // A value that has failed for long must not delay the retry of one that was merely unlucky.
            if (++reference.failures <= FAILURES_MIN) {
                failed.addFirst(reference);
                resumeRetries();
            } else {
                failed.addLast(reference);
            }
            if (!reference.keys.isEmpty()) {
                reference.keys.addLast(reference.keys.getFirst()); // that entry may state a false length
            }
        }
    }

    private void onUnfit(Reference reference) {
        MissingValues counted = missing;
        resolve(reference);
        missing = counted;
        unfit.add(reference);
        scheduleReview();
    }

    private void resolve(Reference reference) {
        queued.remove(reference);
        fetching.remove(reference);
        failed.remove(reference);
        unfit.remove(reference);
        awaited.remove(reference);
        reference.failures = 0;
        reference.holder = null;
        if (queued.isEmpty() && fetching.isEmpty() && failed.isEmpty() && unfit.isEmpty()) {
            missing = MissingValues.NONE; // or an agent that has just turned ready would report values that it has
        }
    }

    // --- reviews ---------------------------------------------------------------------------------------------------

    /** Returns whether readiness waits for a value. Once the agent is synchronised, this can only turn false. */
    boolean isAwaiting() {
        return !awaited.isEmpty();
    }

    MissingValues missing() {
        return missing;
    }

    private void scheduleReview() {
        if (!reviewing) {
            reviewing = true;
            local.schedule(SECOND, Timer.token(Timer.CONTENT, REVIEW));
        }
    }

    /** Runs every second while a value is missing: schedules retries, ends the wait for readiness, and counts. */
    void review() {
        reviewing = false;
        List<Reference> all = new ArrayList<>(fetching);
        all.addAll(queued);
        all.addAll(failed);
        all.addAll(unfit);
        int pending = 0;
        int unavailable = 0;
        long smallestUnfit = Long.MAX_VALUE;
        List<Entry> examples = new ArrayList<>();
        for (Reference reference : all) {
            Entry entry = wanted(reference);
            if (entry == null) {
                resolve(reference);
                continue;
            }
            if (entry.equals(reference.expected)) {
                pending++;
                continue;
            } else if (unfit.contains(reference)) {
                smallestUnfit = Math.min(smallestUnfit, entry.referenceBytes());
            } else if (reference.failures >= FAILURES_MIN) {
                unavailable++;
            } else {
                pending++;
                continue;
            }
            if (examples.size() < EXAMPLES_MAX) {
                examples.add(entry);
            }
        }
        MissingValues counted = new MissingValues(pending, unavailable, unfit.size(), examples);
        missing = counted.equals(missing) ? missing : counted;
        if (!unfit.isEmpty() && makeRoom(smallestUnfit)) {
            List.copyOf(unfit).forEach(this::enqueue);
        }
        scheduleRetries();
        reviewReadiness();
        if (missing.total() > 0) {
            scheduleReview();
        }
    }

    private void resumeRetries() {
        retryingNanos = local.nowNanos() + RETRYING_NANOS;
    }

    /** Returns whether to fetch a value for a peer. If nobody has it, each retry would start a search at every agent. */
    boolean mayRelay(Reference reference) {
        return reference.failures < (local.nowNanos() < retryingNanos ? FAILURES_MAX : FAILURES_MIN);
    }

    private void scheduleRetries() {
        boolean reachesAllGroups = gossip.extension().allGroupsReachable();
        if (local.peers() > lastPeers || (reachesAllGroups && !reachedAllGroups) || isAwaiting()) {
            resumeRetries();
        }
        lastPeers = local.peers();
        reachedAllGroups = reachesAllGroups;
        int samples = ++reviews % REVIEWS_PER_SAMPLE == 0 ? 1 : 0;
        retries = local.nowNanos() < retryingNanos ? RETRIES_MAX : samples;
        due.clear();
        for (Reference reference : failed) {
            // readiness would stop waiting during a longer delay
            int doublings = awaited.contains(reference) ? 0 : Math.min(reference.failures - 1, DOUBLINGS_MAX);
            long delayNanos = (SECOND << doublings) - SECOND / 2;
            if (local.nowNanos() - reference.failedNanos >= delayNanos) {
                due.add(reference);
            }
        }
    }

    private void reviewReadiness() {
        if (local.peers() > 0 || gossip.extension().hasOtherGroups()) {
            aloneNanos = local.nowNanos() + STALL_NANOS; // the last member of a merging group briefly has no peers
        }
        boolean alone = local.nowNanos() >= aloneNanos;
        boolean reunites =
                local.nowNanos() < reunionNanos && !gossip.extension().allGroupsReachable();
        if (!gossip.sync().hasSynchronised() || (reunites && !alone)) {
            progressNanos = local.nowNanos();
        } else if (alone || hasStalled()) {
            awaited.clear();
        }
    }

    /** One attempt can take all of {@link #STALL_NANOS} if its sources have left, so that counts only after a retry. */
    private boolean hasStalled() {
        boolean retried = awaited.stream().anyMatch(reference -> reference.failures >= FAILURES_MIN);
        return local.nowNanos() - progressNanos >= (retried ? STALL_NANOS : 3 * STALL_NANOS) + local.patienceNanos();
    }

    /** Called in every gossip round, so that an idle agent needs no timer. */
    void onRound() {
        if (local.nowNanos() - recheckedNanos >= RECHECK_NANOS) {
            recheck();
        }
    }

    /** Drops the references that were overwritten, and queues the values that were evicted or have become visible. */
    private void recheck() {
        recheckedNanos = local.nowNanos();
        int keys = 0;
        for (Reference reference : List.copyOf(references.values())) {
            reference.keys.removeIf(key -> reference.at(key, local.state()) == null);
            keys += reference.keys.size();
            if (reference.keys.isEmpty() && expected(reference) == null) {
                resolve(reference);
                references.remove(reference.content);
            } else if (!failed.contains(reference) && !unfit.contains(reference) && wanted(reference) != null) {
                enqueue(reference);
            }
        }
        addsUntilRecheck = Math.max(RECHECK_ADDED_MIN, keys);
    }
}
