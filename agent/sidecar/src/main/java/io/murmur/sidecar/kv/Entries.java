package io.murmur.sidecar.kv;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.config.HeapShares;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.ending.Lifetime;
import io.murmur.protocol.gossip.Convergence;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Proof;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.Documents;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.kv.EntryDocuments.ConvergenceDocument;
import io.murmur.sidecar.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.node.Condition;
import io.murmur.sidecar.node.Creation;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.Unsaved;
import io.murmur.sidecar.node.View;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Reads and writes entries, and proves them. A call may take a while and belongs on a virtual thread. */
public final class Entries {
    private static final long PATIENCE_SECONDS = 5;
    private static final long PAGE_BYTES_MAX = 8 << 20;

    private final Node node;
    private final Limits limits;
    private final long pageBytesMax;
    private final Cache<ProofKey, ProofDocument> proofs;

    /** Names a proof: each has one root and one place. */
    private record ProofKey(Hash root, Hash place) {}

    public Entries(Node node) {
        this.node = node;
        this.limits = node.config().settings().limits();
        this.pageBytesMax =
                Math.min(PAGE_BYTES_MAX, HeapShares.of(node.config()).historyBytes() / 2);
        long proofBytes = HeapShares.of(node.config()).historyBytes();
        int least = (int) (proofBytes / Math.max(1, node.config().caches().proofs()));
        this.proofs = Caffeine.newBuilder()
                .maximumWeight(node.config().caches().proofs() == 0 ? 0 : proofBytes)
                .weigher((ProofKey key, ProofDocument proof) -> Math.max(least, memoryBytes(proof)))
                .executor(Runnable::run)
                .build();
    }

    public Entry get(byte[] key, Scope scope) throws ApiException {
        return get(node.view(), key, scope);
    }

    /** Returns the entry that a view has under a key. */
    public Entry get(View view, byte[] key, Scope scope) throws ApiException {
        Entry entry = view.find(scope, place(key, scope));
        if (entry == null) {
            throw new ApiException(Problem.notFound("no entry of scope " + Documents.lower(scope) + " has this key"));
        }
        return entry;
    }

    public Entry put(byte[] key, byte[] value, Scope scope, Condition condition, Creation creation)
            throws ApiException {
        return put(key, value, scope, Lifetime.FOREVER, condition, creation);
    }

    public Entry put(byte[] key, byte[] value, Scope scope, Lifetime lifetime, Condition condition, Creation creation)
            throws ApiException {
        place(key, scope);
        if (value.length > limits.valueBytesMax()) {
            return written(node.refer(key, value, scope, lifetime, condition, creation));
        }
        EntryDraft.Value inline = new EntryDraft.Value(Bytes.of(value));
        return written(
                lifetime.ends()
                        ? node.write(new EntryDraft(Bytes.of(key), inline, scope, lifetime), condition, creation)
                        : node.put(key, value, scope, condition, creation));
    }

    /** Returns the bytes of a value, from another agent if need be. */
    byte[] value(Entry entry) throws ApiException {
        if (entry.kind() != Kind.REFERENCE) {
            return entry.value();
        }
        CompletableFuture<@Nullable Bytes> fetching = node.content(entry);
        Bytes bytes = patiently(fetching);
        if (bytes == null) {
            throw new ApiException(
                    Problem.of(ProblemKind.ELSEWHERE, "nobody who has it answers; try again a little later"));
        }
        return bytes.toArray();
    }

    Entry delete(byte[] key, Scope scope, Condition condition, Creation creation) throws ApiException {
        get(key, scope);
        return written(node.delete(key, scope, condition, creation));
    }

    /** Waits until enough agents hold an entry that was just written. Throws if they do not in time. */
    void spread(Entry entry, int copies, Duration within) throws ApiException {
        if (copies == 1) {
            return;
        }
        int known = patiently(node.copies(entry, copies, within.toNanos()), within.toSeconds() + PATIENCE_SECONDS);
        if (known < copies) {
            throw new ApiException(Problem.copies(known, copies));
        }
    }

