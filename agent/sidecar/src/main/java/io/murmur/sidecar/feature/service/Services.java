package io.murmur.sidecar.feature.service;

import io.murmur.config.Tags;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.index.LookupStatus;
import io.murmur.hierarchical.query.index.ServiceIndex;
import io.murmur.protocol.choice.AgentCondition;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.feature.service.GatheredServices.Result;
import io.murmur.sidecar.feature.service.IndexedServices.Answer;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the services and tags of the swarm. Omits the services of agents that are dead or have left. The catalogue
 * has those of the agent's group; in a tree, the index and gathers add the others. Thread-safe.
 */
public final class Services implements Feature {
    /** The service under which agents advertise their metrics to Prometheus. */
    public static final String AGENTS = "murmur-agent";

    private final Node node;
    private final Catalogue catalogue;
    private final Proximity proximity;
    private final IndexedServices index;
    /** Null until the first gather, which most agents never need. */
    private @Nullable GatheredServices gathers;

    public Services(Node node, Catalogue catalogue) {
        this.node = node;
        this.catalogue = catalogue;
        this.proximity = new Proximity(node);
        this.index = new IndexedServices(node);
    }

    /** Returns the instances of a service, nearest first. In a tree, it may block as {@link #lookUp} does. */
    public List<Instance> find(String service, Search search) {
        return lookUp(service, search, GatherRequest.SWARM).instances(search);
    }

    /** Looks a service up. In a tree, blocks for the first answer of the index, and for a gather if one is needed. */
    public Found lookUp(String service, Search search, GatherRequest scope) {
        if (scope.group()) {
            return complete(select(service, search, true), coverageOfGroup());
        }
        Found found = peek(service, search);
        CompletableFuture<?> pending = found.pending();
        if (pending != null) {
            var _ = pending.copy()
                    .completeOnTimeout(null, scope.within().toNanos(), TimeUnit.NANOSECONDS)
                    .join();
            found = peek(service, search);
        }
        return found.wantsGather()
                ? peek(service, search, gather(service, search, scope.within()).join())
                : found;
    }

    /** Returns what the agent knows of a service, and starts or extends a subscription to it. Never blocks. */
    public Found peek(String service, Search search) {
        return peek(service, search, null);
    }

    /** As {@link #peek(String, Search)}, with the result of a {@link #gather} added. */
    Found peek(String service, Search search, @Nullable Result<RemoteInstance> gathered) {
        Selection selection = select(service, search, false);
        if (!asksOtherGroups() || !ServiceIndex.isName(service)) {
            Answer last = index.peek(service); // bridges the time until the copies for flat agents arrive
            if (last != null && last.isCurrent()) {
                selection.add(last.instances());
            }
            return complete(selection, coverageOfCatalogue());
        }
        IndexedServices.Entry entry = index.lookUp(service);
        CompletableFuture<?> pending = entry == null || entry.answered().isDone() ? null : entry.answered();
        Answer answer = entry == null ? null : entry.answer();
        if (answer == null) {
            CoverageDocument coverage = CoverageDocument.of(
                    Coverage.ofGroup(node.view().roster().live()).plus(Coverage.missing(1)),
                    entry == null ? Gathered.Outcome.THROTTLED : Gathered.Outcome.CUT_OFF,
                    0);
            return new Found(proximity.ranks(selection.instances()), Map.of(), null, coverage, false, false, pending);
        }
        return gathered == null ? indexed(selection, search, answer) : gathered(selection, answer, gathered);
    }

    private Found complete(Selection selection, CoverageDocument coverage) {
        List<Instance> found = selection.instances();
        return new Found(
                proximity.ranks(found),
                selection.remoteTags(),
                found.size(),
                coverage,
                !coverage.partial(),
                false,
                null);
    }

    private Found indexed(Selection selection, Search search, Answer answer) {
        selection.add(answer.instances());
        LookupStatus status = answer.status();
        int listed = selection.instances().size();
        boolean omits = answer.omits(search.includeUnhealthy());
        int all = Math.max(listed, search.includeUnhealthy() ? status.instances() : status.healthy());
        // A leader that is reachable and yet silent has too many subscriptions.
        boolean refused = status.freshness() == LookupStatus.Freshness.UNKNOWN;
        return new Found(
                proximity.ranks(selection.instances()),
                selection.remoteTags(),
                omits && !search.where().isEmpty() ? null : Integer.valueOf(omits ? all : listed),
                answer.coverage(node),
                answer.isCurrent() && !status.coverage().partial(),
                listed < search.limit() && (omits || refused) && !isCutOff(),
                null);
    }

    private Found gathered(Selection selection, Answer answer, Result<RemoteInstance> gathered) {
        selection.add(Selection.union(answer.instances(), gathered.page().rows()));
        CoverageDocument coverage = gathered.coverage(node);
        int listed = selection.instances().size();
        return new Found(
                proximity.ranks(selection.instances()),
                selection.remoteTags(),
                gathered.page().more() ? Math.max(listed, gathered.page().matching()) : listed,
                coverage,
                !coverage.partial(),
                false,
                null);
    }

    /** Gathers as many matching instances as the search allows. */
    CompletableFuture<Result<RemoteInstance>> gather(String service, Search search, Duration within) {
        return gathers().instances(service, search, InstanceKey.START, search.limit(), within);
    }

    synchronized GatheredServices gathers() {
        if (gathers == null) {
            gathers = new GatheredServices(node);
        }
        return gathers;
    }

    Selection select(String service, Search search, boolean groupOnly) {
        return new Selection(node, catalogue, service, search, groupOnly);
    }

    /** Returns false if the catalogue has every service: in a flat swarm, and while agents copy theirs for flat ones. */
    boolean asksOtherGroups() {
        View view = node.view();
        return view.tree() != null && view.flatAgents() == null;
    }

    private boolean isCutOff() {
        TreeView tree = node.view().tree();
        return tree != null && tree.cutOff();
    }

    CoverageDocument coverageOfGroup() {
        return CoverageDocument.ofRoster(node.view().roster().live(), node);
    }

    /** The agent counts only its own group, although copies come from all groups. */
    CoverageDocument coverageOfCatalogue() {
        return CoverageDocument.of(
                Coverage.ofGroup(node.view().roster().live()),
                isCutOff() ? Gathered.Outcome.CUT_OFF : Gathered.Outcome.WHOLE,
                0);
    }

    /** Returns the names of the services in the catalogue. */
    List<String> names() {
        return catalogue.names();
    }

    /** Returns the load and latency that an agent has published, or null. */
    public @Nullable AgentCondition condition(long agent) {
        return catalogue.condition(agent);
    }

    /** Returns the tags that an agent has published, if it is in the catalogue. */
    public Tags tags(long agent) {
        return catalogue.tags(agent);
    }

    /** Returns a counter that increases whenever a service, a tag or a member changes. */
    public long changes() {
        return catalogue.changes() + index.changes();
    }

    /** Adds a listener that runs on the agent's event loop after each change. It must not block. */
    void addListener(Runnable listener) {
        catalogue.addListener(listener);
        index.addListener(listener);
    }

    void removeListener(Runnable listener) {
        catalogue.removeListener(listener);
        index.removeListener(listener);
    }
}
