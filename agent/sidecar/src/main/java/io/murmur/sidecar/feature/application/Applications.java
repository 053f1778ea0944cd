package io.murmur.sidecar.feature.application;

import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.RemoteJob;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.application.ApplicationDocuments.ApplicationDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.access.AccessRole;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The applications that have a stream open, and how to undo their writes. The writes to one subject, such as a tag,
 * form a stack, so applications that overlap may end in any order. Thread-safe.
 */
public final class Applications implements Feature {
    public static final Parameter APPLICATION = Parameter.query(
            "application", "The id from `GET /v1/application`. The write is undone when that stream closes.");

    private static final Logger LOG = System.getLogger(Applications.class.getName());
    /** More than an agent can have, so only registrations that were rolled back can reach it. */
    private static final int SUBJECTS_MAX = 1_024;

    private final Node node;
    private final Set<String> open = ConcurrentHashMap.newKeySet();
    private final Map<String, List<Layer>> stacks = new HashMap<>();
    private volatile Runnable onEnd = () -> {};

    /** A change that either takes effect or throws. */
    @FunctionalInterface
    public interface Write<T> {
        T run() throws ApiException;
    }

    /** @param undo restores what the application's write replaced */
    private record Layer(String application, Write<?> undo) {}

    public Applications(Node node) {
        this.node = node;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.get("/v1/application", this::stream)
                .role(AccessRole.WRITE)
                .summary(
                        "Starts an application: writes with its id last until this stream of server-sent events closes.")
                .responds(new Route.Event("ready", "The application has started.", ApplicationDocument.class))
                .problems(ProblemKind.WATCHERS));
    }

    private ApiResponse stream(ApiRequest request) {
        RemoteJob job = request.job();
        String id = UUID.randomUUID().toString();
        return ApiResponse.stream(channel -> {
            EventStream stream = new EventStream(channel);
            open.add(id);
            Runnable end = () -> end(id);
            stream.start(node.config().api().heartbeat().nanos(), job == null ? end : () -> job.whenEnded(end));
            stream.send("ready", new ApplicationDocument(id));
            stream.flush();
            return () -> {};
        });
    }

    boolean isOpen(@Nullable String application) {
        return application != null && open.contains(application);
    }

    void requireOpen(String application) throws ApiException {
        if (!isOpen(application)) {
            throw new ApiException(ProblemKind.NO_APPLICATION, "open a new stream, and write again");
        }
    }

    void onEnd(Runnable listener) {
        onEnd = listener;
    }

    /**
     * Runs a write, which must not block.
     *
     * @param application null for a lasting write, which no application's end undoes
     * @param subject names what is written, such as "the tag role"
     * @param undo returns a write that restores the subject's present state
     */
    public synchronized <T> T write(
            @Nullable String application, String subject, Supplier<Write<?>> undo, Write<T> write) throws ApiException {
        if (application == null) {
            T result = write.run();
            stacks.remove(subject);
            return result;
        }
        requireOpen(application);
        if (stacks.size() >= SUBJECTS_MAX && !stacks.containsKey(subject)) {
            throw new ApiException(ProblemKind.FULL, "applications have too many services, tags and reports");
        }
        Layer layer = new Layer(application, undo.get());
        T result = write.run();
        List<Layer> stack = stacks.computeIfAbsent(subject, _ -> new ArrayList<>());
        stack.add(layer);
        removeCovered(stack, application);
        return result;
    }

    /** Removes an application's layer unless it is the top. The layer above it then restores what it had replaced. */
    private static void removeCovered(List<Layer> stack, String application) {
        for (int i = 0; i < stack.size() - 1; i++) {
            if (stack.get(i).application.equals(application)) {
                Write<?> undo = stack.remove(i).undo;
                stack.set(i, new Layer(stack.get(i).application, undo));
            }
        }
    }

    /** Replaces what a subject returns to after its last application. Returns false if it has none. */
    public synchronized boolean underlay(String subject, Write<?> undo) {
        List<Layer> stack = stacks.get(subject);
        if (stack != null) {
            stack.set(0, new Layer(stack.getFirst().application, undo));
        }
        return stack != null;
    }

    private void end(String application) {
        if (open.remove(application)) {
            undo(application);
            onEnd.run();
        }
    }

    private synchronized void undo(String application) {
        stacks.forEach((subject, stack) -> {
            removeCovered(stack, application);
            if (stack.getLast().application.equals(application)) {
                try {
                    var _ = stack.removeLast().undo.run();
                } catch (ApiException e) {
                    LOG.log(Level.WARNING, "cannot restore {0}: {1}", subject, e.getMessage());
                }
            }
        });
        stacks.values().removeIf(List::isEmpty);
    }

    /** Restores lasting registrations, so that the next run has them. */
    @Override
    public void leave() {
        open.forEach(this::end);
    }

    @Override
    public void close() {
        open.clear();
    }
}
