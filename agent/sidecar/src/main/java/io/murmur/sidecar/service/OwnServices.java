package io.murmur.sidecar.service;

import io.murmur.config.ServiceConfig;
import io.murmur.config.ServiceSpec;
import io.murmur.protocol.agent.Outcome;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.service.ServiceRefusal.Reason;
import io.murmur.sidecar.transport.Addresses;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The services beside this agent. It checks them, and tells the swarm when the health of one changes. There is no thread before
 * the first check. For any thread.
 */
final class OwnServices implements AutoCloseable {
    private static final Logger LOG = System.getLogger(OwnServices.class.getName());

    /** A first check may keep others from hearing of a service for so long. */
    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final CheckResult UNCHECKED = CheckResult.no("not checked yet");
    private static final CheckResult LEFT = CheckResult.no("the agent has left");

    private final Node node;
    private final OwnEntries entries;
    private final Map<String, Own> services = new LinkedHashMap<>();
    private @Nullable ScheduledThreadPoolExecutor timer;

    OwnServices(Node node, OwnEntries entries) {
        this.node = node;
        this.entries = entries;
    }

    /** A service while it is registered. */
    private static final class Own {
        private final ServiceSpec spec;
        private final boolean kept;
        private final CompletableFuture<@Nullable Outcome> told = new CompletableFuture<>();
        private @Nullable CheckResult health;
        private @Nullable Future<?> checks;

        Own(ServiceSpec spec, boolean kept) {
            this.spec = spec;
            this.kept = kept;
        }

        private boolean isProbed() {
            return !spec.check().host().isEmpty() || !spec.check().command().isEmpty();
        }

        /** Returns whether the swarm hears of the service before its first check has ended. */
        private boolean isSlow() {
            return isProbed() && spec.check().limit().nanos() > FIRST_NANOS;
        }

        private void answer(@Nullable Outcome outcome, @Nullable Throwable failure) {
            if (failure == null) {
                told.complete(outcome);
            } else {
                told.completeExceptionally(failure);
            }
        }

        private void end() {
            if (checks != null) {
                checks.cancel(false);
            }
        }
    }

    /**
     * Registers an application's service, in place of an earlier one with its name and id. A refused write changes nothing.
     *
     * @return the outcome of the write that tells it, after the first check; null if the swarm knows it already
     */
    synchronized CompletableFuture<@Nullable Outcome> register(ServiceSpec service) throws ServiceRefusal {
        if (!services.containsKey(service.label()) && !hasRoom()) {
            throw new ServiceRefusal(Reason.MANY, "an agent has up to " + ServiceConfig.SERVICES_MAX + " services");
        }
        Own before = services.get(service.label());
        Own own = add(service, true);
        return own.told.whenComplete((outcome, failure) -> {
            if (failure != null || outcome instanceof Outcome.Refused) {
                undo(own, before);
            }
        });
    }

    private synchronized void undo(Own refused, @Nullable Own before) {
        if (services.get(refused.spec.label()) != refused) {
            return;
        }
        if (before == null) {
            var _ = deregister(refused.spec.label());
        } else {
            var _ = add(before.spec, true);
        }
    }

    synchronized boolean hasRoom() {
        return services.size() < ServiceConfig.SERVICES_MAX;
    }

    /** Registers a service even if there are many: a configuration is limited by itself. */
    private Own add(ServiceSpec service, boolean kept) {
        Own own = new Own(addressed(service), kept);
        Own before = services.put(service.label(), own);
        if (before != null) {
            before.end();
            var _ = own.told.whenComplete(before::answer); // its request may still wait for the first check
        }
        if (before != null && before.health != null && before.spec.check().equals(service.check()) && own.isSlow()) {
            own.health = before.health; // an application that registers again must not drop out of lookups
            var _ = tell(own, before.health);
        }
        begin(own);
        return own;
    }

    /** Goes on with a service after a restart. A restart of the agent is no heartbeat of an application that was silent. */
    synchronized void resume(Instance last) {
        if (!last.health().equals(silence(last.spec()))) {
            var _ = add(last.spec(), true);
            return;
        }
        Own own = new Own(last.spec(), true);
        services.put(own.spec.label(), own);
        found(own, last.health());
    }

    private static CheckResult silence(ServiceSpec service) {
        return CheckResult.no("no heartbeat for " + service.check().ttl());
    }

    private ServiceSpec addressed(ServiceSpec service) {
        String address = service.address().isEmpty()
                ? Addresses.socket(node.self().address()).getAddress().getHostAddress()
                : service.address();
        return new ServiceSpec(service.name(), service.id(), address, service.port(), service.tags(), service.check());
    }

