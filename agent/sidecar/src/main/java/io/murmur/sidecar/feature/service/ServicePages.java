package io.murmur.sidecar.feature.service;

import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.PagedQuery;
import io.murmur.hierarchical.query.gather.question.ServiceQuery;
import io.murmur.hierarchical.query.index.ServiceIndex;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.feature.service.GatheredServices.Result;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstanceDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstancesDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.ServiceDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.ServicesDocument;
import io.murmur.sidecar.host.node.Node;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Lists services by name, and the instances of one by key, in pages. Calls block. */
record ServicePages(Node node, Services services) {
    private static final Search EVERYTHING = new Search(List.of(), true, false, 1);

    /** Returns up to {@code limit} services whose names follow {@code after}. */
    ServicesDocument services(String after, int limit, GatherRequest scope) {
        NavigableMap<String, ServiceDocument> all = new TreeMap<>();
        for (String name : services.names()) {
            List<Instance> known =
                    services.select(name, EVERYTHING, scope.group()).instances();
            if (name.compareTo(after) > 0 && !known.isEmpty()) {
                all.put(
                        name,
                        new ServiceDocument(
                                name,
                                (int) known.stream().filter(Instance::healthy).count(),
                                known.size()));
            }
        }
        CoverageDocument coverage = localCoverage(scope);
        String end = null;
        if (!scope.group() && services.asksOtherGroups()) {
            Result<ServiceQuery.Row> gathered =
                    services.gathers().services(after, limit, scope.within()).join();
            for (ServiceQuery.Row row : gathered.page().rows()) {
                all.merge(
                        row.name(),
                        new ServiceDocument(row.name(), row.healthy(), row.instances()),
                        (own, swarm) -> own.instances() >= swarm.instances() ? own : swarm);
            }
            end = gathered.page().more() ? gathered.page().rows().getLast().name() : null;
            coverage = gathered.coverage(node);
        }
        List<ServiceDocument> page = first(all, end, limit);
        return new ServicesDocument(
                page, end != null || page.size() < all.size() ? page.getLast().name() : null, coverage);
    }

    /** Returns up to {@code limit} services of one agent whose names follow {@code after}. */
    ServicesDocument servicesAt(long agent, String after, int limit, GatherRequest scope) throws ApiException {
        Covered<Page<ServiceQuery.Row>> gathered =
                scope.run(node, new ServiceQuery(after, Math.min(limit, PagedQuery.LIMIT_MAX), agent));
        List<ServiceDocument> page = gathered.answer().rows().stream()
                .map(row -> new ServiceDocument(row.name(), row.healthy(), row.instances()))
                .toList();
        return new ServicesDocument(
                page, gathered.answer().more() ? page.getLast().name() : null, gathered.coverage());
    }

    /** Returns one page of the matching instances that follow {@code after}. */
    InstancesDocument instances(String service, Search search, InstanceKey after, GatherRequest scope) {
        Selection selection = services.select(service, search, scope.group());
        CoverageDocument coverage = localCoverage(scope);
        InstanceKey end = null;
        int total = selection.instances().size();
        if (!scope.group() && services.asksOtherGroups() && ServiceIndex.isName(service)) {
            Result<RemoteInstance> gathered = services.gathers()
                    .instances(service, search, after, 1, scope.within())
                    .join();
            Page<RemoteInstance> rows = gathered.page();
            selection.add(rows.rows());
            end = rows.more() ? InstanceKey.of(rows.rows().getLast().instance()) : null;
            total = Math.max(selection.instances().size(), rows.matching());
            coverage = gathered.coverage(node);
        }
        NavigableMap<InstanceKey, Instance> all = new TreeMap<>();
        selection.instances().forEach(instance -> all.put(InstanceKey.of(instance), instance));
        all.headMap(after, true).clear();
        List<Instance> page = first(all, end, search.limit());
        boolean full = page.size() == search.limit() && page.size() < all.size();
        InstanceKey next = full ? InstanceKey.of(page.getLast()) : end;
        return new InstancesDocument(
                service,
                page.stream().map(InstanceDocument::of).toList(),
                total,
                next == null ? null : next.cursor(),
                coverage);
    }

    /** The catalogue may know rows beyond the end of a gathered page. Listing them would leave a gap. */
    private static <K, V> List<V> first(NavigableMap<K, V> rows, @Nullable K end, int limit) {
        return (end == null ? rows : rows.headMap(end, true))
                .values().stream().limit(limit).toList();
    }

    private CoverageDocument localCoverage(GatherRequest scope) {
        return scope.group() ? services.coverageOfGroup() : services.coverageOfCatalogue();
    }
}
