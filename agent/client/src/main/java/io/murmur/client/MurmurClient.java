package io.murmur.client;

import io.murmur.client.aggregate.Aggregates;
import io.murmur.client.event.Events;
import io.murmur.client.event.Queries;
import io.murmur.client.internal.TraceHeaders;
import io.murmur.client.ledger.Ledger;
import io.murmur.client.lock.Locks;
import io.murmur.client.merging.MergingValues;
import io.murmur.client.service.AgentChoice;
import io.murmur.client.service.Application;
import io.murmur.client.service.Services;
import io.murmur.client.service.Tags;
import io.murmur.client.vote.Votes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A client for one agent, usually the local one. It is immutable and thread-safe, and does not need to be closed. */
public final class MurmurClient {
    private static final String DEFAULT_ADDRESS = "http://127.0.0.1:7947";

    private final AgentRequests requests;

    private MurmurClient(AgentRequests requests) {
        this.requests = requests;
    }

    /**
     * Creates a client from the same environment variables as the {@code murmur} command. {@code MURMUR_API} is the
     * address, by default {@code http://127.0.0.1:7947}. {@code MURMUR_TOKEN} is an optional token, and
     * {@code MURMUR_CA} an optional file of CA certificates. Requests continue the trace in {@code TRACEPARENT} and
     * {@code TRACESTATE}, if there is one, and calls carry {@code BAGGAGE}.
     *
     * @throws IllegalArgumentException if one of these variables is invalid
     */
    public static MurmurClient create() {
        return of(System.getenv());
    }

    static MurmurClient of(Map<String, String> environment) {
        String address = environment.getOrDefault("MURMUR_API", "");
        String token = environment.getOrDefault("MURMUR_TOKEN", "");
        String authorities = environment.getOrDefault("MURMUR_CA", "");
        MurmurClient client = at(address.isBlank() ? DEFAULT_ADDRESS : address);
        Map<String, String> inherited = TraceHeaders.of(
                environment.get("TRACEPARENT"), environment.get("TRACESTATE"), environment.get("BAGGAGE"));
        client = new MurmurClient(client.requests.withTrace(() -> inherited));
        client = token.isBlank() ? client : client.withToken(token);
        return authorities.isBlank() ? client : client.withAuthorities(Path.of(authorities));
    }

    /**
     * Creates a client for the API at the given address.
     *
     * @param address such as {@code http://127.0.0.1:7947}; the {@code http://} is optional
     * @throws IllegalArgumentException if the address is not an HTTP or HTTPS address
     */
    public static MurmurClient at(String address) {
        return new MurmurClient(AgentRequests.to(address.strip()));
    }

    /**
     * Returns a client that sends this bearer token with every request.
     *
     * @throws IllegalArgumentException if the token is not a valid header value
     */
    public MurmurClient withToken(String token) {
        return new MurmurClient(requests.with(token.strip()));
    }

    /**
     * Returns a client that verifies HTTPS connections against these certificate authorities instead of the JDK's.
     *
     * @param file the CA certificates, in PEM format
     * @throws IllegalArgumentException if the file is unreadable or contains no certificate
     */
    public MurmurClient withAuthorities(Path file) {
        return new MurmurClient(requests.with(TrustedAuthorities.in(file)));
    }

    /**
     * Returns a client that retries a failed request at most this many times. By default only the request's timeout
     * ends the retries. A client retries only where that is safe.
     */
    public MurmurClient withRetries(int retries) {
        return new MurmurClient(requests.with(new Retries(retries)));
    }

