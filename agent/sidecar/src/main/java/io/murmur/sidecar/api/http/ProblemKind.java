package io.murmur.sidecar.api.http;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of error response. Clients distinguish them by type, which never changes. */
public enum ProblemKind {
    BAD_REQUEST(
            400,
            "Invalid request",
            "The request is not valid HTTP, lacks a single `Host` header, or has an unknown or invalid parameter."),
    KEY_SIZE(400, "Invalid key length", "The key is empty, or longer than `limits.key`."),
    PLAIN(400, "This API requires HTTPS", "`api.certificate` is set, and the request did not use TLS."),
    TOKEN(401, "A token is required", "The request has no token, or one that is not in `api.tokens`."),
    ROLE(
            403,
            "Insufficient role",
            "The caller's role is lower than [the request requires](../operate/access.md#tokens), its token is limited to other services, it is in a [team](../guides/teams.md#what-a-job-may-do), or its user is [not admitted](../operate/access.md#local-users)."),
    HOST(403, "Host name not allowed", "`Host` is not an IP address, `localhost` or one of `api.hosts`."),
    KEY_OWNER(403, "The key belongs to another agent", "The key has writers, and this agent is not one of them."),
    RESERVED(
            403,
            "The name is reserved",
            "A name with `writers` starts with `murmur/`, or the key belongs to a value that merges or to an aggregate."),
    NOT_A_VOTER(
            403,
            "The agent is not a voter",
            "This agent is not in the voter set of the epoch, or not on the roll of the census."),
    FORGED(403, "The authority did not sign this", "The signature was not made by `security.authority`."),
    REACH(403, "Health check not allowed", "The service's check would run a program or contact another machine."),
    ORIGIN(
            403,
            "Browser request not allowed",
            "The request comes from a page of another site, or a page tries to write without a token."),
    NOT_FOUND(404, "Not found", "The entry, member or other thing that the request names does not exist."),
    NO_PATH(
            404,
            "No such path",
            "The API has no such request. The agent's address may be wrong, or its release too old."),
    FLAT(404, "This swarm has no leaders", "`swarm.topology` is `flat`."),
    NO_AUTHORITY(404, "Voting is not configured", "`security.authority` is not set."),
    NOT_AN_ISSUER(404, "The agent issues no passports", "`security.delegation` is not set, or its file is not valid."),
    NO_LEDGER(
            404,
            "This agent has no ledger",
            "`ledger.bind` is not set, and no other agent offers its ledger for this request."),
    NO_TRACES(404, "This agent keeps no traces", "`telemetry.traceBuffer` is 0."),
    NO_SESSION(
            404, "The session has ended", "The session was closed or revoked, or has expired. Its holder must stop."),
    NO_APPLICATION(
            404, "The application has ended", "No stream of `/v1/application` with this id is open at this agent."),
    METHOD(405, "Method not allowed", "`Allow` lists the methods that the path supports."),
    WRONG_KIND(
            409,
            "The name has another kind",
            "The name belongs to a value of another kind, such as a set or a counter."),
    NOT_DEAD(409, "The member is not dead", "Only a dead member can be forgotten."),
    NO_VOTERS(409, "There are no voters yet", "This agent has not received the first voter set."),
    NOT_ATTESTED(
            409,
            "The voters' post-quantum keys are not attested",
            "The agent knows no attestation from which it can prove this result."),
    FOUNDED(409, "A different voter set exists", "The epoch does not follow the agent's current epoch."),
    CLOSED(409, "The question has a result", "It accepts no more votes and cannot be cancelled."),
    ANSWERED(
            409,
            "The agent has already answered",
            "An agent votes once on each question, and responds once to each query."),
    CENSUS(
            409,
            "The agent is not set up for a census",
            "It lacks a valid `security.roll`, a `store.dataDir`, or the native library for BLS."),
    CONFIGURATION(
            409,
            "Invalid configuration",
            "The file, a variable or a key is invalid. The agent keeps its current configuration."),
    FILE(409, "Defined in the configuration file", "A service that the file defines can only be changed there."),
    KEY_FILE(
            409,
            "The agent cannot change its keys",
            "The agent's keys are in its configuration rather than in a `security.keyFile`."),
    CUT(
            409,
            "Agents would be cut off",
            "The change would leave some live agents without a key in common with the others."),
    PERMIT(
            409,
            "The change of keys has no valid permit",
            "With an authority and `security.envelopeMin: 3`, only an agent with a permit changes the swarm's keys or its capacity."),
    ISSUER(
            409,
            "The agent is an issuer",
            "Its revocation ends every passport that it issued or renewed, and needs `force`."),
    AGGREGATE_KIND(
            409, "Wrong kind of value", "The aggregate takes numbers and the request is about a text, or the reverse."),
    NAMES_TAKEN(409, "The team's names are in use", "Keys or services already have the prefixes of a new team."),
    HELD(409, "The lock is held", "Other sessions held all its permits until `wait` elapsed."),
    IN_USE(409, "The ledger is in use", "A restore without `replace` requires a ledger without keys or sessions."),
    COMPACTED(
            410,
            "The changes have been compacted",
            "List the ledger's keys again, and watch from the returned `cursor`."),
    QUERY_EXPIRED(
            410, "The query has expired", "Its timeout has passed, or this agent delivered no query with this id."),
    PRECONDITION(412, "Precondition failed", "`If-Match` or `If-None-Match` does not hold at this agent."),
    BODY_SIZE(413, "The request body is too large", "The body is larger than `api.bodyMax`."),
    VALUE_SIZE(413, "The value is too large", "The agent cannot store a value of this size."),
    ADDRESS_SIZE(414, "The request line is too long", "The request line is longer than 8 KiB."),
    CODING(415, "Content encoding is not supported", "The request has a `Content-Encoding`."),
    BUSY(429, "The agent is busy", "Earlier writes or counts are still queued. Retry after `Retry-After`."),
    BODIES(
            429,
            "Too many large bodies",
            "Large request bodies, or unread responses, have exhausted their memory budget. Retry after `Retry-After`."),
    EVENTS(429, "Too many events", "The agent's previous events are still spreading. Retry after `Retry-After`."),
    QUESTIONS(429, "Too many open questions", "This agent has reached its limit of open questions."),
    SERVICES(429, "Too many services", "The agent already has 64 services."),
    OVERFLOW(409, "The counter would overflow", "The addition would take the counter beyond a signed 64-bit integer."),
    ID_REUSED(409, "The id has been used", "The agent has counted an addition with this id and another amount."),
    COUNTER_EXPIRED(409, "The counter has expired", "Its TTL has ended, and it is not deleted yet. Nothing was added."),
    COUNTERS(
            429,
            "A limit of counters is reached",
            "The swarm has 1,024 counters, or the counter has 16,384 writers in this period."),
    ELEMENTS(429, "Too many elements", "The set or map already has 100,000 elements. Remove some first."),
    AGGREGATES(429, "Too many aggregates", "The swarm already has 8 aggregates, or the agent reports 16 values."),
    CONNECTIONS(
            429,
            "Too many connections",
            "1,024 connections are open. The request had no effect. Retry after `Retry-After`."),
    TEAM_LIMIT(
            429,
            "The team is at a limit",
            "The caller's [team](../guides/teams.md#limits) has too many requests, connections, calls or workers. The request had no effect. Retry after `Retry-After`."),
    TRACES(429, "Too many traces at once", "This agent is already collecting four traces."),
    WATCHERS(429, "Too many watches", "`api.watchersMax` watches are already open."),
    CONTENDED(
            429,
            "The ledger is busy",
            "Too many requests are queued, or transactions locked a key until the deadline."),
    HEADER_SIZE(431, "The request headers are too large", "The headers exceed 8 KiB in total."),
    INTERNAL(500, "Internal error in the agent", "This is a bug in Murmur. The agent's log has details."),
    CLOCK(503, "The agent's clock is wrong", "This agent's clock differs too much from those of the other agents."),
    ELSEWHERE(
            503,
            "The value is unavailable",
            "This agent lacks the large value, and could not fetch it. The detail says why."),
    IDENTITY(503, "Another agent has this agent's identity", "This agent is silent until the other one stops."),
    INCOMPLETE(
            503,
            "The agent lacks entries",
            "Its peers' entries did not fit, so it [does not answer from its state](../operate/storage.md#an-agent-that-lacks-entries). Use another agent, or retry after `Retry-After`."),
    JOINING(
            503,
            "The agent has not joined its swarm",
            "It is [new](../operate/operations.md#a-new-agent), and did not get the swarm's entries within 5 s. The request had no effect. Use another agent, or retry after `Retry-After`."),
    NO_GATEWAY(
            503,
            "No gateway is available",
            "A team's job is moving to another gateway, or reaches none. The request had no effect."),
    NOT_ADMITTED(
            503,
            "The swarm does not admit the agent",
            "Its passport is missing, expired or revoked, so it accepts no writes."),
    LEAVING(503, "The agent is leaving", "A leaving agent accepts no writes."),
    NOT_RUNNING(503, "The agent is not responding", "The agent is overloaded or has stopped."),
    UNCOUNTED(503, "The count is unavailable", "No leader that knows the number of agents responded."),
    PARTIAL(
            503,
            "Part of the swarm did not respond",
            "A sum or count would [cover only a part](../operate/members.md#coverage-and-partial-answers), or what was not found may be in a group that did not respond."),
    NO_QUORUM(
            503,
            "The ledger is unavailable",
            "No leader accepted the request before its deadline, a restore is in progress, or a restore cannot start because an agent is down. Nothing was changed."),
    COUNTERSIGNATURES(
            503,
            "Too few countersignatures",
            "No quorum of voters countersigned in time. The detail names those that are missing."),
    UNKNOWN_AGENT(404, "No such agent", "No live agent has the name or id that the call is for."),
    CALL_ENDED(
            410,
            "The call has ended",
            "It has a response, its worker has disconnected, or this agent delivered no such call."),
    CALL_FAILED(424, "The call failed", "The call ran, and its worker reported an error. The detail is its message."),
    CALLEE_BUSY(429, "The callee is busy", "No instance takes another call at the moment. The call did not start."),
    CALLS(429, "Too many open calls", "This agent has its maximum of open calls, or no memory for another body."),
    NO_INSTANCE(503, "No instance takes the call", "No worker serves it, or none meets its conditions."),
    CALLEE_UNREACHABLE(503, "The callee is unreachable", "It did not respond, and the call did not start."),
    SIGNERS(503, "Too few signers", "Not enough agents signed the same entry in time. The detail names the others."),
    CALL_TIMEOUT(504, "The call timed out", "Its deadline passed, and it is cancelled. It may have run."),
    OUTCOME_UNKNOWN(
            504,
            "The outcome is unknown",
            "The ledger may have applied the write, or may still apply it. Or a call's callee is gone, and it may have run. Or an addition's first attempt may have counted."),
    COPIES(504, "Fewer copies than requested", "The write stays in effect and keeps spreading."),
    VERSION(505, "HTTP version not supported", "The request is not HTTP/1.0 or HTTP/1.1."),
    FULL(
            507,
            "Out of capacity",
            "The agent has reached the swarm's capacity, its configured limits or its memory limit."),
    QUOTA(
            507,
            "The team's quota is used up",
            "The caller's [team](../guides/teams.md#limits) has too many bytes, counters, sessions or locks. The request had no effect."),
    NOT_SAVED(
            507,
            "The write is not saved",
            "Neither the agent's disk nor a lasting peer has saved the write. Unless the detail says that it was rejected, it stays in effect, but a crash may lose it.");

