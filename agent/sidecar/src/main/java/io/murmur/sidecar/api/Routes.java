package io.murmur.sidecar.api;

import static io.murmur.sidecar.api.Parameter.AFTER;
import static io.murmur.sidecar.api.Parameter.COPIES;
import static io.murmur.sidecar.api.Parameter.IF_MATCH;
import static io.murmur.sidecar.api.Parameter.IF_NONE_MATCH;
import static io.murmur.sidecar.api.Parameter.INTERNAL;
import static io.murmur.sidecar.api.Parameter.LAST_EVENT_ID;
import static io.murmur.sidecar.api.Parameter.LIFETIME;
import static io.murmur.sidecar.api.Parameter.LIMIT;
import static io.murmur.sidecar.api.Parameter.OF;
import static io.murmur.sidecar.api.Parameter.PREFIX;
import static io.murmur.sidecar.api.Parameter.SCOPE;
import static io.murmur.sidecar.api.Parameter.SINCE;
import static io.murmur.sidecar.api.Parameter.TTL;
import static io.murmur.sidecar.api.Parameter.UNDER;
import static io.murmur.sidecar.api.Parameter.WITHIN;
import static io.murmur.sidecar.api.Parameter.WRITERS;
import static io.murmur.sidecar.api.ProblemKind.BUSY;
import static io.murmur.sidecar.api.ProblemKind.CLOCK;
import static io.murmur.sidecar.api.ProblemKind.ELSEWHERE;
import static io.murmur.sidecar.api.ProblemKind.FLAT;
import static io.murmur.sidecar.api.ProblemKind.FULL;
import static io.murmur.sidecar.api.ProblemKind.IDENTITY;
import static io.murmur.sidecar.api.ProblemKind.KEY_OWNER;
import static io.murmur.sidecar.api.ProblemKind.KEY_SIZE;
import static io.murmur.sidecar.api.ProblemKind.LEAVING;
import static io.murmur.sidecar.api.ProblemKind.NOT_DEAD;
import static io.murmur.sidecar.api.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.ProblemKind.NOT_RUNNING;
import static io.murmur.sidecar.api.ProblemKind.NOT_SAVED;
import static io.murmur.sidecar.api.ProblemKind.PRECONDITION;
import static io.murmur.sidecar.api.ProblemKind.RESERVED;
import static io.murmur.sidecar.api.ProblemKind.UNCOUNTED;
import static io.murmur.sidecar.api.ProblemKind.VALUE_SIZE;
import static io.murmur.sidecar.api.ProblemKind.WATCHERS;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.access.AccessRole;
import io.murmur.sidecar.api.Documents.ChangeDocument;
import io.murmur.sidecar.api.Documents.ConvergenceDocument;
import io.murmur.sidecar.api.Documents.EntriesDocument;
import io.murmur.sidecar.api.Documents.EntryDocument;
import io.murmur.sidecar.api.Documents.MemberDocument;
import io.murmur.sidecar.api.Documents.MembersDocument;
import io.murmur.sidecar.api.Documents.ProofDocument;
import io.murmur.sidecar.api.Documents.ResetDocument;
import io.murmur.sidecar.api.Documents.VersionDocument;
import io.murmur.sidecar.api.NetworkDocuments.NetworkDocument;
import io.murmur.sidecar.api.PatternDocuments.PatternsDocument;
import io.murmur.sidecar.api.Route.Event;
import io.murmur.sidecar.api.TreeDocuments.CountDocument;
import io.murmur.sidecar.api.TreeDocuments.LeaderDocument;
import io.murmur.sidecar.api.TreeDocuments.TreeDocument;
import io.murmur.sidecar.ledger.LedgerHost;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.operation.Operations;
import io.murmur.sidecar.service.TagRule;
import io.murmur.sidecar.transport.Addresses;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All routes of the API, version 1. */
final class Routes {
    /** The reasons to refuse a write. */
    private static final ProblemKind[] WRITING = {
        KEY_SIZE,
        VALUE_SIZE,
        PRECONDITION,
        BUSY,
        CLOCK,
        IDENTITY,
        LEAVING,
        NOT_RUNNING,
        ProblemKind.COPIES,
        FULL,
        NOT_SAVED
    };

    private final Node node;
    private final Entries entries;
    private final RequestKeys keys;
    private final EntryRequests keyed;
    private final Trees trees;
    private final Polls polls;
    private final Voters voters;
    private final Counts counts;
    private final Watches watches;
    private final Operations operations;
    private final String version;