    /**
     * Returns a client whose watches reconnect when they have received nothing for this long, a minute by default. It
     * should exceed twice the agent's {@code api.heartbeat}. Watches of a leader have no idle timeout.
     */
    public MurmurClient withIdleTimeout(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout must be positive, not " + timeout);
        }
        return new MurmurClient(requests.withIdleTimeout(timeout));
    }

    /**
     * Returns a client whose requests carry the caller's W3C trace context, and whose calls also carry its baggage.
     *
     * @param context runs on the calling thread before each request, and puts any of {@code traceparent},
     *     {@code tracestate} and {@code baggage} into the map. Without a valid {@code traceparent}, this client's trace
     *     applies, and without {@code baggage} its baggage
     */
    public MurmurClient withTraceContext(Consumer<Map<String, String>> context) {
        return new MurmurClient(requests.withTrace(() -> {
            Map<String, String> given = new HashMap<>();
            context.accept(given);
            return TraceHeaders.orElse(given, requests::trace);
        }));
    }

    /**
     * Returns a client whose requests continue a trace, such as that of {@link SwarmWatch#traceparent}. It is cheap, and
     * shares this client's connections.
     *
     * @param traceparent a W3C {@code traceparent}; an empty or malformed one has no effect
     */
    public MurmurClient withTraceparent(String traceparent) {
        return withTraceContext(headers -> headers.putAll(TraceHeaders.within(traceparent, requests.trace())));
    }

    /** Returns the entries that the whole swarm shares. */
    public SwarmEntries entries() {
        return SwarmEntries.of(requests);
    }

    /** Returns the values that merge: counters, sets, maps, maxima and minima. */
    public MergingValues values() {
        return new MergingValues(requests);
    }

    /** Returns the aggregates of the values that agents report. */
    public Aggregates aggregates() {
        return new Aggregates(requests);
    }

    /** Returns the swarm's services. */
    public Services services() {
        return new Services(requests);
    }

    /** Starts an application, whose services, tags, reports and keys end when it is closed or the process dies. */
    public Application application() {
        return Application.open(requests);
    }

    /** Returns this agent's tags. */
    public Tags tags() {
        return new Tags(requests);
    }

    /** Returns a choice among the agents of the swarm, to distribute tasks. */
    public AgentChoice choose() {
        return new AgentChoice(requests);
    }

    /** Returns the events that agents broadcast. */
    public Events events() {
        return new Events(requests);
    }

    /** Returns the queries that agents ask and answer. */
    public Queries queries() {
        return new Queries(requests);
    }

    /** Returns the calls that go to one agent, or to one instance of a service. */
    public SwarmCalls calls() {
        return new SwarmCalls(requests, "", null);
    }

    /** Returns the keys and transactions of the ledger, which is strongly consistent. */
    public Ledger ledger() {
        return new Ledger(requests);
    }

    /** Returns the locks and semaphores of the ledger. */
    public Locks locks() {
        return new Locks(requests);
    }

    /** Returns the questions that the voters decide. */
    public Votes votes() {
        return new Votes(requests);
    }

    /**
     * Returns the leader of the agent's group, and whether this agent may act as leader. Call this immediately before
     * acting, and pass the term on as a fencing token.
     *
     * @throws MurmurException of kind {@code flat} if the swarm has no leaders
     */
    public GroupLeader leader() {
        return GroupLeader.of(requests.get("/v1/leader"));
    }

    /**
     * Watches the leader. Delivers the current state, then every change of leader, term or {@link GroupLeader#acts}.
     * While the agent is unreachable, the watch reports that no leader is known and that this agent may not act. If
     * the agent hangs, it does so when the lease ends.
     */
    public SwarmWatch<GroupLeader> watchLeader() {
        return SwarmWatch.open(requests.withIdleTimeout(Duration.ZERO), LeaderStates.ofGroup(requests));
    }

    /**
     * Returns the leader of the whole swarm, and whether this agent may act as that leader. Call this immediately
     * before acting, and pass {@link SwarmLeader#token} on as a fencing token.
     *
     * @throws MurmurException of kind {@code flat} if the swarm has no leaders
     */
    public SwarmLeader swarmLeader() {
        return SwarmLeader.of(requests.get("/v1/leader?level=top"));
    }

    /** Watches the leader of the swarm and its lost groups, as {@link #watchLeader} does for the agent's group. */
    public SwarmWatch<SwarmLeader> watchSwarmLeader() {
        return SwarmWatch.open(requests.withIdleTimeout(Duration.ZERO), LeaderStates.ofSwarm(requests));
    }

    /**
     * Returns the members of the agent's group, including itself. A flat swarm is one group. This asks no other agent, so
     * it is cheap to poll; {@link #findMembers} searches the whole swarm.
     */
    public List<SwarmMember> members() {
        return SwarmMember.listOf(requests.get("/v1/members?group=true"));
    }

    /** Returns a search for the members of the whole swarm. */
    public MemberSearch findMembers() {
        return new MemberSearch(requests, "", Duration.ZERO);
    }

    /**
     * Watches the members of the agent's group. The first event is {@link MemberChange.Reset}; call {@link #members} when you receive it.
     * After that, each change is delivered once, even across reconnects.
     */
    public SwarmWatch<MemberChange> watchMembers() {
        return SwarmWatch.open(requests, new MemberChanges());
    }

    /** Returns the agent's id, name and release. */
    public AgentVersion version() {
        return AgentVersion.of(requests.get("/v1/version"));
    }

    /** Returns the agent's health. */
    public AgentHealth health() {
        return AgentHealth.of(requests.report("/v1/health/ready"));
    }

    /**
     * Returns the number of large values that the agent should store and lacks, including those that it is fetching.
     */
    public int missingValues() {
        return requests.report("/v1/health/ready").path("missingValues").asInt();
    }

    /**
     * Blocks until the agent is ready. Use it in applications that may start before their agent.
     *
     * @throws MurmurException if the agent is not ready within the timeout
     */
    public AgentHealth awaitReady(Duration timeout) {
        return new Readiness(this, timeout).await();
    }
}
