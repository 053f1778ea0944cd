package io.murmur.sidecar.feature.service;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.IpLiteral;
import io.murmur.config.ServiceSpec;
import io.murmur.config.Tags;
import io.murmur.hierarchical.query.facts.EntryFields;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.roster.Roster;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.feature.application.Applications;
import io.murmur.sidecar.feature.service.LocalServices.Origin;
import io.murmur.sidecar.feature.service.RegistrationException.Reason;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.FactPublisher;
import io.murmur.telemetry.FeatureSignals;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** This agent's own services and tags, from its configuration and from applications. Thread-safe. */
public final class Registrations implements Feature {
    private static final Logger LOG = System.getLogger(Registrations.class.getName());
    private static final String TAG = "the tag ";

    private final Node node;
    private final Catalogue catalogue;
    private final FactPublisher publisher;
    private final LocalServices local;
    private final WorkerInstances workers;
    private final Applications applications;
    private final Announcements announcements;

    private @Nullable Config applied;
    private MemberFacts checked = MemberFacts.NONE;
    private Tags tags = Tags.NONE;
    private volatile Set<TroubleTag> announced = Set.of();

    /**
     * Creates the feature for a started agent.
     *
     * @param catalogue must have observed the agent since it started
     */
    public Registrations(Node node, Catalogue catalogue, Applications applications, FeatureSignals signals) {
        this.node = node;
        this.catalogue = catalogue;
        this.applications = applications;
        this.publisher = new FactPublisher(node);
        this.local = new LocalServices(node, publisher, signals);
        this.workers = new WorkerInstances(local);
        this.announcements = new Announcements(
                node.troubles(),
                node.budget()::isSmall,
                new SplittableRandom(node.self().id()));

        catalogue.start(node);
    }

    /**
     * Registers an application's service.
     *
     * @return the outcome of the write; null if the entry is already up to date
     */
    public CompletableFuture<@Nullable Outcome> register(ServiceSpec service) throws RegistrationException {
        return register(service, Origin.API);
    }

    CompletableFuture<@Nullable Outcome> register(ServiceSpec service, Origin origin) throws RegistrationException {
        String rejection = CheckAllowlist.of(node.config().services().reach()).rejection(service.check());
        if (rejection != null) {
            throw new RegistrationException(Reason.REACH, rejection);
        }
        requireChangeable(service.label());
        return local.register(service, origin);
    }

    /** Changes a service for good, or until an application ends. */
    <T> T change(@Nullable String application, String label, Applications.Write<T> write) throws ApiException {
        return applications.write(application, "the service " + label, () -> local.undo(label), write);
    }

    public WorkerInstances workers() {
        return workers;
    }

    /** Deregisters a service. Returns the outcome of the deletion, or null if the agent has no such service. */
    public @Nullable CompletableFuture<@Nullable Outcome> deregister(String label) throws RegistrationException {
        requireChangeable(label);
        return local.deregister(label);
    }

    private void requireChangeable(String label) throws RegistrationException {
        Origin origin = local.origin(label);
        if (origin == Origin.WORKER) {
            throw new RegistrationException(Reason.INVALID, label + " belongs to a worker, and ends with it");
        }
        if (origin == Origin.FILE) {
            throw new RegistrationException(
                    Reason.FILE,
                    label + " is defined in the configuration file: change it there and run `murmur reload`");
        }
    }

    /** Records an application's heartbeat. Returns false if the agent has no such service with a TTL check. */
    public boolean heartbeat(String label) {
        return local.heartbeat(label);
    }

    /** Returns this agent's published instances, healthy or not. */
    public List<Instance> localInstances() {
        return catalogue.instancesAt(node.self().id());
    }

    /** Counts this agent's services by health. */
    public Map<ServiceHealth, Long> health() {
        return local.health();
    }

    /** Changes this agent's tags, until it restarts or a reload changes {@code agent.tags}. */
    public synchronized CompletableFuture<@Nullable Outcome> updateTags(UnaryOperator<Tags> change) {
        tags = change.apply(tags);
        Tags next = tags;
        for (TroubleTag tag : TroubleTag.values()) {
            next = announced.contains(tag) ? withIfRoom(next, tag.key, tag.value) : next;
        }
        return next.isEmpty()
                ? publisher.withdraw(FactNames.TAGS)
                : publisher.publish(FactNames.TAGS, new EntryFields(Map.of(), next.values()).encode());
    }

