package io.murmur.sidecar.feature.service;

import io.murmur.config.ServiceConfig;
import io.murmur.config.ServiceSpec;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.roster.Address;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import io.murmur.sidecar.feature.application.Applications;
import io.murmur.sidecar.feature.service.RegistrationException.Reason;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.FactPublisher;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.telemetry.FeatureSignals;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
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
 * The services registered at this agent. Runs their health checks and publishes each change of health. Starts no thread
 * until the first check. Thread-safe.
 */
final class LocalServices implements AutoCloseable {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.service.LocalServices");

    /** The longest that a first check may delay the publication of a service. */
    private static final long FIRST_CHECK_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    private static final CheckResult UNCHECKED = CheckResult.unhealthy("not checked yet");

    private final Node node;
    private final FactPublisher publisher;
    private final FeatureSignals signals;
    private final TtlDeadlines deadlines;
    private final Map<String, Registration> services = new LinkedHashMap<>();
    private @Nullable ScheduledThreadPoolExecutor timer;
    private int exempt;

    LocalServices(Node node, FactPublisher publisher, FeatureSignals signals) {
        this.node = node;
        this.publisher = publisher;
        this.signals = signals;
        this.deadlines = new TtlDeadlines(node);
        node.address().onChange(this::followAddress);
    }

    /** Who has registered a service, which decides how long it lasts. */
    enum Origin {
        /** The configuration file. */
        FILE,
        /** The API; the service survives a restart. */
        API,
        /** The API, until an application ends. */
        APPLICATION,
        /** A worker, until it ends. */
        WORKER
    }

    /** A registered service. */
    private static final class Registration {
        private volatile ServiceSpec spec;
        private final Origin origin;
        private final boolean defaultAddress;
        private final CompletableFuture<@Nullable Outcome> published = new CompletableFuture<>();
        private @Nullable CheckResult health;
        private @Nullable Future<?> checks;

        Registration(ServiceSpec spec, Origin origin, boolean defaultAddress) {
            this.spec = spec;
            this.origin = origin;
            this.defaultAddress = defaultAddress;
        }

        private String entryName() {
            return FactNames.service(spec.name(), spec.effectiveId());
        }

        private boolean isProbed() {
            return !spec.check().host().isEmpty() || !spec.check().command().isEmpty();
        }

        /** Returns whether the service is published before its first check finishes. */
        private boolean isSlow() {
            return isProbed() && spec.check().timeout().nanos() > FIRST_CHECK_NANOS_MAX;
        }

        private void complete(@Nullable Outcome outcome, @Nullable Throwable failure) {
            if (failure == null) {
                published.complete(outcome);
            } else {
                published.completeExceptionally(failure);
            }
        }

        private void cancelChecks() {
            if (checks != null) {
                checks.cancel(false);
            }
        }
    }

    /**
     * Registers an application's service, replacing any with the same name and id. Rolls back if the write is rejected.
     *
     * @return the outcome of the write that follows the first check; null if the entry is already up to date
     */
    synchronized CompletableFuture<@Nullable Outcome> register(ServiceSpec service, Origin origin)
            throws RegistrationException {
        if (!services.containsKey(service.label()) && !hasCapacity()) {
            throw new RegistrationException(
                    Reason.LIMIT, "an agent can have at most " + ServiceConfig.SERVICES_MAX + " services");
        }
        Registration before = services.get(service.label());
        Registration registration = add(service, origin, false);
        if (origin == Origin.WORKER) {
            return registration.published; // nobody waits for it, so the publisher retries instead
        }
        return registration.published.whenComplete((outcome, failure) -> {
            if (failure != null || outcome instanceof Outcome.Rejected) {
                rollBack(registration, before);
            }
        });
    }

    private synchronized void rollBack(Registration rejected, @Nullable Registration before) {
        if (services.get(rejected.spec.label()) == rejected) {
            var _ = revert(rejected.spec.label(), before);
        }
    }

    /** Returns a write that restores a service's present registration, or its absence. */
    synchronized Applications.Write<?> undo(String label) {
        Registration before = services.get(label);
        return () -> revert(label, before);
    }

