package io.murmur.sidecar.service;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.IpLiteral;
import io.murmur.config.ServiceSpec;
import io.murmur.config.Tags;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.service.ServiceRefusal.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The services and tags of a swarm, as one agent knows them, and those of the agent itself. What an agent tells is left out while
 * that agent is dead or has left. For any thread.
 */
public final class Services implements Feature {
    /** The service by which Prometheus finds the agents. */
    public static final String AGENTS = "murmur-agent";

    /** A sweep reads the whole catalogue, so only one of so many looks makes it. */
    private static final int LOOKS_PER_SWEEP = 5;

    private final Node node;
    private final Catalogue catalogue;
    private final Nearness nearness;
    private final OwnEntries entries;
    private final OwnServices own;
    private final DeadMemberReports absences;
    private @Nullable Config followed;
    private Tags tags = Tags.NONE;
    private long looks;

    /**
     * Begins to serve an agent.
     *
     * @param catalogue watches the agent since its start
     */
    public Services(Node node, Catalogue catalogue) {
        this.node = node;
        this.catalogue = catalogue;
        this.nearness = new Nearness(node);
        this.entries = new OwnEntries(node);
        this.own = new OwnServices(node, entries);
        this.absences = new DeadMemberReports(node, catalogue, entries);
        catalogue.learn(node.view().state());
    }

    /**
     * What to look for.
     *
     * @param where the tags that a service or its agent must have
     * @param sick whether services count that are not healthy
     * @param shuffled whether those that are equally near come in a random order
     * @param limit the most that are wanted
     */
    public record Search(List<Where> where, boolean sick, boolean shuffled, int limit) {}

    // --- the swarm's ------------------------------------------------------------------------------------------------

    /** Returns the names of all services of agents that live. */
    public List<String> names() {
        return catalogue.names().stream()
                .filter(name -> catalogue.instances(name).stream().anyMatch(this::lives))
                .toList();
    }

    /** Returns where a service is, the nearest first. */
    public List<Instance> find(String service, Search search) {
        List<Instance> found = new ArrayList<>();
        for (List<Instance> rank : ranks(service, search.where, search.sick)) {
            if (search.shuffled) {
                Collections.shuffle(rank, ThreadLocalRandom.current());
            }
            found.addAll(rank);
        }
        return found.stream().limit(search.limit).toList();
    }

    /** Returns where a service is healthy, as lists of places that are equally near. The nearest come first. */
    public List<List<Instance>> ranks(String service) {
        return ranks(service, List.of(), false);
    }

    private List<List<Instance>> ranks(String service, List<Where> where, boolean sick) {
        List<Instance> found = new ArrayList<>(catalogue.instances(service));
        found.removeIf(one -> !lives(one)
                || !(one.healthy() || sick)
                || !Where.all(where, one.spec().tags(), catalogue.tags(one.owner())));
        return nearness.ranks(found);
    }

    private boolean lives(Instance instance) {
        Member owner = node.view().roster().find(instance.owner());
        Status status = owner == null ? Status.LEFT : owner.status();
        // an agent of a tree leaves its group when it moves to another one, or is of another one
        return status.live()
                || (status == Status.LEFT
                        && node.config().hierarchical()
                        && !catalogue.isAbsent(instance.owner(), instance.version()));
    }

    /** Returns the load and latency that an agent has told, or null. */
    public @Nullable AgentCondition condition(long agent) {
        return catalogue.condition(agent);
    }

    /** Returns the tags that an agent has told. */
    public Tags tags(long agent) {
        return catalogue.tags(agent);
    }

    /** Returns a number that changes whenever a service, a tag or a member has changed. */
    public long changes() {
        return catalogue.changes();
    }

    /** Adds a listener that is called after such changes, on the agent's loop. It must not block. */
    public void listen(Runnable listener) {
        catalogue.listen(listener);
    }

    public void forget(Runnable listener) {
        catalogue.forget(listener);
    }

    // --- the agent's own --------------------------------------------------------------------------------------------

