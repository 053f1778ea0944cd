package io.murmur.sidecar.ledger;

import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiRequest;
import io.murmur.sidecar.http.Parameter;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.http.Route;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerKeyDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerKeysDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerProofDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerStatusDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.TransactionDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.TransactionResultDocument;
import io.murmur.sidecar.ledger.LockDocuments.LockDocument;
import io.murmur.sidecar.ledger.LockDocuments.PermitDocument;
import io.murmur.sidecar.ledger.LockDocuments.SessionDocument;
import io.murmur.sidecar.ledger.LockDocuments.SessionsDocument;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.watch.WatchDocuments.ResetDocument;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The routes of the ledger. Every path below {@code /v1/ledger/} is a key, so the others stand beside it. The handlers are
 * lambdas, because a method reference would load the ledger's classes at an agent without it.
 *
 * @param host null at an agent without the ledger
 */
public record LedgerRoutes(Node node, @Nullable LedgerHost host) implements Feature {
    static final Parameter DEADLINE =
            Parameter.query("deadline", "How long the ledger tries, up to `1m`. Without it, `ledger.deadline`.");
    static final Parameter PREFIX = Parameter.query("prefix", "Only keys of the ledger that begin with this text.");
    static final Parameter SNAPSHOT = Parameter.query(
            "snapshot",
            "`new` reads all pages at one moment. For the next pages, give this agent the `snapshot` of the first within"
                    + " a minute.");
    static final Parameter VERSION =
            Parameter.query("version", "The version of a write to prove, even if the key has changed since.");
    static final Parameter TTL = new Parameter(
            "ttl",
            false,
            "How long the session lasts after each renewal, from `1s` to `1d`.",
            Parameter.Text.ANY,
            "15s");
    static final Parameter SESSION =
            new Parameter("session", false, "The id of the session. It must be given.", Parameter.Text.REQUIRED, null);
    static final Parameter LOCK_DELAY = Parameter.flag(
            "lockDelay", "Whether the session keeps its locks until it expires when it is ended without `force`.");
    static final Parameter FORCE =
            Parameter.flag("force", "Whether to release the locks at once, even if the session has a lock delay.");
    static final Parameter PERMITS = new Parameter(
            "permits",
            false,
            "How many sessions may hold the lock. All of them must say the same.",
            new Parameter.Range(1, 256),
            "1");

    private static final ProblemKind[] READING = {ProblemKind.NO_LEDGER, ProblemKind.NO_QUORUM, ProblemKind.CONTENDED};
    private static final ProblemKind[] WRITING = {
        ProblemKind.NO_LEDGER,
        ProblemKind.NO_QUORUM,
        ProblemKind.CONTENDED,
        ProblemKind.OUTCOME_UNKNOWN,
        ProblemKind.FULL
    };