    /**
     * Lists the entries of a scope in the order of their keys: those whose keys begin in one of some ways and come after
     * {@code after}.
     */
    EntriesDocument list(Scope scope, KeyPrefixes prefixes, byte @Nullable [] after, int max) {
        Comparator<Entry> byKey = Comparator.comparing(Entry::keyBytes, Arrays::compareUnsigned);
        PriorityQueue<Entry> least = new PriorityQueue<>(byKey.reversed());
        View view = node.view();
        view.of(scope).forEach(scope, entry -> {
            if (view.isShown(entry)
                    && (!prefixes.areOpen() || !isReserved(entry))
                    && isWanted(entry.keyBytes(), prefixes, after)) {
                least.add(entry);
                if (least.size() > max + 1) {
                    least.remove();
                }
            }
        });
        Entry[] found = least.toArray(new Entry[0]);
        Arrays.sort(found, byKey);
        int length = pageLength(found, max);
        String next = found.length > length ? HexFormat.of().formatHex(found[length - 1].keyBytes()) : null;
        return new EntriesDocument(
                Arrays.stream(found).limit(length).map(this::document).toList(), next);
    }

    /** Returns an entry for readers, with its end. */
    EntryDocument document(Entry entry) {
        return EntryDocument.of(entry, node.view().ends());
    }

    /** Returns how many entries fit the page. Long entries make it shorter, because the answer is made in memory. */
    private int pageLength(Entry[] found, int max) {
        long bytes = 0;
        for (int i = 0; i < Math.min(found.length, max); i++) {
            bytes += found[i].heldLength();
            if (i > 0 && bytes > pageBytesMax) {
                return i;
            }
        }
        return Math.min(found.length, max);
    }

    /** Returns whether the agent that wrote an entry did so by itself. Only those who ask for such entries want them. */
    public static boolean isReserved(Entry entry) {
        OwnedName owned = OwnedName.read(entry.keyBytes());
        return owned != null && owned.isReserved();
    }

    private static boolean isWanted(byte[] key, KeyPrefixes prefixes, byte @Nullable [] after) {
        return prefixes.begin(key) && (after == null || Arrays.compareUnsigned(key, after) > 0);
    }

    /**
     * Proves that a key is in a state, or that it is not.
     *
     * @param under the root of the proof: that of the whole swarm, or that of this agent's state
     */
    ProofDocument proof(byte[] key, Scope scope, Scope under) throws ApiException {
        if (scope == Scope.AGENT || !scope.reaches(under)) {
            throw new ApiException(Problem.badRequest("no such root is about keys of scope " + Documents.lower(scope)));
        }
        Hash place = place(key, scope);
        View view = node.view();
        State state = view.state();
        Hash root = state.root(under, new Hasher());
        ProofDocument proof = proofs.get(new ProofKey(root, place), wanted -> prove(state, key, scope, under));
        Entry held = state.get(place);
        return held != null && view.ends().hide(held) ? proof.over() : proof;
    }

    public static ProofDocument prove(State state, byte[] key, Scope scope, Scope under) {
        Hasher hasher = new Hasher();
        Hash place = scope.place(key, hasher);
        Proof proof = state.prove(place, under, hasher);
        byte[] proofBytes = new byte[proof.encodedLength()];
        proof.encode(proofBytes, 0);
        Entry entry = state.get(place);
        byte[] entryBytes = new byte[entry == null ? 0 : entry.encodedLength()];
        if (entry != null) {
            entry.encode(entryBytes, 0);
        }
        return new ProofDocument(
                entry == null ? "absent" : entry.isTombstone() ? "deleted" : "present",
                Documents.base64(key),
                Documents.lower(scope),
                place.hex(),
                under == Scope.SWARM ? "swarm" : "state",
                state.root(under, hasher).hex(),
                Documents.base64(proofBytes),
                proofBytes.length,
                entry == null ? null : Documents.base64(entryBytes),
                entry == null ? null : EntryDocument.of(entry),
                null);
    }

