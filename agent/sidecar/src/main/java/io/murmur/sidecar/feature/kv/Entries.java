package io.murmur.sidecar.feature.kv;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.config.HeapShares;
import io.murmur.crdt.part.PartKey;
import io.murmur.hierarchical.query.aggregate.AggregateKey;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.PendingResponse;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.StateGuard;
import io.murmur.sidecar.feature.kv.EntryDocuments.ConvergenceDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Scan;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.write.Condition;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads, writes and proves entries. Calls may block, so run them on a virtual thread. */
public final class Entries {
    private static final long PAGE_BYTES_MAX = 8 << 20;

    private final Node node;
    private final KeyIndex index;
    private final Limits limits;
    private final long pageBytesMax;
    private final Cache<ProofKey, ProofDocument> proofs;

    private record ProofKey(Hash root, Hash keyHash) {}

    public Entries(Node node) {
        this.node = node;
        this.index = new KeyIndex(node::view);
        this.limits = node.config().settings().limits();
        this.pageBytesMax =
                Math.min(PAGE_BYTES_MAX, HeapShares.of(node.config()).historyBytes() / 2);
        long proofBytes = HeapShares.of(node.config()).historyBytes();
        int weightMin = (int) (proofBytes / Math.max(1, node.config().caches().proofs()));
        this.proofs = Caffeine.newBuilder()
                .maximumWeight(node.config().caches().proofs() == 0 ? 0 : proofBytes)
                .weigher((ProofKey key, ProofDocument proof) -> Math.max(weightMin, memoryBytes(proof)))
                .executor(Runnable::run)
                .build();
    }

    public KeyIndex index() {
        return index;
    }

    public Entry get(byte[] key, Scope scope) throws ApiException {
        return get(node.view(), key, scope);
    }

    /** Returns the entry under a key in this view. Throws a 404 problem if there is none. */
    public Entry get(View view, byte[] key, Scope scope) throws ApiException {
        Entry entry = view.find(scope, keyHash(key, scope));
        if (entry == null) {
            throw new ApiException(Problem.notFound("no entry of scope " + Encodings.lower(scope) + " has this key"));
        }
        return entry;
    }

    public Entry put(byte[] key, byte[] value, Scope scope, Condition condition) throws ApiException {
        return put(key, value, scope, Lifetime.FOREVER, condition);
    }

    public Entry put(byte[] key, byte[] value, Scope scope, Lifetime lifetime, Condition condition)
            throws ApiException {
        return awaitEntry(startPut(key, value, scope, lifetime, condition), value.length);
    }

    /** Starts a write. Blocks only if it {@link #mayBlock}. */
    CompletableFuture<Outcome> startPut(byte[] key, byte[] value, Scope scope, Lifetime lifetime, Condition condition)
            throws ApiException {
        requireKeySize(key);
        AgentCalls.requireAdmitted(node);
        requireCheckable(condition, scope);
        if (isLarge(value)) {
            return node.putLarge(key, value, scope, lifetime, condition);
        }
        if (!lifetime.expires()) {
            return node.writes().put(key, value, scope, condition);
        }
        EntryDraft draft = new EntryDraft(Bytes.of(key), new EntryDraft.Value(Bytes.of(value)), scope, lifetime);
        return node.writes().write(draft, condition);
    }

    boolean mayBlock(byte[] value) {
        return isLarge(value) || !node.view().hasState();
    }

    private boolean isLarge(byte[] value) {
        return value.length > limits.valueBytesMax();
    }

    /** Responds to a write once it has finished, with the problems of {@link #awaitEntry} but without blocking. */
    PendingResponse respond(CompletableFuture<Outcome> writing, Function<Entry, ApiResponse> response) {
        return new PendingResponse(writing, AgentCalls.TIMEOUT_SECONDS, () -> {
            try {
                return response.apply(written(AgentCalls.await(writing, 0)));
            } catch (ApiException e) {
                return ApiResponse.problem(e.problem());
            }
        });
    }

    /** Returns the value of an entry. If it must be fetched from another agent, waits while that progresses. */
    byte[] value(Entry entry) throws ApiException {
        if (entry.kind() != Kind.REFERENCE) {
            return entry.value();
        }
        long timeoutNanos = TimeUnit.SECONDS.toNanos(AgentCalls.TIMEOUT_SECONDS);
        while (true) {
            CompletableFuture<@Nullable Bytes> fetching = node.content(entry);
            // The fetch continues after the timeout, so a retry may succeed.
            CompletableFuture<@Nullable Bytes> waiting =
                    fetching.copy().completeOnTimeout(null, timeoutNanos, TimeUnit.NANOSECONDS);
            boolean progresses = AgentCalls.await(waiting, 2 * AgentCalls.TIMEOUT_SECONDS) == null
                    && AgentCalls.await(
                            node.execute((agent, now) -> agent.fetchProgresses(now, entry.reference(), timeoutNanos)));
            Bytes bytes = fetching.getNow(null);
            if (bytes != null) {
                return bytes.toArray();
            }
            if (!progresses) {
                throw new ApiException(ProblemKind.ELSEWHERE, whyUnavailable(entry, fetching.isDone()));
            }
        }
    }

