package io.murmur.client.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.murmur.client.common.Coverage;
import io.murmur.client.common.Watch;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A feature's access to the agent. Every exception that it throws or returns is a {@code MurmurException}. */
public interface Connection {
    /**
     * Sends a request, with the retries that its effect allows. Returns the response, or a missing node after a problem
     * that the request tolerates.
     */
    JsonNode send(Request request);

    /** Returns a connection whose requests are in a trace, as children of its span or of the caller's span in it. */
    Connection within(String traceparent);

    /** Returns a connection for background work, which would otherwise extend its creator's trace without end. */
    Connection untraced();

    /** Opens a watch. Throws if the agent is unreachable or rejects it. */
    <T> Watch<T> watch(WatchDecoder<T> decoder);

    /** Opens a watch whose events of one name each carry the whole state, and skips those that repeat it. */
    default <T> Watch<T> watchState(Request request, String name, Function<JsonNode, T> parse) {
        return watch(new WatchDecoder<T>() {
            private @Nullable T last;

            @Override
            public String path() {
                return request.target();
            }

            @Override
            public @Nullable T decode(ServerEvent event) {
                T before = last;
                if (event.name().equals(name)) {
                    last = parse.apply(event.data());
                }
                return Objects.equals(last, before) ? null : last;
            }
        });
    }

    /** Streams the array {@code field} of every page. A page is fetched when it is needed, and throws if it is partial. */
    default Stream<JsonNode> list(Request request, String field) {
        return pages(request).flatMap(page -> Json.stream(page.path(field)));
    }

    /** Streams the pages of a list. The first is fetched immediately. */
    default Stream<JsonNode> pages(Request request) {
        return Stream.iterate(
                wholePage(request),
                page -> !page.isMissingNode(),
                page -> page.hasNonNull("next")
                        ? wholePage(request.with("after", page.path("next").asText()))
                        : MissingNode.getInstance());
    }

    private JsonNode wholePage(Request request) {
        JsonNode page = send(request);
        Coverage coverage = Json.coverage(page);
        if (coverage.isPartial()) {
            throw partial(coverage);
        }
        return page;
    }

    /** Returns whether a later attempt may succeed. */
    boolean isTemporary(RuntimeException failure);

    /** Returns the exception for a partial answer. */
    RuntimeException partial(Coverage coverage);

    /** Returns the exception for a transaction whose step failed. */
    RuntimeException refused(int step, String reason);

    /** Returns the exception for a lost lock. */
    RuntimeException lockLost(String lock, String reason);

    /** Returns the exception for an interrupted call, and restores the thread's interrupt status. */
    RuntimeException interrupted(InterruptedException cause);
}