    @Override
    public List<Route> routes() {
        return Stream.of(ofOneKey(), ofManyKeys(), new BackupRoutes(node, host).all(), ofSessions(), ofLocks())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void tick() {
        if (host != null) {
            host.look();
        }
    }

    @Override
    public void close() {
        if (host != null) {
            host.close();
        }
    }

    private List<Route> ofOneKey() {
        return List.of(
                Route.get("/v1/ledger/{key}", request -> keys(request).get())
                        .does("Reads a key of the ledger, or its value alone for `Accept: application/octet-stream`.")
                        .takes(DEADLINE)
                        .tells(LedgerKeyDocument.class)
                        .tells(200, "application/octet-stream", null)
                        .refuses(READING)
                        .refuses(ProblemKind.NOT_FOUND),
                Route.put("/v1/ledger/{key}", request -> keys(request).put())
                        .does(
                                "Writes the body to a key of the ledger. A condition is one version to match, or `If-None-Match: *`.")
                        .takes(DEADLINE, Parameter.IF_MATCH, Parameter.IF_NONE_MATCH)
                        .readsBytes()
                        .tells(LedgerKeyDocument.class)
                        .refuses(WRITING)
                        .refuses(ProblemKind.PRECONDITION),
                Route.delete("/v1/ledger/{key}", request -> keys(request).delete())
                        .does("Deletes a key of the ledger, and tells the version that it had.")
                        .takes(DEADLINE, Parameter.IF_MATCH)
                        .tells(LedgerKeyDocument.class)
                        .refuses(WRITING)
                        .refuses(ProblemKind.PRECONDITION),
                Route.get("/v1/ledger-proofs/{key}", request -> keys(request).prove())
                        .does("Proves what is under a key of the ledger, or that nothing is.")
                        .takes(VERSION, DEADLINE)
                        .tells(LedgerProofDocument.class)
                        .refuses(READING)
                        .refuses(ProblemKind.NOT_RUNNING, ProblemKind.COMPACTED));
    }

    private List<Route> ofManyKeys() {
        return List.of(
                Route.get("/v1/ledger", request -> keys(request).list())
                        .does("Lists keys of the ledger in their order, up to 1,000 a page.")
                        .takes(PREFIX, Parameter.LIMIT, Parameter.AFTER, SNAPSHOT, DEADLINE)
                        .tells(LedgerKeysDocument.class)
                        .refuses(READING)
                        .refuses(ProblemKind.COMPACTED),
                Route.post("/v1/ledger", request -> keys(request).transact())
                        .does("Takes all steps of a transaction at one moment, or none.")
                        .takes(DEADLINE)
                        .reads(TransactionDocument.class)
                        .tells(TransactionResultDocument.class)
                        .refuses(WRITING),
                Route.get(
                                "/v1/ledger-watch",
                                request -> keys(request)
                                        .watch(node.config().api().heartbeat().nanos()))
                        .does("Follows keys of the ledger, as server-sent events.")
                        .takes(PREFIX, Parameter.SINCE, Parameter.LAST_EVENT_ID)
                        .tells(
                                new Route.Event("ready", "The watch has begun.", null),
                                new Route.Event(
                                        "change",
                                        "A key was written, or deleted if its version is 0.",
                                        LedgerKeyDocument.class),
                                new Route.Event(
                                        "progress", "Only other keys have changed. Resume after this event.", null),
                                new Route.Event(
                                        "unavailable",
                                        "A shard cannot be reached, and the watch ends: resume it at any agent.",
                                        ResetDocument.class),
                                new Route.Event(
                                        "reset",
                                        "Changes were missed, and the watch ends: list the keys anew.",
                                        ResetDocument.class))
                        .refuses(READING)
                        .refuses(ProblemKind.WATCHERS, ProblemKind.COMPACTED),
                Route.get("/v1/ledger-status", request -> keys(request).status())
                        .does("Shows the shards of the ledger, after asking their replicas.")
                        .tells(LedgerStatusDocument.class)
                        .refuses(ProblemKind.NO_LEDGER));
    }

    private List<Route> ofSessions() {
        return List.of(
                Route.get("/v1/sessions", request -> locks(request).sessions())
                        .does("Lists the open sessions.")
                        .takes(DEADLINE)
                        .tells(SessionsDocument.class)
                        .refuses(READING),
                Route.post(
                                "/v1/sessions",
                                request -> locks(request).open(node.self().name()))
                        .does("Opens a session. It expires if it is not renewed in time.")
                        .takes(TTL, LOCK_DELAY, DEADLINE)
                        .tells(SessionDocument.class)
                        .refuses(WRITING),
                Route.put("/v1/sessions/{session}", request -> locks(request).renew())
                        .does("Renews a session.")
                        .takes(DEADLINE)
                        .tells(SessionDocument.class)
                        .refuses(WRITING)
                        .refuses(ProblemKind.NO_SESSION),
                Route.delete("/v1/sessions/{session}", request -> locks(request).end())
                        .does("Ends a session if it is open, and releases its locks after its lock delay, if any.")
                        .takes(FORCE, DEADLINE)
                        .tells(204, "", null)
                        .refuses(WRITING));
    }

    private List<Route> ofLocks() {
        return List.of(
                Route.get("/v1/locks/{lock}", request -> locks(request).holders())
                        .does("Shows the holders of a lock, semaphore or leader key.")
                        .takes(DEADLINE)
                        .tells(LockDocument.class)
                        .refuses(READING),
                Route.put("/v1/locks/{lock}", request -> locks(request).acquire())
                        .does("Takes a lock for a session. The body is a text that others read of the holder.")
                        .takes(SESSION, PERMITS, Parameter.WAIT, DEADLINE)
                        .readsBytes()
                        .tells(PermitDocument.class)
                        .refuses(WRITING)
                        .refuses(ProblemKind.NO_SESSION, ProblemKind.HELD),
                Route.delete("/v1/locks/{lock}", request -> locks(request).release())
                        .does("Releases a lock if the session holds it.")
                        .takes(SESSION, DEADLINE)
                        .tells(204, "", null)
                        .refuses(WRITING)
                        .refuses(ProblemKind.NO_SESSION));
    }

    private LedgerRequests keys(ApiRequest request) throws ApiException {
        LedgerCalls calls = calls(request);
        return new LedgerRequests(calls, request);
    }

    private LockRequests locks(ApiRequest request) throws ApiException {
        LedgerCalls calls = calls(request);
        return new LockRequests(calls, request);
    }

    LedgerCalls calls(ApiRequest request) throws ApiException {
        if (host == null) {
            throw new ApiException(Problem.of(ProblemKind.NO_LEDGER, "set ledger.bind, or ask an agent that has it"));
        }
        return LedgerCalls.of(host, request);
    }
}