    private String whyUnavailable(Entry entry, boolean failed) {
        if (entry.referenceBytes() > node.budget().readableBytes()) {
            return "its " + entry.referenceBytes()
                    + " bytes are too many for this agent's heap; raise it (-Xmx), or use" + " another agent";
        }
        if (!failed) {
            return "it is still being fetched; retry later";
        }
        return node.view().hasPeers()
                ? "no agent that has it responded; retry later, or write it again if its holders are gone"
                : "this agent does not store it, and has no live peer; retry later";
    }

    /** Throws a 503 problem for a condition on an entry that may be stale or missing. */
    void requireCheckable(Condition condition, Scope scope) throws ApiException {
        if (!condition.equals(Condition.NONE) && scope != Scope.AGENT) {
            StateGuard.requireComplete(node);
        }
    }

    /** Returns the view in which a deletion looks for its keys, once a new agent has them. */
    View awaitView(Scope scope) throws ApiException {
        if (scope != Scope.AGENT) {
            StateGuard.awaitState(node);
        }
        return node.view();
    }

    /** Returns whether the agent may lack entries of a scope, so that a deletion cannot ask whether its key exists. */
    static boolean mayLack(View view, Scope scope) {
        return view.isIncomplete() && scope != Scope.AGENT;
    }

    /** Deletes a key. Throws a 404 problem if it is known to have no visible value. */
    public Entry delete(byte[] key, Scope scope, Condition condition) throws ApiException {
        requireKeySize(key);
        requireCheckable(condition, scope);
        View view = awaitView(scope);
        if (!mayLack(view, scope)) {
            if (condition.equals(Condition.NONE) && eraseEnded(view, key, scope)) {
                throw new ApiException(Problem.notFound("the key had ended; its stored value is now deleted"));
            }
            if (view.find(scope, keyHash(key, scope)) == null) {
                AgentCalls.await(node.synced()); // this may be the retry of an unsaved deletion
            }
            get(view, key, scope);
        }
        AgentCalls.requireAdmitted(node);
        return awaitEntry(node.writes().delete(key, scope, condition), 0);
    }

    /** Deletes the value of a key that has ended, which disks and proofs still have. Returns whether there was one. */
    boolean eraseEnded(View view, byte[] key, Scope scope) throws ApiException {
        Entry stored = view.of(scope).get(scope.position(key, new Hasher()));
        if (stored == null || !isErasable(view, stored)) {
            return false;
        }
        AgentCalls.requireAdmitted(node);
        try {
            var _ = awaitEntry(node.writes().delete(key, scope, held -> held == null), 0);
            return true;
        } catch (ApiException e) {
            if (e.problem().is(ProblemKind.PRECONDITION)) {
                return false; // it has just been written again
            }
            throw e;
        }
    }

    /** Returns whether an entry is a hidden value that this agent may delete. */
    boolean isErasable(View view, Entry entry) {
        if (entry.isTombstone() || view.isVisible(entry)) {
            return false;
        }
        OwnedName owned = OwnedName.read(entry.keyBytes());
        return owned == null || owned.writers().contains(node.writer());
    }

    /** Waits until {@code copies} agents have the entry. Throws on timeout. */
    public void awaitCopies(Entry entry, int copies, Duration within) throws ApiException {
        if (copies == 1) {
            return;
        }
        int known = AgentCalls.await(
                node.awaitCopies(entry, copies, within.toNanos()), within.toSeconds() + AgentCalls.TIMEOUT_SECONDS);
        if (known < copies) {
            throw new ApiException(Problem.copies(known, copies));
        }
    }

    /** Lists the matching entries of a scope in key order, starting after the key {@code after}. */
    EntriesDocument list(Scope scope, KeyPrefixes prefixes, byte @Nullable [] after, int max) {
        List<Entry> found = index.current().list(scope, prefixes, after, max + 1);
        int length = pageLength(found, max);
        String next = found.size() > length
                ? HexFormat.of().formatHex(found.get(length - 1).keyBytes())
                : null;
        return new EntriesDocument(
                Scan.of(found).limit(length).map(this::document).toList(), next);
    }