    /**
     * Registers a service of an application, until it is taken back.
     *
     * @return the outcome of the write that tells it; null if the swarm knows it already
     */
    public CompletableFuture<@Nullable Outcome> register(ServiceSpec service) throws ServiceRefusal {
        String refusal = Reach.of(node.config().services().reach()).refusal(service.check());
        if (refusal != null) {
            throw new ServiceRefusal(Reason.REACH, refusal);
        }
        refuseFromFile(service.label());
        return own.register(service);
    }

    /**
     * Takes a service back.
     *
     * @return the outcome of the write; null if the agent has no such service
     */
    public @Nullable CompletableFuture<@Nullable Outcome> deregister(String label) throws ServiceRefusal {
        refuseFromFile(label);
        return own.deregister(label);
    }

    private void refuseFromFile(String label) throws ServiceRefusal {
        if (own.isFromFile(label)) {
            throw new ServiceRefusal(
                    Reason.FILE, "the configuration names " + label + ": change it there, then `murmur reload`");
        }
    }

    /** Notes that an application is alive. Returns false if the agent has no such service with a ttl. */
    public boolean beat(String label) {
        return own.beat(label);
    }

    /** Returns the agent's services, healthy or not. */
    public List<Instance> own() {
        return catalogue.of(node.self().id());
    }

    /** Counts the agent's services by their health. */
    public Map<ServiceHealth, Long> health() {
        return own.health();
    }

    /** Changes the agent's tags until it starts again, or reads other ones. */
    public synchronized CompletableFuture<@Nullable Outcome> retag(UnaryOperator<Tags> change) {
        Tags next = change.apply(tags);
        tags = next;
        return entries.say(Catalogue.TAGS, next.isEmpty() ? null : new Facts(Map.of(), next).encode());
    }

    /** Returns the tags that the agent has now. */
    public synchronized Tags ownTags() {
        return tags;
    }

    /** Does what the configuration says now, and what could not be done before. To be called again and again, by one thread. */
    @Override
    public void tick() {
        Config now = node.config();
        if (!now.equals(followed)) {
            follow(followed, now);
            followed = now;
        }
        entries.look();
        if (looks++ % LOOKS_PER_SWEEP == 0) {
            catalogue.sweep(() -> node.view().state());
        }
        if (now.hierarchical()) {
            absences.look();
        }
    }

    /** Prepares for the agent's leaving. In a tree only its own group sees that it leaves, so it tells the others itself. */
    @Override
    public void leave() {
        if (node.config().hierarchical()) {
            own.farewell();
        }
    }

    private void follow(@Nullable Config before, Config now) {
        if (before == null) {
            resume(named(now));
        }
        own.follow(named(now));
        if (before == null || !before.agent().tags().equals(now.agent().tags())) {
            var _ = retag(_ -> now.agent().tags());
        }
    }

    /** Goes on with what applications registered before the agent was started again, and takes back the rest. */
    private void resume(List<ServiceSpec> named) {
        List<String> labels = named.stream().map(ServiceSpec::label).toList();
        Reach reach = Reach.of(node.config().services().reach());
        for (Instance last : own()) {
            if (last.kept() && reach.refusal(last.spec().check()) == null && own.hasRoom()) {
                own.resume(last);
            } else if (!labels.contains(last.spec().label())) {
                var _ = entries.say(
                        Catalogue.name(last.spec().name(), last.spec().ownId()), null);
            }
        }
    }

    private static List<ServiceSpec> named(Config config) {
        List<ServiceSpec> all = new ArrayList<>(config.services().register());
        if (config.services().metrics()) {
            HostPort place = HostPort.parse(config.telemetry().prometheus());
            boolean wildcard = List.of("0.0.0.0", "::").contains(place.host()) || !IpLiteral.isOne(place.host());
            all.add(new ServiceSpec(
                    AGENTS, "", wildcard ? "" : place.host(), place.port(), Tags.NONE, ServiceSpec.NONE.check()));
        }
        return all;
    }

    @Override
    public void close() {
        own.close();
    }
}
