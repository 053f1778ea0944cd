package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.Request;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A view of the key-value entries that agents share. Keys are strings. {@link MurmurClient#entries} returns the
 * swarm-wide entries; {@link #ofGroup}, {@link #ofAgent} and {@link #writtenBy} select separate key spaces. Views are
 * immutable and thread-safe.
 *
 * <p>The last writer wins, unless a write has a condition. Conditions are checked against this agent's copy only: of
 * several competing writers at one agent only one succeeds, but writers at different agents may all succeed.
 */
public final class SwarmEntries {
    private static final int PAGE_SIZE = 250;

    /** Leaves the agent time to fetch a large value from a peer. */
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(40);

    private final AgentRequests requests;
    private final String scope;
    private final String writers;
    private final Lifetime lifetime;

    private final String copiesParameters;
    private final Duration timeout;

    private SwarmEntries(
            AgentRequests requests,
            String scope,
            String writers,
            Lifetime lifetime,
            String copiesParameters,
            Duration timeout) {
        this.lifetime = lifetime;
        this.requests = requests;
        this.scope = scope;
        this.writers = writers;
        this.copiesParameters = copiesParameters;
        this.timeout = timeout;
    }

    static SwarmEntries of(AgentRequests requests) {
        return new SwarmEntries(requests, "swarm", "", Lifetime.UNLIMITED, "", AgentRequests.TIMEOUT);
    }

    /** Returns the entries that are shared only within this agent's group. */
    public SwarmEntries ofGroup() {
        return new SwarmEntries(requests, "group", writers, lifetime, copiesParameters, timeout);
    }

    /** Returns the entries that are local to this agent. */
    public SwarmEntries ofAgent() {
        return new SwarmEntries(requests, "agent", writers, lifetime, copiesParameters, timeout);
    }

    /**
     * Returns the entries that only the given agents may write. Any agent can read them.
     *
     * @param names names, ids or identities of agents, or {@code self} for this one
     */
    public SwarmEntries writtenBy(String... names) {
        return new SwarmEntries(requests, scope, String.join(",", names), lifetime, copiesParameters, timeout);
    }

    /**
     * Returns a view whose writes wait for replication. A write that is not confirmed in time throws a
     * {@link TooFewCopiesException}.
     *
     * @param copies the number of agents that must have the write, including this one, from 1 to 128
     * @param within how long to wait for them, at most a minute
     */
    public SwarmEntries withCopies(int copies, Duration within) {
        String parameters = "&copies=" + copies + "&within=" + within.toMillis() + "ms";
        return new SwarmEntries(requests, scope, writers, lifetime, parameters, AgentRequests.TIMEOUT.plus(within));
    }

    /**
     * Returns a view whose writes expire after a time to live. Write an entry again to renew it.
     *
     * @param ttl from one second to ten years
     */
    public SwarmEntries endingAfter(Duration ttl) {
        return with(new Lifetime(ttl.toMillis() + "ms", lifetime.boundToAgent()));
    }

    /** Returns a view whose writes exist only while the agent that wrote them is a live member. */
    public SwarmEntries ephemeral() {
        return with(new Lifetime(lifetime.ttl(), true));
    }

    private SwarmEntries with(Lifetime next) {
        return new SwarmEntries(requests, scope, writers, next, copiesParameters, timeout);
    }

    /** The {@code ttl} and {@code lifetime} parameters of a write. An empty {@code ttl} means none. */
    record Lifetime(String ttl, boolean boundToAgent) {
        static final Lifetime UNLIMITED = new Lifetime("", false);

        private String parameters() {
            return (ttl.isEmpty() ? "" : "&ttl=" + ttl) + (boundToAgent ? "&lifetime=ephemeral" : "");
        }
    }

    /** Reads an entry with its value, including a large one. Returns empty if the entry does not exist. */
    public Optional<SwarmEntry> get(String key) {
        try {
            return Optional.of(read(key));
        } catch (MurmurException e) {
            if (isMissing(key, e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private SwarmEntry read(String key) {
        while (true) {
            JsonNode document = requests.get(path(key));
            if (!document.has("reference")) {
                return SwarmEntry.of(key, document, null);
            }
            HttpRequest.Builder request = requests.request(path(key))
                    .header("Accept", "application/octet-stream")
                    .header("If-Match", tag(document.path("version").asText()));
            try {
                return SwarmEntry.of(key, document, requests.bytes(request, FETCH_TIMEOUT));
            } catch (VersionConflictException e) {
                // overwritten between the two requests: retry both
            }
        }
    }

    /**
     * Returns whether an error means that the entry does not exist. Throws if the cause is an unknown writer instead.
     */
    private boolean isMissing(String key, MurmurException error) {
        if (!error.kind().equals("not-found")) {
            return false;
        }
        if (!writers.isEmpty()) {
            requests.get(selection("/v1/entries") + "&limit=1&prefix=" + Request.urlEncode(key));
        }
        return true;
    }

    /**
     * Lists entries in key order, without large values. The stream fetches pages lazily, so it may or may not include
     * concurrent writes.
     *
     * @param prefix the key prefix; empty for all keys
     */
    public Stream<SwarmEntry> list(String prefix) {
        return Stream.iterate(
                        Optional.of(page(prefix, "")),
                        Optional::isPresent,
                        page -> page.flatMap(before ->
                                Optional.ofNullable(before.next()).map(next -> page(prefix, "&after=" + next))))
                .flatMap(page -> page.orElseThrow().entries().stream());
    }

    private record Page(List<SwarmEntry> entries, @Nullable String next) {}

    private Page page(String prefix, String after) {
        JsonNode document =
                requests.get(selection("/v1/entries") + "&limit=" + PAGE_SIZE + prefixParameter(prefix) + after);
        List<SwarmEntry> entries = new ArrayList<>();
        for (JsonNode entry : document.path("entries")) {
            String key = SwarmEntry.key(entry, !writers.isEmpty());
            if (key != null) {
                entries.add(SwarmEntry.of(key, entry, null));
            }
        }
        return new Page(entries, document.path("next").textValue());
    }

    /**
     * Watches entries. The first event is {@link EntryChange.Reset}; load the entries that you need when you receive
     * it. After that, each change is delivered once, even across reconnects. A change may repeat what you have just
     * loaded.
     *
     * @param prefix the key prefix; empty for all keys
     */
    public SwarmWatch<EntryChange> watch(String prefix) {
        String path = selection("/v1/watch") + prefixParameter(prefix);
        return SwarmWatch.open(requests, new EntryChanges(path, !writers.isEmpty()));
    }

    /** Writes a value. Returns the entry, whose version can be the condition of a later write. */
    public SwarmEntry put(String key, byte[] value) {
        return put(key, value, "", "");
    }

    /** Writes a string as UTF-8. */
    public SwarmEntry put(String key, String value) {
        return put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Writes a value if the entry does not exist.
     *
     * @throws VersionConflictException if it exists
     */
    public SwarmEntry putIfAbsent(String key, byte[] value) {
        return put(key, value, "If-None-Match", "*");
    }

    /**
     * Writes a string if the entry does not exist.
     *
     * @throws VersionConflictException if it exists
     */
    public SwarmEntry putIfAbsent(String key, String value) {
        return putIfAbsent(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Writes a value if the entry still has the given version.
     *
     * @throws VersionConflictException if it has changed
     */
    public SwarmEntry putIfVersion(String key, String version, byte[] value) {
        return put(key, value, "If-Match", tag(version));
    }

    /**
     * Writes a string if the entry still has the given version.
     *
     * @throws VersionConflictException if it has changed
     */
    public SwarmEntry putIfVersion(String key, String version, String value) {
        return putIfVersion(key, version, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Deletes an entry. Returns false if it did not exist. */
    public boolean delete(String key) {
        return delete(key, "", "");
    }

    /**
     * Deletes an entry if it still has the given version. Returns false if it did not exist.
     *
     * @throws VersionConflictException if it has another version
     */
    public boolean deleteIfVersion(String key, String version) {
        return delete(key, "If-Match", tag(version));
    }

    /**
     * Deletes all entries with a key prefix. Entries that are written concurrently may survive.
     *
     * @param prefix the key prefix, which must not be empty
     * @return the number of deleted entries
     */
    public int deleteAll(String prefix) {
        int deleted = 0;
        boolean more = true;
        while (more) { // each request deletes a few thousand at most
            HttpRequest.Builder request = requests.request(selection("/v1/entries") + prefixParameter(prefix))
                    .DELETE();
            JsonNode response = requests.document(request, timeout);
            deleted += response.path("deleted").asInt();
            more = response.path("more").asBoolean();
        }
        return deleted;
    }

    /** Like {@link #proof(String, int, Duration, String...)}, within five seconds and from any agents. */
    public SignedProof proof(String key, int signers) {
        return proof(key, signers, Duration.ofSeconds(5));
    }

    /**
     * Has agents sign what they hold under a key, or that they hold nothing. Only swarm-wide entries have such proofs.
     *
     * @param signers how many must agree, from 1 to 16
     * @param within how long to wait for them, at most a minute
     * @param signedBy the names or ids of the agents to ask; if there are none, the agent chooses
     * @throws MurmurException of kind {@code signers} if too few agree in time
     */
    public SignedProof proof(String key, int signers, Duration within, String... signedBy) {
        if (!scope.equals("swarm")) {
            throw new IllegalStateException("only keys of scope swarm have signed proofs");
        }
        return SignedProof.of(requests.send(Request.get("signed-proofs", key)
                .with("signers", Integer.toString(signers))
                .with("signer", String.join(",", signedBy))
                .with("writers", writers)
                .within(within)));
    }

    /** Creates a batch of changes to apply together. */
    public EntryBatch batch() {
        return new EntryBatch(requests, scope, writers, lifetime);
    }

    private SwarmEntry put(String key, byte[] value, String condition, String tag) {
        HttpRequest.Builder request =
                write(path(key) + lifetime.parameters(), condition, tag).PUT(BodyPublishers.ofByteArray(value));
        return SwarmEntry.of(key, requests.document(request, timeout), value);
    }

    private boolean delete(String key, String condition, String tag) {
        try {
            requests.document(write(path(key), condition, tag).DELETE(), timeout);
            return true;
        } catch (MurmurException e) {
            if (isMissing(key, e)) {
                return false;
            }
            throw e;
        }
    }

    private HttpRequest.Builder write(String path, String condition, String tag) {
        HttpRequest.Builder request = requests.request(path + copiesParameters);
        return condition.isEmpty() ? request : request.header(condition, tag);
    }

    private String path(String key) {
        return selection("/v1/entries/" + Request.urlEncode(key));
    }

    private String selection(String path) {
        return path + "?scope=" + scope + (writers.isEmpty() ? "" : "&writers=" + Request.urlEncode(writers));
    }

    private static String prefixParameter(String prefix) {
        return prefix.isEmpty() ? "" : "&prefix=" + Request.urlEncode(prefix);
    }

    private static String tag(String version) {
        return '"' + version + '"';
    }
}
