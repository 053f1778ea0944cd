package io.murmur.sidecar.http;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The kinds of problems. Programs tell them apart by their types, which never change. */
public enum ProblemKind {
    BAD_REQUEST(
            400,
            "The request makes no sense",
            "The request is not HTTP, has no `Host` or two, or has a parameter that is unknown or out of range."),
    KEY_SIZE(400, "The key is too long", "The key is empty, or longer than `limits.key`."),
    PLAIN(400, "This API speaks HTTPS", "`api.certificate` is set, and the request came without TLS."),
    TOKEN(401, "The API asks for a token", "The request has no token, or one that is not in `api.tokens`."),
    ROLE(
            403,
            "The token is not for that",
            "The role of the token is less than [the request needs](../operate/access.md#tokens)."),
    HOST(
            403,
            "This API does not answer to that name",
            "`Host` is neither an address nor `localhost` nor one of `api.hosts`."),
    KEY_OWNER(
            403, "The key belongs to another agent", "The key names its only writers, and this agent is none of them."),
    RESERVED(403, "The name is the agent's own", "A name with `writers` must not begin with `murmur/`."),
    NOT_A_VOTER(403, "The agent is no voter", "The epoch does not name this agent."),
    FORGED(403, "The authority did not sign this", "The signature is not that of `security.authority`."),
    REACH(403, "The check reaches too far", "The check of a service would run a program, or reach another machine."),
    ORIGIN(403, "This API is for programs", "A browser says that a page of another site asks."),
    NOT_FOUND(404, "There is nothing here", "There is no such path, entry or member."),
    FLAT(404, "This swarm has no leaders", "`swarm.topology` is `flat`."),
    NO_AUTHORITY(404, "This swarm decides nothing", "`security.authority` is not set."),
    NO_LEDGER(404, "This agent has no ledger", "`ledger.bind` is not set."),
    NO_SESSION(404, "The session has ended", "It was closed, revoked or not renewed in time. Its holder must stop."),
    METHOD(405, "This path does not do that", "`Allow` says what the path does."),
    NOT_DEAD(409, "The member is not dead", "Only a dead member can be forgotten."),
    NO_VOTERS(409, "There are no voters yet", "Nobody has told this agent the first voters."),
    FOUNDED(409, "There are other voters already", "The epoch does not follow the one that the agent is in."),
    CLOSED(409, "The question has a result", "It takes no more answers, and cannot be taken back."),
    ANSWERED(409, "The agent has answered", "An agent answers each question once."),
    CONFIGURATION(
            409, "The configuration is wrong", "The file, a variable or a key is wrong. The agent goes on as it was."),
    FILE(409, "The configuration file says this", "A service that the file names can only be changed there."),
    KEY_FILE(
            409,
            "The agent cannot change its keys",
            "The agent's keys are in its configuration, and not in a `security.keyFile`."),
    CUT(409, "Agents would be cut off", "After that, some live agents would have no key in common with the others."),
    HELD(409, "The lock is held", "Other sessions held all its permits until `wait` was over."),
    IN_USE(409, "The ledger is in use", "A restore without `replace` needs a ledger without keys and sessions."),
    COMPACTED(
            410,
            "These changes are no longer kept",
            "List the keys of the ledger anew, and watch from their `cursor`."),
    PRECONDITION(412, "The entry is not as required", "`If-Match` or `If-None-Match` does not hold at this agent."),
    BODY_SIZE(413, "The request's body is too long", "The body is longer than `api.bodyMax`."),
    VALUE_SIZE(413, "The value is too long", "The agent cannot keep a value of this length."),
    ADDRESS_SIZE(414, "The request's address is too long", "The first line of the request is longer than 8 KiB."),
    CODING(415, "Bodies are taken as they are", "The request has a `Content-Encoding`."),
    BUSY(429, "Earlier requests wait", "Earlier writes or counts wait in the agent. Try again after `Retry-After`."),
    BODIES(429, "Too much is being written at once", "There are too many long bodies. Try again after `Retry-After`."),
    EVENTS(429, "Too many events", "The agent's last events still spread. Try again after `Retry-After`."),
    QUESTIONS(429, "Too many open questions", "This agent asks as many questions as it may."),
    SERVICES(429, "Too many services", "The agent has 64 services already."),
    WATCHERS(429, "Too many watches", "There are `api.watchersMax` already."),
    CONTENDED(429, "The ledger is busy", "Too many requests wait, or transactions held a key until the deadline."),
    HEADER_SIZE(431, "The request's headers are too long", "The headers are longer than 8 KiB in all."),
    INTERNAL(500, "Something is wrong in the agent", "This is a mistake in Murmur. The agent's log has more."),
    CLOCK(503, "The agent's clock is wrong", "The clocks of the other agents differ too much from this one."),
    ELSEWHERE(503, "The value is not here", "No agent that has this long value answers."),
    IDENTITY(503, "Another agent speaks with this agent's key", "This agent is silent until the other one stops."),
    JOINING(
            503,
            "The agent has not joined its swarm",
            "It knows nothing of the swarm yet. Retry, or ask another agent."),
    LEAVING(503, "The agent is leaving", "A leaving agent takes no writes."),
    NOT_RUNNING(503, "The agent does not answer", "The agent is too busy, or has stopped."),
    UNCOUNTED(503, "Nobody answers", "No leader that knows the number of agents answers."),
    NO_QUORUM(
            503, "The ledger does not answer", "No leader took the request before its deadline. Nothing was changed."),
    OUTCOME_UNKNOWN(504, "The outcome is unknown", "The ledger may have applied the write, or may still apply it."),
    COPIES(504, "Fewer copies than asked for", "The write stays, and goes on to the other agents."),
    VERSION(505, "This is HTTP/1.1", "The request is of another version of HTTP."),
    FULL(507, "There is no room", "The limits of the agent or its memory are reached."),
    NOT_SAVED(
            507,
            "The agent's disk fails",
            "The disk takes no writes. With `store.sync: always` the write stays, but a crash may lose it.");

    /** The kinds that every request may get: the server cannot read it or must not answer it, or the agent fails. */
    static final Set<ProblemKind> EVERYWHERE = Set.copyOf(EnumSet.of(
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
            HEADER_SIZE,
            INTERNAL,
            VERSION));

    /** The reasons to reject a write. */
    static final ProblemKind[] WRITING = {
        KEY_SIZE, VALUE_SIZE, PRECONDITION, BUSY, CLOCK, IDENTITY, LEAVING, NOT_RUNNING, COPIES, FULL, NOT_SAVED
    };

    final int status;
    /** What is wrong, for the problem document. */
    final String title;
    /** When it happens, in Markdown for the manual. */
    final String when;

    ProblemKind(int status, String title, String when) {
        this.status = status;
        this.title = title;
        this.when = when;
    }

    /** Its name in the manual, and the end of its type. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Its name in a problem document. */
    String type() {
        return "urn:murmur:problem:" + word();
    }
}
