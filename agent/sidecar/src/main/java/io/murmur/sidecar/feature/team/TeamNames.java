package io.murmur.sidecar.feature.team;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.api.http.Translation;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.feature.admin.HealthDocuments.TroubleDocument;
import io.murmur.sidecar.feature.kv.BatchDocuments.ChangesDocument;
import io.murmur.sidecar.feature.kv.BatchDocuments.WantedChange;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.StepDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.TransactionDocument;
import io.murmur.sidecar.feature.ledger.LockDocuments.SessionsDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.ValueNamesDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.ServiceDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.ServicesDocument;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Confines the names in one request, and in its response, to a team. */
record TeamNames(Namespace team, TeamRoute kind, Route route, ApiRequest request) implements Translation {
    /** The parameters that name nothing, or only what the gate checks itself. Any other is refused. */
    private static final Set<String> HARMLESS = Set.of("""
            limit ttl application copies within since deadline lockDelay force permits wait where timeout idempotent \
            concurrency tag failed declined part health order most group session age""".split(" ", -1));

    /** Those that a team may use with one value only. */
    private static final Map<String, String> FIXED =
            Map.of("scope", "swarm", "of", "entries", "internal", "hide", "lifetime", "unlimited", "proof", "false");

    /** Returns what replaces the path's first parameter, or null to keep it. */
    byte @Nullable [] key() throws ApiException {
        if (!route.hasKey()) {
            return null;
        }
        if (request.key().length == 0) {
            throw ApiException.badRequest("the name is empty");
        }
        return switch (kind) {
            case PLAIN, SESSIONS -> null;
            case ENTRIES, MERGING, LEDGER -> team.key(request.key());
            case WORKERS -> Bytes.utf8(team.served(request.keyText())).toArray();
            case SERVICES -> Bytes.utf8(team.called(request.keyText())).toArray();
        };
    }

    @Override
    public Map<String, List<String>> parameters(Map<String, List<String>> given) throws ApiException {
        Map<String, List<String>> stored = new HashMap<>();
        for (Map.Entry<String, List<String>> parameter : given.entrySet()) {
            List<String> values = new ArrayList<>();
            for (String value : parameter.getValue()) {
                values.add(parameter(parameter.getKey(), value));
            }
            stored.put(parameter.getKey(), values);
        }
        if (route.parameters().stream().anyMatch(each -> each.name().equals("prefix"))) {
            if (route.method().equals("DELETE")
                    && given.getOrDefault("prefix", List.of()).stream().allMatch(String::isEmpty)) {
                throw ApiException.badRequest("a non-empty prefix is required");
            }
            if (!given.containsKey("lock")) {
                stored.putIfAbsent("prefix", List.of(team.prefix()));
            }
        } else if (kind == TeamRoute.MERGING && !route.hasKey()) {
            stored.putIfAbsent("after", List.of(team.prefix()));
        } else if (kind == TeamRoute.SERVICES && !route.hasKey()) {
            stored.keySet()
                    .removeAll(List.of("limit", "after")); // its names are no range, so the filter makes the page
            var _ = request.number(Parameter.LIMIT);
        }
        return stored;
    }

    private String parameter(String name, String value) throws ApiException {
        return switch (name) {
            case "prefix" -> team.key(value);
            case "lock" -> nonEmpty(value);
            // That of entries is the stored key in hexadecimal, and only selects among those with the prefix.
            case "after" ->
                (kind == TeamRoute.LEDGER || kind == TeamRoute.MERGING) && !route.hasKey() ? team.key(value) : value;
            case "service" -> team.called(value);
            case "serve" -> team.served(value);
            default -> {
                if (!HARMLESS.contains(name) && !value.equals(FIXED.get(name))) {
                    throw team.refusal("use " + name + "=" + value
                            + (name.equals("lifetime")
                                    ? "; write through an application, whose keys end with it"
                                    : ""));
                }
                yield value;
            }
        };
    }

    private String nonEmpty(@Nullable String name) throws ApiException {
        if (name == null || name.isEmpty()) {
            throw ApiException.badRequest("a key is missing, or empty");
        }
        return team.key(name);
    }

