package io.murmur.sidecar.feature.kv;

import io.murmur.crdt.counter.Fences;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.kv.DiscardedDocuments.DiscardedDocument;
import io.murmur.sidecar.feature.kv.DiscardedDocuments.DiscardedResultDocument;
import io.murmur.sidecar.feature.kv.DiscardedDocuments.DiscardedValueDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.store.DiscardedStore;
import io.murmur.sidecar.host.store.DiscardedValue;
import io.murmur.sidecar.trust.access.AccessRole;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The routes that list, restore and drop the values that the agent discarded after an absence. */
public record DiscardedRoutes(Node node, DiscardedStore store, DiscardedWatch watch) implements Feature {
    private static final Parameter PREFIX =
            Parameter.query("prefix", "Selects the discarded values whose names start with this.");
    /** Few, because their seals are verified on the event loop. */
    private static final int VALUES_PER_INPUT = 32;

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/discarded", request -> ApiResponse.ok(list(request)))
                        .summary("Lists the values that this agent discarded after an absence beyond the horizon.")
                        .parameters(PREFIX, Parameter.LIMIT)
                        .responds(DiscardedDocument.class),
                Route.post("/v1/discarded/restore", request -> ApiResponse.ok(restore(select(request))))
                        .role(AccessRole.ADMIN)
                        .summary("Restores discarded values throughout the swarm, with their versions and owners.")
                        .parameters(PREFIX)
                        .responds(DiscardedResultDocument.class)
                        .writesEntries(),
                Route.delete("/v1/discarded", request -> ApiResponse.ok(drop(select(request))))
                        .role(AccessRole.ADMIN)
                        .summary("Drops discarded values for good.")
                        .parameters(PREFIX)
                        .responds(DiscardedResultDocument.class));
    }

    private List<DiscardedValue> select(ApiRequest request) {
        String prefix = Objects.requireNonNullElse(request.text(PREFIX), "");
        return store.all().stream()
                .filter(value -> DiscardedDocuments.nameOf(value.entry()).startsWith(prefix))
                .toList();
    }

    private DiscardedDocument list(ApiRequest request) throws ApiException {
        List<DiscardedValue> values = select(request);
        return new DiscardedDocument(
                values.size(),
                values.stream()
                        .map(value -> DiscardedValueDocument.of(value.entry(), watch.untilMillis(value)))
                        .sorted(Comparator.comparing(DiscardedValueDocument::name))
                        .limit(request.number(Parameter.LIMIT))
                        .toList());
    }

    private DiscardedResultDocument restore(List<DiscardedValue> values) throws ApiException {
        AgentCalls.requireAdmitted(node);
        List<DiscardedValue> safe =
                values.stream().filter(value -> !isSecondBase(value)).toList();
        for (int at = 0; at < safe.size(); at += VALUES_PER_INPUT) {
            List<DiscardedValue> some = safe.subList(at, Math.min(safe.size(), at + VALUES_PER_INPUT));
            AgentCalls.await(node.write(
                    some.getFirst().entries().getFirst().keyBytes(), some.size(), 0, (agent, now) -> {
                        agent.restore(
                                now,
                                some.stream()
                                        .filter(store::contains)
                                        .flatMap(value -> value.entries().stream())
                                        .toList());
                        return true;
                    }));
        }
        watch.updateHealth();
        int failed = (int) values.stream().filter(store::contains).count();
        AgentCalls.await(node.synced());
        return new DiscardedResultDocument(values.size() - failed, failed);
    }

    /** Only one base of a counter counts, so an old one could replace the additions made since its deletion. */
    private boolean isSecondBase(DiscardedValue value) {
        Part part = Part.read(value.entry());
        return part != null
                && part.kind() == ValueKind.COUNTER
                && Fences.isFenceOrBase(part)
                && node.view().parts().page(part.kind(), part.name(), Bytes.NONE, Integer.MAX_VALUE).stream()
                        .flatMap(List::stream)
                        .anyMatch(Fences::isFenceOrBase);
    }

    private DiscardedResultDocument drop(List<DiscardedValue> values) {
        watch.drop(values);
        return new DiscardedResultDocument(values.size(), 0);
    }
}