    /** Returns the document of an entry, including its expiry. */
    EntryDocument document(Entry entry) {
        return EntryDocument.of(entry, node.view().ends());
    }

    /** Returns the number of entries in the page. Large entries shorten it, because the response is built in memory. */
    private int pageLength(List<Entry> found, int max) {
        long bytes = 0;
        for (int i = 0; i < Math.min(found.size(), max); i++) {
            bytes += found.get(i).accountedLength();
            if (i > 0 && bytes > pageBytesMax) {
                return i;
            }
        }
        return Math.min(found.size(), max);
    }

    /** Returns true if agents fetch an entry's value only to read it, or else null, which a document omits. */
    public static @Nullable Boolean onDemand(Node node, Entry entry) {
        long eagerBytesMax = node.config().gossip().contentMax().bytes();
        return (entry.kind() == Kind.REFERENCE && entry.referenceBytes() > eagerBytesMax) ? true : null;
    }

    /** Returns whether this is an agent's internal entry. These are hidden unless a client selects them. */
    public static boolean isReserved(Entry entry) {
        OwnedName owned = OwnedName.read(entry.keyBytes());
        return owned == null ? entry.scope() == Scope.SWARM && hasOwnRoutes(entry.keyBytes()) : owned.isReserved();
    }

    /** Returns whether an application wrote an entry, directly, as a change to a value that merges, or as an aggregate. */
    public static boolean isOfApplication(Entry entry) {
        return !isReserved(entry) || PartKey.isPart(entry) || AggregateKey.DEFINITION.nameIn(entry) != null;
    }

    /** Returns whether a key belongs to a value that merges or to an aggregate. */
    static boolean hasOwnRoutes(byte[] key) {
        return key.length > 0 && key[0] == 0 && (PartKey.isPart(key) || AggregateKey.matches(key));
    }

    /**
     * Proves the presence or absence of a key.
     *
     * @param under selects the swarm root or this agent's state root
     */
    ProofDocument proof(byte[] key, Scope scope, Scope under) throws ApiException {
        if (scope == Scope.AGENT || !scope.reaches(under)) {
            throw ApiException.badRequest("this root does not cover keys of scope " + Encodings.lower(scope));
        }
        Hash keyHash = keyHash(key, scope);
        View view = node.view();
        State state = view.state();
        Hash root = state.root(under, new Hasher());
        ProofDocument proof = proofs.get(new ProofKey(root, keyHash), _ -> prove(state, key, scope, under));
        Entry held = state.get(keyHash);
        return held != null && view.ends().isExpired(held) ? proof.with(proof.verdict(), true) : proof;
    }

    public static ProofDocument prove(State state, byte[] key, Scope scope, Scope under) {
        Hasher hasher = new Hasher();
        Hash keyHash = scope.position(key, hasher);
        return ProofDocument.of(
                key, scope, state.root(under, hasher), state.prove(keyHash, under, hasher), state.get(keyHash));
    }

    /** Estimates the heap size of a proof, which contains its entry both as text and encoded. */
    private static int memoryBytes(ProofDocument proof) {
        return 1_024
                + 2 * proof.proofBytes()
                + 2 * (proof.entry() == null ? 0 : proof.entry().length());
    }

    ConvergenceDocument convergence(byte[] key, Scope scope, boolean groupOnly) throws ApiException {
        return new Convergences(node).of(keyHash(key, scope), scope, groupOnly);
    }

    private Hash keyHash(byte[] key, Scope scope) throws ApiException {
        requireKeySize(key);
        return scope.position(key, new Hasher());
    }

    public void requireKeySize(byte[] key) throws ApiException {
        if (key.length == 0 || key.length > limits.keyBytesMax()) {
            throw new ApiException(AgentCalls.problemFor(node, WriteRejection.KEY_SIZE));
        }
    }

    Entry awaitEntry(CompletableFuture<Outcome> writing, int bytes) throws ApiException {
        return written(AgentCalls.awaitWrite(writing, bytes));
    }

    private Entry written(Outcome outcome) throws ApiException {
        return switch (outcome) {
            case Outcome.Written(Entry entry) -> entry;
            case Outcome.Rejected(WriteRejection reason) -> throw new ApiException(AgentCalls.problemFor(node, reason));
        };
    }

    /**
     * Waits for a write of an internal entry, and throws if it is rejected. A null outcome means that no write was
     * needed.
     */
    public void awaitWrite(CompletableFuture<@Nullable Outcome> writing) throws ApiException {
        if (AgentCalls.await(writing) instanceof Outcome.Rejected(WriteRejection reason)) {
            throw new ApiException(AgentCalls.problemFor(node, reason));
        }
    }
}
