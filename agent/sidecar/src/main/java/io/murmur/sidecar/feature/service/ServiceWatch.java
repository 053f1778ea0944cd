package io.murmur.sidecar.feature.service;

import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.LatestValueStream;
import io.murmur.sidecar.feature.service.GatheredServices.Result;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstanceDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstancesDocument;
import io.murmur.sidecar.os.process.TaskThreads;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One client's watch of a service. It is read on the connection's event loop, so it never blocks. */
final class ServiceWatch {
    /** In a tree, reading extends the subscription, and repeats a gather whose result has expired. */
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Services services;
    private final String service;
    private final Search search;
    private final boolean hierarchical;

    private Runnable listener = () -> {};
    private @Nullable CompletableFuture<?> awaited;
    private @Nullable CompletableFuture<Result<RemoteInstance>> gathering;
    private long gatherNanos;
    private @Nullable Result<RemoteInstance> gathered;

    /** Order alone is no change, and neither are the counts and the age. */
    private record State(Set<InstanceDocument> instances, boolean partial) {}

    ServiceWatch(Services services, String service, Search search, boolean hierarchical) {
        this.services = services;
        this.service = service;
        this.search = search;
        this.hierarchical = hierarchical;
    }

    void subscribe(Runnable onChange) {
        listener = onChange;
        services.addListener(onChange);
    }

    /** Returns the instances, or null until the first answer. */
    LatestValueStream.@Nullable Snapshot read() {
        Found found = services.peek(service, search);
        CompletableFuture<?> pending = found.pending();
        if (pending != null) {
            notifyAfter(pending);
            return null;
        }
        if (!found.wantsGather()) {
            gathering = null;
            gathered = null;
        } else if (gather()) {
            found = services.peek(service, search, gathered);
        } else {
            return null;
        }
        InstancesDocument document = InstancesDocument.of(service, found, search);
        State state =
                new State(Set.copyOf(document.instances()), found.coverage().partial());
        return new LatestValueStream.Snapshot(document, state, hierarchical ? REFRESH_NANOS : -1);
    }

    /** Starts a gather if one is due. Returns whether one has completed. */
    private boolean gather() {
        long now = System.nanoTime();
        if (gathering != null && gathering.isDone()) {
            gathered = gathering.join();
            gathering = null;
        }
        if (gathering == null && (gathered == null || now - gatherNanos >= REFRESH_NANOS)) {
            gatherNanos = now;
            gathering = services.gather(service, search, GatherRequest.SWARM.within());
            notifyAfter(gathering);
        }
        return gathered != null;
    }

    @SuppressWarnings("ReferenceEquality") // one callback for each future
    private void notifyAfter(CompletableFuture<?> future) {
        if (future != awaited) {
            awaited = future;
            var _ = future.thenRunAsync(listener, TaskThreads::start);
        }
    }
}
