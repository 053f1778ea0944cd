package io.murmur.sidecar.api;

import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.host.node.Durability;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.NotPersistedException;
import io.murmur.sidecar.host.node.WriteLease;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.os.health.Trouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Waits for calls into the agent, and maps their failures and rejections to problems. */
public final class AgentCalls {
    public static final long TIMEOUT_SECONDS = 5;

    private AgentCalls() {}

    /** A write at an agent that the swarm refuses would spread later, even after a revocation and a new identity. */
    public static void requireAdmitted(Node node) throws ApiException {
        String reason = node.troubles().reason(Trouble.ADMISSION);
        if (!reason.isEmpty()) {
            throw new ApiException(ProblemKind.NOT_ADMITTED, reason);
        }
    }

    /** Waits up to five seconds for a result from the agent, and maps a failure or timeout to a problem. */
    public static <T extends @Nullable Object> T await(CompletableFuture<T> future) throws ApiException {
        return await(future, TIMEOUT_SECONDS);
    }

    /** Likewise waits for a write of this many bytes, for longer than the agent waits for its save. */
    public static <T extends @Nullable Object> T awaitWrite(CompletableFuture<T> future, long bytes)
            throws ApiException {
        return await(future, Durability.timeout(bytes).toSeconds() + 2);
    }

    public static <T extends @Nullable Object> T await(CompletableFuture<T> future, long seconds) throws ApiException {
        try {
            return future.get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            if (e.getCause() instanceof Condition.Unmet unmet) {
                Problem problem = unmet(unmet.current());
                throw new ApiException(unmet.isInBatch() ? problem.forChange(unmet.draft()) : problem);
            }
            if (e.getCause() instanceof WriteLease.Expired) {
                throw new ApiException(ProblemKind.LEAVING, "the job may have moved to another gateway; retry");
            }
            if (e.getCause() instanceof NotPersistedException unsaved) {
                String detail = String.valueOf(unsaved.getMessage());
                throw new ApiException(ProblemKind.NOT_SAVED, detail);
            }
            throw new ApiException(ProblemKind.NOT_RUNNING, "it is busy or has stopped");
        } catch (InterruptedException e) {
            throw ApiException.interrupted();
        }
    }

    public static Problem problemFor(Node node, WriteRejection reason) {
        Limits limits = node.config().settings().limits();
        return switch (reason) {
            case KEY_SIZE ->
                Problem.of(ProblemKind.KEY_SIZE, "a key must have 1 to " + limits.keyBytesMax() + " bytes");
            case KEY_OWNER ->
                Problem.of(
                        ProblemKind.KEY_OWNER,
                        "only its writers may change it. If they are gone, `murmur delete --key` deletes it with the authority's key");
            case VALUE_SIZE -> Problem.of(ProblemKind.VALUE_SIZE, "the limit is " + limits.valueBytesMax() + " bytes");
            case FULL ->
                Problem.of(
                        ProblemKind.FULL,
                        node.budget().advice() + ", or raise "
                                + (node.budget().swarm() == null
                                        ? "the agent's limits or memory"
                                        : "the limit that `murmur capacity` shows"));
            case BUSY ->
                Problem.of(
                        ProblemKind.BUSY,
                        "the other agents have yet to apply earlier writes, or to fetch this large value; retry later");
            case LEAVING -> Problem.of(ProblemKind.LEAVING, "write to another agent");
            case CLOCK -> Problem.of(ProblemKind.CLOCK, node.troubles().reason(Trouble.CLOCK));
            case IDENTITY -> duplicateIdentity();
        };
    }

    /** Returns the problem of an agent that is silent because of a duplicate identity, and so cannot spread writes. */
    public static Problem duplicateIdentity() {
        return Problem.of(
                ProblemKind.IDENTITY,
                "the other agent started first, so this one is silent; `murmur health` shows the remedy");
    }

    public static Problem unmet(@Nullable Entry held) {
        String found = held == null ? "no entry under this key" : "version " + Version.text(held.version());
        return Problem.of(ProblemKind.PRECONDITION, "this agent holds " + found);
    }
}
