package io.murmur.sidecar.http;

import io.murmur.sidecar.access.AccessRole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One operation of the API, with everything that the description of the API says about it.
 *
 * @param method the HTTP method; a GET also answers HEAD
 * @param path as it is documented; a name in braces stands for any text, slashes included
 * @param role the least role of its callers
 * @param does what it does
 * @param parameters the parameters that are allowed; a request with any other is refused, because a misspelt one must not be
 *     ignored
 * @param reads the document in the request's JSON body, or {@code byte[]} for a raw body; null if the body is not read
 * @param told the answers
 * @param events the events of a watch
 * @param problems the reasons to refuse, besides those that every route has
 */
public record Route(
        String method,
        String path,
        AccessRole role,
        String does,
        List<Parameter> parameters,
        @Nullable Class<?> reads,
        List<Told> told,
        List<Event> events,
        Set<ProblemKind> problems,
        Handler handler) {

    /** Requests below this path run on threads of their own. */
    public static final String HEALTH = "/v1/health";
    /** Answers a request. Runs on a virtual thread, so it may take a while. */
    @FunctionalInterface
    public interface Handler {
        ApiResponse answer(ApiRequest request) throws ApiException;
    }

    /**
     * A successful answer.
     *
     * @param type of its body; empty where it has none
     * @param document that the body is, in JSON; null where it is something else
     * @param list whether the body is a list of such documents
     */
    record Told(int status, String type, @Nullable Class<?> document, boolean list) {}

    /**
     * A server-sent event.
     *
     * @param document its data; null where there is nothing to say
     */
    public record Event(String name, String words, @Nullable Class<?> document) {}

    public static Route get(String path, Handler handler) {
        return of("GET", path, AccessRole.READ, handler);
    }

    public static Route post(String path, Handler handler) {
        return of("POST", path, AccessRole.WRITE, handler);
    }

    public static Route put(String path, Handler handler) {
        return of("PUT", path, AccessRole.WRITE, handler);
    }

    public static Route delete(String path, Handler handler) {
        return of("DELETE", path, AccessRole.WRITE, handler);
    }

    private static Route of(String method, String path, AccessRole role, Handler handler) {
        return new Route(method, path, role, "", List.of(), null, List.of(), List.of(), Set.of(), handler);
    }

    /** Returns this route for callers with another role. */
    public Route needs(AccessRole other) {
        return new Route(method, path, other, does, parameters, reads, told, events, problems, handler);
    }

    /** Returns this route with a sentence about what it does. */
    public Route does(String words) {
        return new Route(method, path, role, words, parameters, reads, told, events, problems, handler);
    }

    /** Returns this route with parameters. */
    public Route takes(Parameter... these) {
        return new Route(method, path, role, does, List.of(these), reads, told, events, problems, handler);
    }

    /** This route with the document that its body is. */
    public Route reads(Class<?> document) {
        return new Route(method, path, role, does, parameters, document, told, events, problems, handler);
    }

    /** Returns this route with a body that it takes as it is. */
    public Route readsBytes() {
        return reads(byte[].class);
    }

    /** Returns this route with the document of its answer. */
    public Route tells(Class<?> document) {
        return tells(200, "application/json", document);
    }

    /** Returns this route with another answer. */
    public Route tells(int status, String type, @Nullable Class<?> document) {
        return tells(new Told(status, type, document, false));
    }

    /** Returns this route with a list of documents as its answer. */
    public Route tellsListOf(Class<?> document) {
        return tells(new Told(200, "application/json", document, true));
    }

    private Route tells(Told answer) {
        List<Told> all = new ArrayList<>(told);
        all.add(answer);
        return new Route(method, path, role, does, parameters, reads, List.copyOf(all), events, problems, handler);
    }

    /** Returns this route with events in place of a document. */
    public Route tells(Event... these) {
        return new Route(method, path, role, does, parameters, reads, told, List.of(these), problems, handler)
                .tells(200, "text/event-stream", null);
    }

    /** Returns this route with the problems that any write of an entry may have. */
    public Route writesEntries() {
        return refuses(ProblemKind.WRITING);
    }

    /** Returns this route with more reasons to refuse. */
    public Route refuses(ProblemKind... these) {
        Set<ProblemKind> all = EnumSet.copyOf(List.of(these));
        all.addAll(problems);
        return new Route(
                method, path, role, does, parameters, reads, told, events, Collections.unmodifiableSet(all), handler);
    }

    /** Returns whether the description of the API names this refusal. */
    boolean mayRefuse(Problem problem) {
        return ProblemKind.EVERYWHERE.stream().anyMatch(kind -> kind.type().equals(problem.type()))
                || problems.stream().anyMatch(kind -> kind.type().equals(problem.type()));
    }

    /** Returns the path up to the name in braces, or the whole path. */
    String prefix() {
        int name = path.indexOf('{');
        return name < 0 ? path : path.substring(0, name);
    }

    /** The path after the name in braces; empty where there is nothing. */
    String suffix() {
        return path.substring(path.indexOf('}') + 1);
    }

    boolean leadsTo(String asked) {
        return path.indexOf('{') < 0
                ? asked.equals(path)
                : asked.regionMatches(0, path, 0, path.indexOf('{'))
                        && asked.endsWith(suffix())
                        && asked.length() >= prefix().length() + suffix().length();
    }
}
