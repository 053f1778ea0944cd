package io.murmur.sidecar.feature.service;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.query.facts.Where;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the instances that match a search. The agent's catalogue takes precedence over what other agents report. */
final class Selection {
    private final Search search;
    private final View view;
    private final long group;
    private final List<Instance> local;
    private final List<Instance> matching = new ArrayList<>();
    private final Map<Long, Map<String, String>> remoteTags = new HashMap<>();

    /** @param groupOnly whether to omit the instances that agents of other groups copy to the swarm */
    Selection(Node node, Catalogue catalogue, String service, Search search, boolean groupOnly) {
        this.search = search;
        this.view = node.view();
        TreeView tree = view.tree();
        Descriptor own = tree == null ? null : tree.tree().unit(0);
        this.group = own == null ? 0 : own.group();
        this.local = catalogue.instances(service);
        for (Instance instance : local) {
            Map<String, String> agentTags = search.where().isEmpty()
                    ? Map.of()
                    : catalogue.tags(instance.owner()).values();
            if (matches(instance, agentTags) && (!groupOnly || view.roster().isLive(instance.owner()))) {
                matching.add(instance);
            }
        }
    }

    /** Adds the instances of other groups. They must be distinct. */
    void add(List<RemoteInstance> remote) {
        Set<Long> owners = new HashSet<>();
        local.forEach(instance -> owners.add(instance.owner()));
        for (RemoteInstance each : remote) {
            Instance instance = each.instance();
            if (each.group() != group
                    && matches(instance, each.agentTags())
                    && !owners.contains(instance.owner())
                    && !view.roster().isLive(instance.owner())) {
                matching.add(instance);
                if (!each.agentTags().isEmpty()) {
                    remoteTags.put(instance.owner(), each.agentTags());
                }
            }
        }
    }

    /** Returns the instances of two lists, preferring those of the first. */
    static List<RemoteInstance> union(List<RemoteInstance> preferred, List<RemoteInstance> others) {
        Map<InstanceKey, RemoteInstance> distinct = new HashMap<>();
        others.forEach(each -> distinct.put(InstanceKey.of(each.instance()), each));
        preferred.forEach(each -> distinct.put(InstanceKey.of(each.instance()), each));
        return List.copyOf(distinct.values());
    }

    private boolean matches(Instance instance, Map<String, String> agentTags) {
        return (instance.healthy() || search.includeUnhealthy())
                && Where.all(search.where(), instance.spec().tags().values(), agentTags);
    }

    List<Instance> instances() {
        return matching;
    }

    Map<Long, Map<String, String>> remoteTags() {
        return remoteTags;
    }
}