    /** Estimates the memory of a proof. Its entry is there as text and encoded. */
    private static int memoryBytes(ProofDocument proof) {
        return 1_024
                + 2 * proof.proofBytes()
                + 2 * (proof.entry() == null ? 0 : proof.entry().length());
    }

    ConvergenceDocument convergence(byte[] key, Scope scope) throws ApiException {
        if (scope == Scope.AGENT) {
            throw new ApiException(Problem.badRequest("keys of scope agent stay where they are"));
        }
        CompletableFuture<Convergence.@Nullable Estimate> asked = node.convergence(place(key, scope));
        Convergence.Estimate estimate = patiently(asked);
        if (estimate == null) {
            throw new ApiException(Problem.notFound("nothing is known of how far this key has come"));
        }
        return ConvergenceDocument.of(estimate);
    }

    private Hash place(byte[] key, Scope scope) throws ApiException {
        if (key.length == 0 || key.length > limits.keyBytesMax()) {
            throw new ApiException(refusal(Refusal.KEY_SIZE));
        }
        return scope.place(key, new Hasher());
    }

    private Entry written(CompletableFuture<Outcome> writing) throws ApiException {
        return switch (patiently(writing)) {
            case Outcome.Written(Entry entry) -> entry;
            case Outcome.Refused(Refusal reason) -> throw new ApiException(refusal(reason));
        };
    }

    /** Waits for something that the agent writes about itself. Null says that nothing had to be written. */
    public void made(CompletableFuture<@Nullable Outcome> writing) throws ApiException {
        if (patiently(writing) instanceof Outcome.Refused(Refusal reason)) {
            throw new ApiException(refusal(reason));
        }
    }

    public static <T extends @Nullable Object> T patiently(CompletableFuture<T> answer) throws ApiException {
        return patiently(answer, PATIENCE_SECONDS);
    }

    private static <T extends @Nullable Object> T patiently(CompletableFuture<T> answer, long seconds)
            throws ApiException {
        try {
            return answer.get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            if (e.getCause() instanceof Condition.Unmet unmet) {
                Problem problem = Preconditions.unmet(unmet.held());
                throw new ApiException(unmet.isOneOfSeveral() ? problem.of(unmet.draft()) : problem);
            }
            if (e.getCause() instanceof Unsaved unsaved) {
                String detail = String.valueOf(unsaved.getMessage());
                throw new ApiException(Problem.of(ProblemKind.NOT_SAVED, detail));
            }
            throw new ApiException(Problem.of(ProblemKind.NOT_RUNNING, "it is busy or has stopped"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ApiException(Problem.of(ProblemKind.NOT_RUNNING, "the server is stopping"));
        }
    }

    Problem refusal(Refusal reason) {
        return switch (reason) {
            case KEY_SIZE -> Problem.of(ProblemKind.KEY_SIZE, "keys have 1 to " + limits.keyBytesMax() + " bytes");
            case KEY_OWNER -> Problem.of(ProblemKind.KEY_OWNER, "only the agents that it names may write it");
            case VALUE_SIZE -> Problem.of(ProblemKind.VALUE_SIZE, "up to " + limits.valueBytesMax() + " bytes");
            case FULL -> Problem.of(ProblemKind.FULL, "delete something, or raise the agent's limits or memory");
            case BUSY -> Problem.of(ProblemKind.BUSY, "earlier writes wait to be passed on; try again a little later");
            case LEAVING -> Problem.of(ProblemKind.LEAVING, "write to another one");
            case CLOCK -> Problem.of(ProblemKind.CLOCK, node.troubles().reason(Trouble.CLOCK));
            case IDENTITY -> silent();
        };
    }

    /** The agent is silent, so no other agent would get what is written here. */
    public static Problem silent() {
        return Problem.of(
                ProblemKind.IDENTITY,
                "it started first, so that this one is silent; stop one of them, or start it once with --new-identity");
    }
}