    /** Returns false if the configuration or a worker has taken the label since. */
    private synchronized boolean revert(String label, @Nullable Registration before) {
        if (origin(label) == Origin.FILE || origin(label) == Origin.WORKER) {
            return false;
        }
        if (before == null) {
            var _ = deregister(label);
        } else {
            var _ = add(before.defaultAddress ? at("", before.spec) : before.spec, before.origin, false);
        }
        return true;
    }

    synchronized boolean hasCapacity() {
        return services.size() - exempt < ServiceConfig.SERVICES_MAX;
    }

    /** Sets how many services belong to teams, which have limits of their own. */
    synchronized void exempt(int count) {
        exempt = count;
    }

    /**
     * Does not enforce the limit on services; the configuration validates its own.
     *
     * @param resumed whether the agent is starting, which unlike a registration is not a heartbeat
     */
    private Registration add(ServiceSpec service, Origin origin, boolean resumed) {
        Registration registration = new Registration(
                withAddress(service, origin), origin, service.address().isEmpty());
        Registration before = services.put(service.label(), registration);
        if (before != null) {
            before.cancelChecks();
            var _ = registration.published.whenComplete(before::complete); // its caller may still be waiting
        }
        if (before != null
                && before.health != null
                && before.spec.check().equals(service.check())
                && registration.isSlow()) {
            registration.health = before.health; // registering again must not drop the service from lookups
            var _ = publish(registration, before.health);
        }
        if (before == null && registration.isProbed() && publisher.current(registration.entryName()) != null) {
            onResult(registration, UNCHECKED); // the verdict of an earlier run says nothing about the present
        }
        if (registration.isProbed()) {
            startChecks(registration);
        } else if (resumed) {
            startTtl(
                    registration,
                    deadlines.remainingNanos(
                            service.label(), service.check().ttl().nanos()));
        } else {
            heartbeat(registration);
        }
        return registration;
    }

    /** Restores a service after a restart. A restart is not a heartbeat, so an expired TTL stays expired. */
    synchronized void restore(Instance last) {
        ServiceSpec service = last.defaultAddress() ? at("", last.spec()) : last.spec();
        if (!last.health().equals(ttlExpired(service))) {
            var _ = add(service, Origin.API, true);
            return;
        }
        Registration registration =
                new Registration(withAddress(service, Origin.API), Origin.API, last.defaultAddress());
        services.put(registration.spec.label(), registration);
        onResult(registration, last.health());
    }

    private static CheckResult ttlExpired(ServiceSpec service) {
        return CheckResult.unhealthy("no heartbeat for " + service.check().ttl());
    }

    /** A relay forwards calls to a worker, but no connections to other services. */
    private ServiceSpec withAddress(ServiceSpec service, Origin origin) {
        Address own = node.self().address();
        InetAddress host = Addresses.socket(own.isRelayed() && origin != Origin.WORKER ? node.hostAddress() : own)
                .getAddress();
        return service.address().isEmpty() ? at(host.getHostAddress(), service) : service;
    }

    private synchronized void followAddress() {
        for (Registration registration : services.values()) {
            if (registration.defaultAddress) {
                registration.spec = withAddress(at("", registration.spec), registration.origin);
                if (registration.health != null) {
                    var _ = publish(registration, registration.health);
                }
            }
        }
    }

    private static ServiceSpec at(String address, ServiceSpec service) {
        return new ServiceSpec(service.name(), service.id(), address, service.port(), service.tags(), service.check());
    }

    private void startChecks(Registration registration) {
        if (registration.isSlow() && registration.health == null) {
            onResult(registration, UNCHECKED);
        }
        registration.checks = timer().scheduleAtFixedRate(
                        () -> TaskThreads.start(() -> check(registration)),
                        0,
                        registration.spec.check().every().nanos(),
                        TimeUnit.NANOSECONDS);
    }

    private ScheduledExecutorService timer() {
        if (timer == null) {
            timer = new ScheduledThreadPoolExecutor(1, TaskThreads.named("murmur-checks"));
            timer.setRemoveOnCancelPolicy(true); // each heartbeat cancels a timer of up to a day
        }
        return timer;
    }