    private void begin(Own own) {
        if (!own.isProbed()) {
            beat(own);
            return;
        }
        if (own.isSlow() && own.health == null) {
            found(own, UNCHECKED);
        }
        own.checks = timer().scheduleAtFixedRate(
                        () -> Thread.ofVirtual().start(() -> check(own)),
                        0,
                        own.spec.check().every().nanos(),
                        TimeUnit.NANOSECONDS);
    }

    private ScheduledExecutorService timer() {
        if (timer == null) {
            timer = new ScheduledThreadPoolExecutor(
                    1, Thread.ofVirtual().name("murmur-checks").factory());
            timer.setRemoveOnCancelPolicy(true); // each heartbeat cancels a timer of up to a day
        }
        return timer;
    }

    private void check(Own own) {
        try {
            found(own, HealthProbe.run(own.spec));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Notes a sign of life, which counts for a while. */
    private void beat(Own own) {
        own.end();
        found(own, CheckResult.HEALTHY);
        long ttl = own.spec.check().ttl().nanos();
        if (ttl > 0) {
            CheckResult silent = silence(own.spec);
            own.checks = timer().schedule(() -> found(own, silent), ttl, TimeUnit.NANOSECONDS);
        }
    }

    /** Tells the swarm what a check found, unless it knows. */
    private synchronized void found(Own own, CheckResult verdict) {
        if (services.get(own.spec.label()) != own) {
            return; // another one has taken its place
        }
        CheckResult last = UNCHECKED.equals(own.health) ? null : own.health;
        if (last != null && last.healthy() == verdict.healthy()) {
            return;
        }
        if (!verdict.healthy() && !verdict.equals(UNCHECKED)) {
            LOG.log(Level.WARNING, "the service {0} is not healthy: {1}", own.spec.label(), verdict.reason());
        } else if (last != null) {
            LOG.log(Level.INFO, "the service {0} is healthy again", own.spec.label());
        }
        own.health = verdict;
        var _ = tell(own, verdict);
    }

    /** Counts the services by their health. An agent without services has no counts. */
    synchronized Map<ServiceHealth, Long> health() {
        long healthy = services.values().stream()
                .filter(own -> own.health != null && own.health.healthy())
                .count();
        return services.isEmpty()
                ? Map.of()
                : Map.of(ServiceHealth.HEALTHY, healthy, ServiceHealth.UNHEALTHY, services.size() - healthy);
    }

    private CompletableFuture<@Nullable Outcome> tell(Own own, CheckResult verdict) {
        Instance instance =
                new Instance(node.self().id(), node.self().name(), node.self().zone(), own.spec, own.kept, verdict, 0);
        return entries.say(Catalogue.name(own.spec.name(), own.spec.ownId()), instance.encode())
                .whenComplete(own::answer);
    }

    /**
     * Notes that an application is alive.
     *
     * @return false if the service has no such check
     */
    synchronized boolean beat(String label) {
        Own own = services.get(label);
        if (own == null || own.spec.check().ttl().nanos() == 0) {
            return false;
        }
        beat(own);
        return true;
    }

    /** Takes a service back. Returns the outcome of the write; null if there is no such service. */
    synchronized @Nullable CompletableFuture<@Nullable Outcome> deregister(String label) {
        Own own = services.remove(label);
        if (own == null) {
            return null;
        }
        own.end();
        own.told.complete(null);
        return entries.say(Catalogue.name(own.spec.name(), own.spec.ownId()), null);
    }

    /** Says that no service is healthy any more, because the agent leaves. Waits until the agent has taken that. */
    void farewell() {
        List<CompletableFuture<@Nullable Outcome>> writes;
        synchronized (this) {
            services.values().forEach(Own::end);
            writes = services.values().stream()
                    .filter(own -> own.health != null && own.health.healthy())
                    .map(own -> tell(own, LEFT))
                    .toList();
            services.clear(); // a check that is under way must not bring its service back
        }
        CompletableFuture.allOf(writes.toArray(new CompletableFuture<?>[0]))
                .exceptionally(refused -> null)
                .orTimeout(1, TimeUnit.SECONDS)
                .exceptionally(late -> null)
                .join();
    }

    /** Returns whether an operator's file names a service, so that only the file can change it. */
    synchronized boolean isFromFile(String label) {
        Own own = services.get(label);
        return own != null && !own.kept;
    }

    /** Registers what the configuration names now, and takes back what it named before. */
    synchronized void follow(List<ServiceSpec> named) {
        List<String> labels = named.stream().map(ServiceSpec::label).toList();
        for (Own own : List.copyOf(services.values())) {
            if (!own.kept && !labels.contains(own.spec.label())) {
                var _ = deregister(own.spec.label());
            }
        }
        for (ServiceSpec service : named) {
            Own own = services.get(service.label());
            if (own == null || own.kept || !own.spec.equals(addressed(service))) {
                var _ = add(service, false);
            }
        }
    }

    @Override
    public synchronized void close() {
        if (timer != null) {
            timer.shutdownNow();
        }
    }
}
