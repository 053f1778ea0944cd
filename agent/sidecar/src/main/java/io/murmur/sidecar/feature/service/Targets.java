package io.murmur.sidecar.feature.service;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.config.HostPort;
import io.murmur.hierarchical.query.facts.Where;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.service.ServiceDocuments.TargetDocument;
import io.murmur.sidecar.host.node.Node;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists instances as targets for Prometheus. Its format cannot mark a list as partial, and it drops every target that a
 * list lacks. So a partial answer is completed from earlier ones, or refused. Thread-safe; calls block.
 */
final class Targets {
    /** The most targets of one service in a tree. */
    static final int TARGETS_MAX = 50_000;

    /** How long partial answers keep a target that they lack. */
    private static final Duration GRACE = Duration.ofMinutes(5);

    private static final int LIST_WEIGHT = 200;

    private final Node node;
    private final Services services;
    /** Null until a tree's targets are requested. */
    private @Nullable Cache<Request, Map<InstanceKey, Seen>> earlier;

    private record Request(String service, List<Where> where) {}

    private record Seen(TargetDocument target, long atNanos) {}

    Targets(Node node, Services services) {
        this.node = node;
        this.services = services;
    }

    List<TargetDocument> list(String service, List<Where> where, GatherRequest scope) throws ApiException {
        Search search = new Search(where, true, false, TARGETS_MAX);
        boolean gathers = !scope.group() && services.asksOtherGroups();
        if (gathers && where.isEmpty()) { // spares the gathers if the index has counted too many
            requireFew(service, services.lookUp(service, new Search(where, true, false, 0), scope));
        }
        Found found = services.lookUp(service, search, scope);
        long now = node.nowNanos();
        Map<InstanceKey, Seen> targets = new LinkedHashMap<>();
        for (Instance instance : found.instances(search)) {
            targets.put(InstanceKey.of(instance), new Seen(target(instance, found), now));
        }
        if (gathers) {
            requireFew(service, found);
            complete(new Request(service, where), found, targets, now);
        }
        return targets.values().stream()
                .map(Seen::target)
                .filter(target -> !target.targets().isEmpty())
                .toList();
    }

    private static void requireFew(String service, Found found) throws ApiException {
        if (found.total() != null && found.total() > TARGETS_MAX) {
            throw ApiException.badRequest(service + " has " + found.total() + " instances, and a list has at most "
                    + TARGETS_MAX + ": divide them with `where` or `group`");
        }
    }

    private void complete(Request request, Found found, Map<InstanceKey, Seen> targets, long now) throws ApiException {
        CoverageDocument coverage = found.coverage();
        if (coverage.partial() && !"missing".equals(coverage.reason()) && !"changing".equals(coverage.reason())) {
            throw new ApiException(ProblemKind.PARTIAL, coverage.explanation());
        }
        if (found.total() == null || found.total() > targets.size()) {
            throw new ApiException(ProblemKind.PARTIAL, "the agent could not fetch every instance");
        }
        if (coverage.partial()) {
            Objects.requireNonNullElse(earlier().getIfPresent(request), Map.<InstanceKey, Seen>of())
                    .forEach((key, seen) -> {
                        if (now - seen.atNanos < GRACE.toNanos() && targets.size() < TARGETS_MAX) {
                            targets.putIfAbsent(key, seen);
                        }
                    });
        }
        earlier().put(request, targets);
    }

    private synchronized Cache<Request, Map<InstanceKey, Seen>> earlier() {
        if (earlier == null) {
            earlier = Caffeine.newBuilder()
                    .executor(Runnable::run)
                    .expireAfterWrite(GRACE)
                    .maximumWeight(2L * TARGETS_MAX)
                    .<Request, Map<InstanceKey, Seen>>weigher((_, targets) -> LIST_WEIGHT + targets.size())
                    .build();
        }
        return earlier;
    }

    private TargetDocument target(Instance instance, Found found) {
        Map<String, String> labels = new TreeMap<>();
        labels.put("__meta_murmur_service", instance.spec().name());
        labels.put("__meta_murmur_service_id", instance.spec().effectiveId());
        labels.put("__meta_murmur_agent", instance.agent());
        labels.put("__meta_murmur_agent_id", Encodings.hex(instance.owner()));
        labels.put("__meta_murmur_zone", instance.zone().label());
        labels.put("__meta_murmur_healthy", Boolean.toString(instance.healthy()));
        Map<String, String> tags = new TreeMap<>(found.remoteTags()
                .getOrDefault(instance.owner(), services.tags(instance.owner()).values()));
        tags.putAll(instance.spec().tags().values());
        tags.forEach((name, value) -> labels.put("__meta_murmur_tag_" + name.replaceAll("[^A-Za-z0-9_]", "_"), value));
        String endpoint =
                new HostPort(instance.spec().address(), instance.spec().port()).toString();
        return new TargetDocument(instance.spec().port() == 0 ? List.of() : List.of(endpoint), labels);
    }
}
