package io.murmur.sidecar.api.gather;

import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.host.node.Node;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The scope and deadline of a request. Calls block, so run them on a virtual thread.
 *
 * @param group whether to answer for the agent's own group only
 */
public record GatherRequest(boolean group, Duration within) {
    static final Duration WITHIN_DEFAULT = Duration.ofSeconds(3);

    /** Asks the whole swarm, with the default deadline. */
    public static final GatherRequest SWARM = new GatherRequest(false, WITHIN_DEFAULT);

    /** Asks nobody, and answers for the agent's own group. */
    public static final GatherRequest GROUP = new GatherRequest(true, WITHIN_DEFAULT);

    /** The kernel ends a gather by its deadline, unless the event loop is stuck. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** Reads {@link GatherParameters#GROUP} and {@link GatherParameters#WITHIN}. Throws if one is invalid. */
    public static GatherRequest of(ApiRequest request) throws ApiException {
        return new GatherRequest(
                request.choice(GatherParameters.GROUP).equals("true"), request.duration(GatherParameters.WITHIN));
    }

    /**
     * Answers a query. With {@link #group}, the query must neither ask every agent nor make claims.
     *
     * @throws ApiException of kind {@link ProblemKind#NOT_RUNNING} if the agent is overloaded or has stopped
     */
    public <A> Covered<A> run(Node node, GatherQuery<A> query) throws ApiException {
        if (group) {
            GroupState own = await(node.gathers().group());
            return new Covered<>(
                    query.answer(own), CoverageDocument.ofRoster(own.roster().live(), node));
        }
        Gathered<A> result = await(node.gathers().start(query, within));
        return new Covered<>(result.answer(), CoverageDocument.of(result));
    }

    /** Waits for the agent, for a little longer than the deadline. */
    public <T> T await(CompletableFuture<T> future) throws ApiException {
        try {
            return future.get(within.plus(GRACE).toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new ApiException(ProblemKind.NOT_RUNNING, "it is busy or has stopped");
        } catch (InterruptedException e) {
            throw ApiException.interrupted();
        }
    }
}
