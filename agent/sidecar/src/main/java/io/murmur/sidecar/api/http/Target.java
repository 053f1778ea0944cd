package io.murmur.sidecar.api.http;

import org.jspecify.annotations.Nullable;

/**
 * A request target (RFC 9112, section 3.2).
 *
 * @param host with its port; null unless the target is in absolute form
 * @param path still percent-encoded; * for the server itself
 * @param query still percent-encoded; null if there is none
 */
record Target(@Nullable String host, String path, @Nullable String query) {
    private static final String SCHEME = "http://";

    /** Parses a target in origin, absolute or asterisk form. */
    static Target of(String address) {
        if (!address.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return of(null, address);
        }
        int end = SCHEME.length();
        while (end < address.length() && "/?".indexOf(address.charAt(end)) < 0) {
            end++;
        }
        String rest = address.substring(end);
        return of(address.substring(SCHEME.length(), end), rest.startsWith("/") ? rest : "/" + rest);
    }

    private static Target of(@Nullable String host, String rest) {
        int query = rest.indexOf('?');
        return query < 0
                ? new Target(host, rest, null)
                : new Target(host, rest.substring(0, query), rest.substring(query + 1));
    }
}