    /** Returns the changes of a batch with their stored keys. */
    List<WantedChange> changes(byte[] body) throws ApiException {
        List<WantedChange> changes = new ArrayList<>();
        for (WantedChange it :
                items(() -> Json.readStrictly(body, ChangesDocument.class).changes())) {
            if (it.writers() != null) {
                throw team.refusal("use writers");
            }
            String scope = it.scope() == null ? null : parameter("scope", it.scope());
            String lifetime = it.lifetime() == null ? null : parameter("lifetime", it.lifetime());
            String key = it.key() == null && it.keyBase64() != null ? null : nonEmpty(it.key());
            String keyBase64 = it.keyBase64() == null ? null : base64(it.keyBase64());
            changes.add(new WantedChange(
                    key,
                    keyBase64,
                    it.value(),
                    it.valueBase64(),
                    it.delete(),
                    scope,
                    null,
                    it.ttl(),
                    lifetime,
                    it.ifMatch(),
                    it.ifAbsent()));
        }
        return changes;
    }

    private String base64(String name) throws ApiException {
        try {
            var _ = nonEmpty(name);
            return Encodings.base64(team.key(Base64.getDecoder().decode(name)));
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("keyBase64 is not Base64");
        }
    }

    /** Returns the steps of a transaction with their stored keys. */
    List<StepDocument> steps(byte[] body) throws ApiException {
        List<StepDocument> steps = new ArrayList<>();
        for (StepDocument it :
                items(() -> Json.readStrictly(body, TransactionDocument.class).steps())) {
            if (it.machine() != null) {
                throw team.refusal("call a state machine");
            }
            steps.add(new StepDocument(
                    it.op(),
                    nonEmpty(it.key()),
                    it.value(),
                    it.valueBase64(),
                    it.version(),
                    it.token(),
                    it.amount(),
                    null));
        }
        return steps;
    }

    private static <T> List<T> items(Supplier<@Nullable List<T>> parser) throws ApiException {
        try {
            List<T> items = parser.get();
            if (items == null || items.stream().anyMatch(Objects::isNull)) {
                throw ApiException.badRequest("the body lacks its list, or has null in it");
            }
            return items;
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("invalid body: " + e.getMessage());
        }
    }

    @Override
    public String show(String component, String stored) {
        if (kind.components.contains(component)) {
            return kind == TeamRoute.SERVICES
                    ? team.showService(stored)
                    : component.endsWith("Base64") ? team.showBase64Key(stored) : team.showKey(stored);
        }
        return component.equals("detail") || component.equals("reason") ? team.showMessage(stored) : stored;
    }

    /** Filters the documents that no prefix confines. */
    @Override
    public Object filter(Object document) {
        return switch (document) {
            case SessionsDocument all ->
                new SessionsDocument(all.sessions().stream()
                        .filter(session -> team.owns(session.owner()))
                        .toList());
            case ServicesDocument all -> page(all);
            case ValueNamesDocument all -> {
                List<String> own = all.names().stream()
                        .filter(name -> name.startsWith(team.prefix()))
                        .map(team::showKey)
                        .toList();
                yield new ValueNamesDocument(
                        own, all.next() != null && own.size() == all.names().size() ? own.getLast() : null);
            }
            case HealthDocument all -> {
                List<TroubleDocument> troubles = all.troubles().stream()
                        .map(each -> new TroubleDocument(each.trouble(), "at the team's gateway; ask its operator"))
                        .toList();
                yield new HealthDocument(
                        all.live(),
                        all.ready(),
                        all.lifecycle(),
                        0,
                        0,
                        "",
                        "",
                        all.status(),
                        troubles,
                        all.provenSenders(),
                        null,
                        0,
                        null);
            }
            default -> document;
        };
    }

    private ServicesDocument page(ServicesDocument all) {
        String after = Objects.requireNonNullElse(request.sent(Parameter.AFTER), "");
        String limit = request.sent(Parameter.LIMIT);
        List<ServiceDocument> rest = all.services().stream()
                .filter(service -> team.seesService(service.name())
                        && team.showService(service.name()).compareTo(after) > 0)
                .sorted(Comparator.comparing(service -> team.showService(service.name())))
                .toList();
        List<ServiceDocument> page =
                rest.subList(0, limit == null ? rest.size() : Math.min(rest.size(), Integer.parseInt(limit)));
        return new ServicesDocument(
                page,
                page.size() < rest.size() ? team.showService(page.getLast().name()) : null,
                all.coverage());
    }
}