    /** Changes one tag, until an application ends if there is one. */
    CompletableFuture<@Nullable Outcome> updateTag(
            @Nullable String application, String name, UnaryOperator<Tags> change) throws ApiException {
        return applications.write(application, TAG + name, () -> resetTag(name, localTags()), () -> updateTags(change));
    }

    /** Returns a write that gives a tag the value that it has in {@code source}. */
    private Applications.Write<CompletableFuture<@Nullable Outcome>> resetTag(String name, Tags source) {
        String value = source.values().get(name);
        return () -> updateTags(now -> value == null ? now.without(name) : withIfRoom(now.without(name), name, value));
    }

    private static Tags withIfRoom(Tags others, String name, String value) {
        try {
            return others.with(name, value);
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, "the tag {0} is dropped: {1}", name, e.getMessage());
            return others;
        }
    }

    /** Replaces all tags, except that those of applications stay on top. */
    private void configureTags(Tags configured) {
        synchronized (applications) {
            Tags next = configured;
            for (Map.Entry<String, String> tag : localTags().values().entrySet()) {
                if (applications.underlay(TAG + tag.getKey(), resetTag(tag.getKey(), configured))) {
                    next = withIfRoom(next, tag.getKey(), tag.getValue());
                }
            }
            Tags all = next;
            var _ = updateTags(_ -> all);
        }
    }

    /** Returns this agent's current tags. */
    public synchronized Tags localTags() {
        return tags;
    }

    /** Applies configuration changes, and retries rejected writes. */
    @Override
    public void tick() {
        Config now = node.config();
        if (!now.equals(applied)) {
            applyConfig(applied, now);
            applied = now;
        }
        Set<TroubleTag> due = announcements.tick(node.view().roster().live(), this::holders);
        if (!due.equals(announced)) {
            announced = due;
            var _ = updateTags(UnaryOperator.identity());
        }
        publisher.reconcile();
        catalogue.tick();
        discardLeftovers();
    }

    private long holders(TroubleTag tag) {
        Roster roster = node.view().roster();
        return catalogue.facts().members().stream()
                .filter(facts -> tag.value.equals(facts.tags().get(tag.key)))
                .filter(facts -> roster.isLive(facts.owner()))
                .count();
    }

    /** Gossip may bring back what an earlier run wrote but did not save. */
    private void discardLeftovers() {
        MemberFacts own = catalogue.facts().get(node.self().id());
        if (!own.equals(checked)) {
            checked = own;
            localInstances().stream().filter(last -> !last.persistent()).forEach(local::discard);
            var _ = updateTags(UnaryOperator.identity());
        }
    }

    private void applyConfig(@Nullable Config before, Config now) {
        if (before == null) {
            restore(configured(now));
        }
        local.applyConfig(configured(now), before == null);
        if (before == null || !before.agent().tags().equals(now.agent().tags())) {
            configureTags(now.agent().tags());
        }
    }

    /**
     * Restores the services that applications registered before a restart, and deletes the entries of all that are
     * obsolete.
     */
    private void restore(List<ServiceSpec> configured) {
        List<String> labels = configured.stream().map(ServiceSpec::label).toList();
        CheckAllowlist allowlist = CheckAllowlist.of(node.config().services().reach());
        for (Instance last : localInstances()) {
            if (last.persistent() && allowlist.rejection(last.spec().check()) == null && local.hasCapacity()) {
                local.restore(last);
            } else if (!labels.contains(last.spec().label())) {
                local.discard(last);
            }
        }
    }

    private static List<ServiceSpec> configured(Config config) {
        List<ServiceSpec> all = new ArrayList<>(config.services().register());
        if (config.services().metrics()) {
            HostPort endpoint = HostPort.parse(config.telemetry().prometheus());
            boolean wildcard =
                    List.of("0.0.0.0", "::").contains(endpoint.host()) || !IpLiteral.isAddress(endpoint.host());
            all.add(new ServiceSpec(
                    Services.AGENTS,
                    "",
                    wildcard ? "" : endpoint.host(),
                    endpoint.port(),
                    Tags.NONE,
                    ServiceSpec.NONE.check()));
        }
        return all;
    }

    @Override
    public void close() {
        local.close();
    }
}
