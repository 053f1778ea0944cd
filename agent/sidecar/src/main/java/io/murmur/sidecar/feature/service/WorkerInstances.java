package io.murmur.sidecar.feature.service;

import io.murmur.config.CheckSpec;
import io.murmur.config.ServiceSpec;
import io.murmur.config.Tags;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Publishes the instances of this agent's workers. Those of a team share one if they have the same service and tags,
 * because a gateway has the workers of hundreds of jobs. Thread-safe.
 */
public final class WorkerInstances {
    private static final int TEAM_INSTANCES_MAX = 64;

    private final LocalServices local;

    /** Guarded by {@link #local}. */
    private final Map<Key, Shared> ofTeams = new HashMap<>();

    private record Key(String team, String service, Map<String, String> tags) {}

    private static final class Shared {
        final ServiceSpec spec;
        int workers;

        Shared(ServiceSpec spec) {
            this.spec = spec;
        }
    }

    /** A worker's hold on its instance, which is published until the last one is closed. */
    public final class Held implements AutoCloseable {
        private final Key key;
        private final Shared instance;
        private boolean closed;

        private Held(Key key, Shared instance) {
            this.key = key;
            this.instance = instance;
            instance.workers++;
        }

        public String id() {
            return instance.spec.id();
        }

        @Override
        public void close() {
            synchronized (local) {
                if (!closed && --instance.workers == 0) {
                    ofTeams.remove(key, instance);
                    local.exempt(ofTeams.size());
                    if (local.origin(instance.spec.label()) == LocalServices.Origin.WORKER) {
                        var _ = local.deregister(instance.spec.label());
                    }
                }
                closed = true;
            }
        }
    }

    WorkerInstances(LocalServices local) {
        this.local = local;
    }

    /**
     * Publishes an instance without a port or a check, which no restart restores. Does not block.
     *
     * @param team empty for none
     */
    public Held hold(String service, Map<String, String> tags, String team) throws RegistrationException {
        Key key = new Key(team, service, Map.copyOf(tags));
        synchronized (local) {
            Shared instance = ofTeams.get(key);
            if (instance == null) {
                instance = new Shared(firstFree(service, tags));
                if (!team.isEmpty()) {
                    requireRoom(team);
                    ofTeams.put(key, instance);
                    local.exempt(ofTeams.size());
                }
                var _ = local.register(instance.spec, LocalServices.Origin.WORKER);
            }
            return new Held(key, instance);
        }
    }

    private void requireRoom(String team) throws RegistrationException {
        if (ofTeams.keySet().stream().filter(key -> key.team.equals(team)).count() >= TEAM_INSTANCES_MAX) {
            throw new RegistrationException(
                    RegistrationException.Reason.LIMIT,
                    "has workers with " + TEAM_INSTANCES_MAX + " different services or tags at this agent");
        }
    }

    /** Takes the lowest free id, so that workers that come and go reuse the same keys. */
    private ServiceSpec firstFree(String service, Map<String, String> tags) throws RegistrationException {
        if (service.isEmpty()) {
            throw new RegistrationException(RegistrationException.Reason.INVALID, "a service needs a name");
        }
        try {
            return IntStream.iterate(0, number -> number + 1)
                    .mapToObj(number ->
                            new ServiceSpec(service, "worker-" + number, "", 0, new Tags(tags), CheckSpec.NONE))
                    .filter(spec -> local.origin(spec.label()) == null)
                    .findFirst()
                    .orElseThrow();
        } catch (IllegalArgumentException e) {
            throw new RegistrationException(RegistrationException.Reason.INVALID, String.valueOf(e.getMessage()));
        }
    }
}
