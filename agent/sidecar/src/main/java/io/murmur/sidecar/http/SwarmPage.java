package io.murmur.sidecar.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The page that shows the swarm in a browser. Its files say nothing of the agent, so they need no token. The page asks the API
 * for everything that it shows. An agent reads a file only when a browser wants it.
 */
final class SwarmPage {
    /** Where the page is. Its files are beside it. */
    static final String HOME = "/ui/";

    private static final String FOLDER = "/io/murmur/sidecar/ui/";
    private static final Pattern FILE = Pattern.compile(HOME + "(?:([a-z]+\\.(js|css|svg)))?");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    /** The files of the charting library, as its WebJar has them. */
    private static final Map<String, String> LIBRARY = Map.of(
            "uplot.js", "/META-INF/resources/webjars/uplot/1.6.30/dist/uPlot.esm.js",
            "uplot.css", "/META-INF/resources/webjars/uplot/1.6.30/dist/uPlot.min.css");

    /** The browser runs and loads only what comes from this agent, and never takes a text for markup. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
            + "require-trusted-types-for 'script'; trusted-types 'none'";

    private SwarmPage() {}

    /** Returns whether a path leads to the page itself, not to one of its files. */
    static boolean isAt(String path) {
        return path.equals("/") || path.equals("/ui") || path.equals(HOME);
    }

    /** Answers a request for the page. Returns null if the request is for something else. */
    static @Nullable ApiResponse answer(ApiRequest request) throws ApiException {
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        if (!reads) {
            return null;
        }
        if (request.path().equals("/")) {
            return request.accepts("text/html") ? ApiResponse.elsewhere("ui/") : null;
        }
        if (request.path().equals("/ui")) {
            return ApiResponse.elsewhere("ui/");
        }
        Matcher file = FILE.matcher(request.path());
        return file.matches() ? file(file.group(1) == null ? "page.html" : file.group(1)) : null;
    }

    private static @Nullable ApiResponse file(String name) {
        try (InputStream in = SwarmPage.class.getResourceAsStream(LIBRARY.getOrDefault(name, FOLDER + name))) {
            if (in == null) {
                return null;
            }
            String type = TYPES.getOrDefault(name.substring(name.indexOf('.') + 1), "");
            return ApiResponse.file(type, in.readAllBytes())
                    .with("Content-Security-Policy", POLICY)
                    .with("X-Content-Type-Options", "nosniff")
                    .with("Referrer-Policy", "no-referrer")
                    .with("Cross-Origin-Opener-Policy", "same-origin")
                    .with("Cross-Origin-Resource-Policy", "same-origin");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
