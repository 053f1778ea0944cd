package io.murmur.sidecar.feature.authority;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.List;

/**
 * How far an agent has got in a replacement of the authority. The agent publishes it as a fact.
 *
 * @param authorities the ids of the keys that it trusts, the current one first; empty if it has not said
 * @param pending the kinds of things that it holds only from a former authority
 */
record Progress(List<String> authorities, List<String> pending) {
    static List<String> ids(List<Bytes> keys) {
        return keys.stream().map(key -> Encodings.hex(OwnerKey.idOf(key))).toList();
    }

    static String text(List<Bytes> keys) {
        return String.join(", ", ids(keys));
    }

    Bytes encode() {
        String text = String.join(",", authorities) + ";" + String.join(",", pending);
        return Bytes.utf8(text);
    }

    /** A malformed text from another agent counts as none. */
    static Progress read(String text) {
        int split = text.indexOf(';');
        return text.matches("[0-9a-f,]+;[a-z,]*")
                ? new Progress(words(text.substring(0, split)), words(text.substring(split + 1)))
                : new Progress(List.of(), List.of());
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }
}