    private void check(Registration registration) {
        try {
            onResult(registration, HealthProbe.run(registration.spec, signals));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Marks the service healthy and restarts its TTL, if it has one. */
    private void heartbeat(Registration registration) {
        startTtl(registration, registration.spec.check().ttl().nanos());
    }

    private void startTtl(Registration registration, long nanos) {
        registration.cancelChecks();
        CheckResult expired = ttlExpired(registration.spec);
        if (registration.spec.check().ttl().nanos() == 0) {
            onResult(registration, CheckResult.HEALTHY);
        } else if (nanos <= 0) {
            onResult(registration, expired);
        } else {
            deadlines.extend(registration.spec.label(), nanos);
            onResult(registration, CheckResult.HEALTHY);
            registration.checks = timer().schedule(() -> onResult(registration, expired), nanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Records a check's result, and publishes it if the health has changed. */
    private synchronized void onResult(Registration registration, CheckResult result) {
        if (services.get(registration.spec.label()) != registration) {
            return; // replaced or deregistered meanwhile
        }
        CheckResult last = UNCHECKED.equals(registration.health) ? null : registration.health;
        if (last != null && last.healthy() == result.healthy()) {
            return;
        }
        if (!result.healthy() && !result.equals(UNCHECKED)) {
            LOG.log(Level.WARNING, "the service {0} is unhealthy: {1}", registration.spec.label(), result.reason());
        } else if (last != null) {
            LOG.log(Level.INFO, "the service {0} is healthy again", registration.spec.label());
        }
        registration.health = result;
        var _ = publish(registration, result);
    }

    /** Counts the services by health. Empty if there are none. */
    synchronized Map<ServiceHealth, Long> health() {
        long healthy = services.values().stream()
                .filter(registration -> registration.health != null && registration.health.healthy())
                .count();
        return services.isEmpty()
                ? Map.of()
                : Map.of(ServiceHealth.HEALTHY, healthy, ServiceHealth.UNHEALTHY, services.size() - healthy);
    }

    private CompletableFuture<@Nullable Outcome> publish(Registration registration, CheckResult result) {
        Instance instance = new Instance(
                node.self().id(),
                node.self().name(),
                node.self().zone(),
                registration.spec,
                registration.origin == Origin.API,
                registration.origin == Origin.API && registration.defaultAddress,
                registration.origin == Origin.WORKER ? node.self().address().port() : 0,
                result,
                0);
        return publisher.publish(registration.entryName(), instance.encode()).whenComplete(registration::complete);
    }

    /** Records an application's heartbeat. Returns false if there is no such service with a TTL check. */
    synchronized boolean heartbeat(String label) {
        Registration registration = services.get(label);
        if (registration == null || registration.spec.check().ttl().nanos() == 0) {
            return false;
        }
        heartbeat(registration);
        return true;
    }

    /** Deregisters a service. Returns the outcome of the deletion, or null if there is no such service. */
    synchronized @Nullable CompletableFuture<@Nullable Outcome> deregister(String label) {
        Registration registration = services.remove(label);
        if (registration == null) {
            return null;
        }
        registration.cancelChecks();
        registration.published.complete(null);
        deadlines.remove(label);
        return publisher.withdraw(registration.entryName());
    }

    /** Deletes the entries of a service from an earlier run, unless it has been registered again. */
    synchronized void discard(Instance last) {
        if (services.containsKey(last.spec().label())) {
            return;
        }
        deadlines.remove(last.spec().label());
        var _ = publisher.withdraw(
                FactNames.service(last.spec().name(), last.spec().effectiveId()));
    }

    /** Returns who has registered a service, or null if there is no such service. */
    synchronized @Nullable Origin origin(String label) {
        Registration registration = services.get(label);
        return registration == null ? null : registration.origin;
    }

    /** Registers the configured services, and deregisters those that are no longer configured. */
    synchronized void applyConfig(List<ServiceSpec> configured, boolean starting) {
        List<String> labels = configured.stream().map(ServiceSpec::label).toList();
        for (Registration registration : List.copyOf(services.values())) {
            if (registration.origin == Origin.FILE && !labels.contains(registration.spec.label())) {
                var _ = deregister(registration.spec.label());
            }
        }
        for (ServiceSpec service : configured) {
            Registration registration = services.get(service.label());
            if (registration == null
                    || registration.origin != Origin.FILE
                    || !registration.spec.equals(withAddress(service, Origin.FILE))) {
                var _ = add(service, Origin.FILE, starting);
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
