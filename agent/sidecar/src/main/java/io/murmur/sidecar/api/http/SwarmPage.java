package io.murmur.sidecar.api.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves the swarm's web page. The files are static and need no token; the page gets all its data from the API. They
 * are read on demand and not cached.
 */
final class SwarmPage {
    /** The path of the page and the prefix of its files. */
    static final String HOME = "/ui/";

    private static final String RESOURCES = "/io/murmur/sidecar/ui/";
    private static final Pattern FILE = Pattern.compile(HOME + "(?:([a-z]+\\.(js|css|svg)))?");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    /** The libraries' files in their jars. */
    private static final Map<String, String> LIBRARY = Map.of(
            "uplot.js", "/META-INF/resources/webjars/uplot/1.6.30/dist/uPlot.esm.js",
            "uplot.css", "/META-INF/resources/webjars/uplot/1.6.30/dist/uPlot.min.css",
            "preact.js", "/META-INF/resources/webjars/preact/10.26.4/dist/preact.module.js",
            "preacthooks.js", "/META-INF/resources/webjars/preact/10.26.4/hooks/dist/hooks.module.js",
            "htm.js", "/META-INF/resources/_static/htm/3.1.1/dist/htm.module.js");

    /** Allows only resources from this agent, and forbids turning strings into markup. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
            + "require-trusted-types-for 'script'; trusted-types 'none'";

    private SwarmPage() {}

    /** Returns whether a path refers to the page itself rather than one of its files. */
    static boolean isAt(String path) {
        return path.equals("/") || path.equals("/ui") || path.equals(HOME);
    }

    /** Serves a request for the page or one of its files. Returns null for any other request. */
    static @Nullable ApiResponse serve(ApiRequest request) throws ApiException {
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        if (!reads) {
            return null;
        }
        if (request.path().equals("/")) {
            return request.accepts("text/html") ? ApiResponse.redirect("ui/") : null;
        }
        if (request.path().equals("/ui")) {
            return ApiResponse.redirect("ui/");
        }
        Matcher file = FILE.matcher(request.path());
        return file.matches() ? file(file.group(1) == null ? "page.html" : file.group(1)) : null;
    }

    /** Preact's hooks import it by its bare name, which needs an import map, and the policy forbids inline scripts. */
    private static byte[] resolveImport(byte[] module) {
        return new String(module, StandardCharsets.UTF_8)
                .replace("from\"preact\"", "from\"./preact.js\"")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static @Nullable ApiResponse file(String name) {
        try (InputStream in = SwarmPage.class.getResourceAsStream(LIBRARY.getOrDefault(name, RESOURCES + name))) {
            if (in == null) {
                return null;
            }
            String type = TYPES.getOrDefault(name.substring(name.indexOf('.') + 1), "");
            return ApiResponse.file(
                            type, name.equals("preacthooks.js") ? resolveImport(in.readAllBytes()) : in.readAllBytes())
                    .withHeader("Content-Security-Policy", POLICY)
                    .withHeader("X-Content-Type-Options", "nosniff")
                    .withHeader("Referrer-Policy", "no-referrer")
                    .withHeader("Cross-Origin-Opener-Policy", "same-origin")
                    .withHeader("Cross-Origin-Resource-Policy", "same-origin");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