    Routes(Node node, Feed feed, Operations operations, String version) {
        this.operations = operations;
        this.node = node;
        this.entries = new Entries(node);
        this.keys = new RequestKeys(node);
        this.keyed = new EntryRequests(node, entries, keys);
        this.trees = new Trees(node);
        this.polls = new Polls(node, entries);
        this.voters = new Voters(node, entries);
        this.counts = new Counts(node, entries);
        this.watches = new Watches(node, feed, trees, keys);
        this.version = version;
    }

    /** @param ledger null at an agent without the ledger */
    RouteTable table(@Nullable LedgerHost ledger) {
        List<Route> routes = new ArrayList<>();
        routes.addAll(ofEntries());
        routes.addAll(new BatchRequests(node, entries, keys).routes(WRITING));
        routes.addAll(ofKeys());
        routes.addAll(ofMembers());
        routes.addAll(ofLeaders());
        routes.addAll(new DecisionRoutes(polls, voters, new Revocations(node, entries)).all(WRITING));
        routes.addAll(new LedgerRoutes(node, ledger).all());
        routes.addAll(new OperationRoutes(operations).all());
        TagRule tags = new TagRule(operations.services());
        routes.addAll(EventRoutes.of(node, entries, counts, watches, tags).all(WRITING));
        routes.addAll(new ChoiceRoutes(node, tags).all());
        routes.addAll(new ServiceRoutes(node, operations.services(), entries).all(WRITING));
        routes.addAll(new TagRoutes(operations.services(), entries).all(WRITING));
        routes.add(Route.get("/v1/version", request -> version())
                .does("Shows the agent that answers, and its version.")
                .tells(VersionDocument.class));
        routes.addAll(new Health(node).routes(true));
        return new RouteTable(routes, true);
    }

    private List<Route> ofEntries() {
        return List.of(
                Route.get("/v1/entries", this::list)
                        .does(
                                "Lists entries in the order of their keys. Those that agents write by themselves are shown only for a `prefix` or `writers`.")
                        .takes(SCOPE, WRITERS, PREFIX, LIMIT, AFTER)
                        .tells(EntriesDocument.class)
                        .refuses(NOT_FOUND),
                Route.get("/v1/entries/{key}", keyed::read)
                        .does("Reads an entry, or its value alone for `Accept: application/octet-stream`.")
                        .takes(SCOPE, WRITERS, IF_MATCH, IF_NONE_MATCH)
                        .tells(EntryDocument.class)
                        .tells(200, "application/octet-stream", null)
                        .tells(304, "", null)
                        .refuses(KEY_SIZE, NOT_FOUND, PRECONDITION, ELSEWHERE, NOT_RUNNING),
                Route.put("/v1/entries/{key}", keyed::put)
                        .does("Writes the body as the value of a key.")
                        .readsBytes()
                        .takes(SCOPE, WRITERS, TTL, LIFETIME, COPIES, WITHIN, IF_MATCH, IF_NONE_MATCH)
                        .tells(EntryDocument.class)
                        .refuses(WRITING)
                        .refuses(NOT_FOUND, KEY_OWNER, RESERVED),
                Route.delete("/v1/entries/{key}", keyed::delete)
                        .does("Deletes an entry.")
                        .takes(SCOPE, WRITERS, COPIES, WITHIN, IF_MATCH, IF_NONE_MATCH)
                        .tells(EntryDocument.class)
                        .refuses(WRITING)
                        .refuses(NOT_FOUND, KEY_OWNER, RESERVED));
    }

    private List<Route> ofKeys() {
        return List.of(
                Route.get("/v1/proofs/{key}", this::proof)
                        .does("Proves what is under a key, or that nothing is.")
                        .takes(SCOPE, WRITERS, UNDER)
                        .tells(ProofDocument.class)
                        .refuses(KEY_SIZE, NOT_FOUND),
                Route.get("/v1/convergence/{key}", this::convergence)
                        .does("Estimates how far the swarm agrees on an entry.")
                        .takes(SCOPE, WRITERS)
                        .tells(ConvergenceDocument.class)
                        .refuses(KEY_SIZE, NOT_FOUND, NOT_RUNNING),
                Route.get("/v1/count", request -> ApiResponse.json(200, counts.count(null)))
                        .does("Counts the agents of the swarm.")
                        .tells(CountDocument.class)
                        .refuses(UNCOUNTED, BUSY, NOT_RUNNING),
                Route.get("/v1/count/{key}", request -> ApiResponse.json(200, counts.count(keys.read(request))))
                        .does("Counts the agents of the swarm, and those of them that hold an entry.")
                        .takes(WRITERS)
                        .tells(CountDocument.class)
                        .refuses(KEY_SIZE, NOT_FOUND, UNCOUNTED, BUSY, NOT_RUNNING),
                Route.get("/v1/watch", watches::changes)
                        .does("Follows changes of entries and members, as server-sent events.")
                        .takes(SCOPE, WRITERS, PREFIX, OF, INTERNAL, SINCE, LAST_EVENT_ID)
                        .tells(
                                new Event("ready", "The watch has begun.", null),
                                new Event("change", "An entry or a member has changed.", ChangeDocument.class),
                                new Event("reset", "Changes were missed: read everything anew.", ResetDocument.class))
                        .refuses(WATCHERS, NOT_FOUND));
    }

