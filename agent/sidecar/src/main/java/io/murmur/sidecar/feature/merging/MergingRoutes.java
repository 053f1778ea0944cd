package io.murmur.sidecar.feature.merging;

import static io.murmur.sidecar.api.http.Parameter.AFTER;
import static io.murmur.sidecar.api.http.Parameter.LAST_EVENT_ID;
import static io.murmur.sidecar.api.http.Parameter.LIMIT;
import static io.murmur.sidecar.api.http.Parameter.SINCE;
import static io.murmur.sidecar.api.http.ProblemKind.ELEMENTS;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.WATCHERS;
import static io.murmur.sidecar.api.http.ProblemKind.WRONG_KIND;
import static io.murmur.sidecar.feature.merging.MergingRequests.PROOF;

import io.murmur.crdt.part.ValueKind;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.api.http.Route.Event;
import io.murmur.sidecar.feature.merging.MergingDocuments.ElementChangeDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.ElementDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.ExtremeDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.FieldChangeDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.FieldDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.MapDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.OfferDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.SetDocument;
import io.murmur.sidecar.feature.watch.WatchDocuments.ResetDocument;
import io.murmur.sidecar.feature.watch.Watches;
import java.util.List;
import java.util.stream.Stream;

/** The routes of sets, maps, maxima and minima. */
public record MergingRoutes(MergingRequests requests, Watches watches) implements Feature {
    @Override
    public List<Route> routes() {
        return Stream.of(
                        setRoutes(),
                        mapRoutes(),
                        extremeRoutes(
                                ValueKind.MAXIMUM, "/v1/maxima", "Raises a maximum, unless it is already as high."),
                        extremeRoutes(
                                ValueKind.MINIMUM, "/v1/minima", "Lowers a minimum, unless it is already as low."))
                .flatMap(List::stream)
                .map(Route::readsState)
                .toList();
    }

    private List<Route> setRoutes() {
        ElementRequests sets = new ElementRequests(requests, watches, ValueKind.SET);
        String element = "/v1/sets/{set}/elements/{element}";
        return List.of(
                requests.namesRoute("/v1/sets", ValueKind.SET),
                Route.get("/v1/sets/{set}", sets::list)
                        .summary("Lists the elements of a set, in order. An unused name is an empty set.")
                        .parameters(LIMIT, AFTER, PROOF)
                        .responds(SetDocument.class)
                        .problems(WRONG_KIND),
                new ElementBatches(requests, ValueKind.SET)
                        .route("/v1/sets/{set}")
                        .summary("Adds up to 128 elements to a set atomically, except those that it has."),
                watch("/v1/sets/{set}/watch", sets, ElementChangeDocument.class)
                        .summary("Watches the changes to a set, as server-sent events."),
                read(element, sets::get, ElementDocument.class).summary("Checks whether a set contains an element."),
                writing(Route.put(element, sets::put), ElementChangeDocument.class)
                        .summary("Adds an element to a set.")
                        .problems(ELEMENTS),
                writing(Route.delete(element, sets::remove), ElementChangeDocument.class)
                        .summary("Removes an element from a set. A concurrent addition survives.")
                        .problems(NOT_FOUND));
    }

    private List<Route> mapRoutes() {
        ElementRequests maps = new ElementRequests(requests, watches, ValueKind.MAP);
        String field = "/v1/maps/{map}/fields/{field}";
        return List.of(
                requests.namesRoute("/v1/maps", ValueKind.MAP),
                Route.get("/v1/maps/{map}", maps::list)
                        .summary("Lists the fields of a map, in order. An unused name is an empty map.")
                        .parameters(LIMIT, AFTER, PROOF)
                        .responds(MapDocument.class)
                        .problems(WRONG_KIND),
                new ElementBatches(requests, ValueKind.MAP)
                        .route("/v1/maps/{map}")
                        .summary("Writes up to 128 fields of a map atomically, except those that have their values."),
                watch("/v1/maps/{map}/watch", maps, FieldChangeDocument.class)
                        .summary("Watches the changes to a map, as server-sent events."),
                read(field, maps::get, FieldDocument.class).summary("Reads a field of a map."),
                writing(Route.put(field, maps::put), FieldChangeDocument.class)
                        .summary("Writes the body as the value of a field.")
                        .binaryRequestBody()
                        .problems(ELEMENTS),
                writing(Route.delete(field, maps::remove), FieldChangeDocument.class)
                        .summary("Removes a field from a map. A concurrent write survives.")
                        .problems(NOT_FOUND));
    }

    private List<Route> extremeRoutes(ValueKind kind, String path, String offerSummary) {
        ExtremeRequests extremes = new ExtremeRequests(requests, watches, kind);
        String noun = Encodings.lower(kind);
        String named = path + "/{" + noun + "}";
        return List.of(
                requests.namesRoute(path, kind),
                read(named, extremes::get, ExtremeDocument.class).summary("Reads a " + noun + "."),
                writing(Route.post(named, extremes::offer), ExtremeDocument.class)
                        .summary(offerSummary)
                        .requestBody(OfferDocument.class),
                Route.get(named + "/watch", extremes::watch)
                        .summary("Watches a " + noun + ", as server-sent events.")
                        .responds(
                                new Event("value", "The current value, and then each new one.", ExtremeDocument.class))
                        .problems(WATCHERS, WRONG_KIND));
    }

    private static Route read(String path, Route.Handler handler, Class<?> document) {
        return Route.get(path, handler).parameters(PROOF).responds(document).problems(NOT_FOUND, WRONG_KIND);
    }

    private static Route writing(Route route, Class<?> document) {
        return route.parameters(Parameter.COPIES, Parameter.WITHIN)
                .responds(document)
                .writesEntries()
                .problems(WRONG_KIND);
    }

    private static Route watch(String path, ElementRequests elements, Class<?> document) {
        return Route.get(path, elements::watch)
                .parameters(SINCE, LAST_EVENT_ID)
                .responds(
                        new Event("ready", "The watch has started.", null),
                        new Event("change", "The state of an element after a change. It may repeat.", document),
                        new Event("reset", "Changes were missed: read the current state again.", ResetDocument.class))
                .problems(WATCHERS, WRONG_KIND);
    }
}