    /** The kinds that any route can return: the request is unreadable or not permitted, or the agent failed. */
    static final Set<ProblemKind> COMMON = Set.copyOf(EnumSet.of(
            BAD_REQUEST,
            PLAIN,
            TOKEN,
            ROLE,
            HOST,
            ORIGIN,
            METHOD,
            BODY_SIZE,
            ADDRESS_SIZE,
            CODING,
            BODIES,
            CONNECTIONS,
            TEAM_LIMIT,
            NO_GATEWAY,
            HEADER_SIZE,
            INTERNAL,
            VERSION));

    /** The kinds that a write of an entry can return. */
    static final ProblemKind[] WRITING = {
        KEY_SIZE,
        VALUE_SIZE,
        PRECONDITION,
        BUSY,
        CLOCK,
        IDENTITY,
        NOT_ADMITTED,
        LEAVING,
        NOT_RUNNING,
        COPIES,
        FULL,
        NOT_SAVED
    };

    final int status;
    /** The title of the problem document. */
    final String title;
    /** When the problem occurs, in Markdown for the manual. */
    final String cause;

    ProblemKind(int status, String title, String when) {
        this.status = status;
        this.title = title;
        this.cause = when;
    }

    /** Whether a request that failed has changed anything. */
    public enum Effect {
        NONE,
        POSSIBLE,
        CERTAIN
    }

    public Effect effect() {
        return switch (this) {
            case COPIES, CALL_FAILED -> Effect.CERTAIN;
            case INTERNAL, NOT_RUNNING, CALL_TIMEOUT, OUTCOME_UNKNOWN, NOT_SAVED -> Effect.POSSIBLE;
            default -> Effect.NONE;
        };
    }

    /** Returns whether it usually passes within seconds, so that clients repeat a request if that is safe. */
    public boolean isRetried() {
        return switch (this) {
            case BUSY, BODIES, EVENTS, CONNECTIONS, TEAM_LIMIT, TRACES, WATCHERS, CONTENDED, OUTCOME_UNKNOWN -> true;
            // A call has its own option to wait, and the signers have been waited for.
            case NO_INSTANCE, CALLEE_UNREACHABLE, SIGNERS -> false;
            default -> status == 503;
        };
    }

    /** Returns the kind with a type URI, unless it is one of a later release. */
    public static Optional<ProblemKind> ofType(String type) {
        return Stream.of(values()).filter(kind -> kind.type().equals(type)).findFirst();
    }

    /** Returns the name in the manual, which is also the last part of the type. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the type URI of the problem document. */
    String type() {
        return "urn:murmur:problem:" + label();
    }
}
