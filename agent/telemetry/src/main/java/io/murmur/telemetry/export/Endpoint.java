package io.murmur.telemetry.export;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The URL of an OTLP receiver and the headers of its requests. Keeps the credentials in both out of all messages. */
public final class Endpoint {
    /** Shorter words of a header are not secrets, and occur in any text. */
    private static final int SECRET_LENGTH_MIN = 4;

    private static final int TEXT_LENGTH_MAX = 200;

    private final URI url;
    private final Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<String> secrets = new ArrayList<>();

    /**
     * Moves the URL's user and password into a header for basic authentication, unless one is given.
     *
     * @throws IllegalArgumentException if a header cannot be sent
     */
    Endpoint(URI given, Map<String, List<String>> givenHeaders) {
        url = URI.create(withoutCredentials(given.toString()));
        headers.putAll(givenHeaders);
        String authority = given.getRawAuthority();
        int at = authority.lastIndexOf('@');
        if (at >= 0) {
            String user = URLDecoder.decode(authority.substring(0, at).replace("+", "%2B"), StandardCharsets.UTF_8);
            secrets.addAll(List.of(user.split(":", 2)));
            byte[] pair = (user.contains(":") ? user : user + ":").getBytes(StandardCharsets.UTF_8);
            headers.putIfAbsent(
                    "Authorization", List.of("Basic " + Base64.getEncoder().encodeToString(pair)));
        }
        headers.forEach((name, values) -> values.forEach(value -> {
            if (!name.matches("[!-~]+") || !value.matches("[\t -~]*")) {
                throw new IllegalArgumentException("a header has a character that is not printable ASCII");
            }
            secrets.addAll(List.of(value.split("\\s+", -1)));
        }));
    }

    /** Returns a URL without its user and password. */
    public static String withoutCredentials(String url) {
        return url.replaceFirst("//[^/]*@", "//");
    }

    URI url() {
        return url;
    }

    Map<String, List<String>> headers() {
        return headers;
    }

    /** Makes text from the receiver or a library fit for a log: one short line, without credentials. */
    String sanitise(String text) {
        String safe = text;
        for (String secret : secrets) {
            safe = secret.length() < SECRET_LENGTH_MIN ? safe : safe.replace(secret, "***");
        }
        safe = safe.replaceAll("[\\p{C}\\s]+", " ").strip();
        return safe.length() <= TEXT_LENGTH_MAX ? safe : safe.substring(0, TEXT_LENGTH_MAX) + "...";
    }
}