    private List<Route> ofMembers() {
        return List.of(
                Route.get(
                                "/v1/members",
                                request -> ApiResponse.json(
                                        200, new Members(node).list(operations.services(), TagRoutes.where(request))))
                        .does("Lists the agents that this one knows.")
                        .takes(TagRoutes.WHERE)
                        .tells(MembersDocument.class),
                Route.get("/v1/network", request -> ApiResponse.json(200, new NetworkReport(node).now()))
                        .does("Shows what this agent sees of its network, and its settings of the protocol.")
                        .tells(NetworkDocument.class),
                Route.get("/v1/patterns", request -> ApiResponse.json(200, PatternsDocument.of(node)))
                        .does("Shows what the agents of the swarm do together.")
                        .tells(PatternsDocument.class),
                Route.delete("/v1/members/{id}", this::forget)
                        .needs(AccessRole.ADMIN)
                        .does("Takes a dead member out of service.")
                        .tells(MemberDocument.class)
                        .refuses(NOT_FOUND, NOT_DEAD, IDENTITY, NOT_RUNNING));
    }

    private List<Route> ofLeaders() {
        return List.of(
                Route.get("/v1/tree", request -> ApiResponse.json(200, trees.tree()))
                        .does("Shows the groups that this agent is in or below.")
                        .tells(TreeDocument.class)
                        .refuses(FLAT),
                Route.get("/v1/leader", request -> ApiResponse.json(200, trees.leader()))
                        .does("Shows the leader of this agent's group.")
                        .tells(LeaderDocument.class)
                        .refuses(FLAT),
                Route.get("/v1/leader/watch", watches::leader)
                        .does("Follows the leader of this agent's group, as server-sent events.")
                        .tells(new Event(
                                "leader",
                                "The leader, its term, or whether it may act. The first event comes at once.",
                                LeaderDocument.class))
                        .refuses(FLAT, WATCHERS));
    }

    // --- entries ---------------------------------------------------------------------------------------------------

    private ApiResponse list(ApiRequest request) throws Refused {
        int max = request.number(LIMIT);
        return ApiResponse.json(200, entries.list(request.scope(), keys.prefixes(request), after(request), max));
    }

    private static byte @Nullable [] after(ApiRequest request) throws Refused {
        String after = request.text(AFTER);
        try {
            return after == null ? null : HexFormat.of().parseHex(after);
        } catch (IllegalArgumentException e) {
            throw new Refused(Problem.badRequest("after must be the \"next\" of the page before"));
        }
    }

    private ApiResponse proof(ApiRequest request) throws Refused {
        return ApiResponse.json(200, entries.proof(keys.read(request), request.scope(), under(request)));
    }

    /** Returns the root that the proof leads to: that of the agent's state, or the one that all groups share. */
    private static Scope under(ApiRequest request) throws Refused {
        return request.choice(UNDER).equals("swarm") ? Scope.SWARM : Scope.GROUP;
    }

    private ApiResponse convergence(ApiRequest request) throws Refused {
        return ApiResponse.json(200, entries.convergence(keys.read(request), request.scope()));
    }

    // --- the agent and its swarm -----------------------------------------------------------------------------------

    private ApiResponse forget(ApiRequest request) throws Refused {
        return ApiResponse.json(200, new Members(node).forget(new String(request.key(), StandardCharsets.UTF_8)));
    }

    private ApiResponse version() {
        Member self = node.self();
        return ApiResponse.json(
                200,
                new VersionDocument(
                        version,
                        Documents.hex(self.id()),
                        self.name(),
                        Addresses.text(self.address()),
                        self.incarnation(),
                        node.writer().hex()));
    }
}
