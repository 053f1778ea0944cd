package io.murmur.sidecar.service;

import io.murmur.sidecar.http.ChangeStream;
import io.murmur.sidecar.http.EventStream;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.service.ServiceDocuments.InstanceDocument;
import io.murmur.sidecar.service.ServiceDocuments.InstancesDocument;
import io.murmur.sidecar.service.Services.Search;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Tells one client where a service is: at once, and after every change. A slow client gets only the latest state. All methods but
 * {@link #run} belong to the connection's loop.
 */
final class ServiceWatch implements ChangeStream, Runnable {
    private final Services services;
    private final String name;
    private final Search search;
    private final EventStream stream;
    private final AtomicBoolean told = new AtomicBoolean();
    private @Nullable Set<InstanceDocument> last;
    private long number;

    ServiceWatch(Services services, String name, Search search, EventStream stream) {
        this.services = services;
        this.name = name;
        this.search = search;
        this.stream = stream;
    }

    void begin(long heartbeatNanos) {
        services.listen(this);
        stream.begin(heartbeatNanos, () -> services.forget(this));
        drain();
    }

    /** Is called after a change, on any thread. */
    @Override
    public void run() {
        if (told.compareAndSet(false, true)) {
            stream.channel().eventLoop().execute(this::drain);
        }
    }

    @Override
    public void drain() {
        told.set(false);
        if (!stream.takes()) {
            return; // called again when the connection takes more
        }
        InstancesDocument now = ServiceRoutes.document(services, name, search);
        Set<InstanceDocument> found = Set.copyOf(now.instances()); // another order alone is no change
        if (!found.equals(last)) {
            last = found;
            stream.say("service", Long.toString(number++), Json.text(now));
            stream.flush();
        }
    }
}
