package io.murmur.sidecar.cli.kv;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.PartKey;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Limits;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.kv.BatchDocuments.WantedChange;
import io.murmur.sidecar.feature.merging.MergingDocuments.WantedElement;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One record of an export. A number is a string too, because many JSON tools round 64-bit integers. */
record ExportLine(
        String kind,
        @Nullable String key,
        @Nullable String keyBase64,
        @Nullable String element,
        @Nullable String value,
        @Nullable String valueBase64,
        @Nullable String scope,
        @Nullable Long endsMillis) {
    private static final Set<String> KINDS = Set.of("key", "counter", "set", "map", "maximum", "minimum");

    static String route(String kind) {
        return "/v1/" + (kind.equals("key") ? "entries" : (kind + "s").replace("imums", "ima"));
    }

    String path() {
        String path = route(kind) + "/" + HexFormat.of().withPrefix("%").formatHex(bytes(key, keyBase64));
        String below = kind.equals("set") ? "/elements/" : "/fields/";
        return path + (element != null ? below + Client.escaped(element) : "?" + Client.parameter("scope", scope));
    }

    byte[] valueBytes() {
        return bytes(value, valueBase64);
    }

    /** Returns the time that is left, but at least the API's minimum. */
    public @Nullable String ttl() {
        return endsMillis == null ? null : Math.max(1_000, endsMillis - System.currentTimeMillis()) + "ms";
    }

    WantedChange change() {
        String encoded = Encodings.base64(valueBytes()); // escaped text can be six times as long
        return new WantedChange(key, keyBase64, null, encoded, null, scope, null, ttl(), null, null, null);
    }

    WantedElement wantedElement() {
        String encoded = kind.equals("set") ? null : Encodings.base64(valueBytes());
        return new WantedElement(Objects.requireNonNull(element), null, encoded);
    }

    /** Throws an {@link IllegalArgumentException} if no agent would accept this record. */
    ExportLine checked() {
        require(KINDS.contains(String.valueOf(kind)), "kind is missing or unknown");
        require((kind.equals("set") || kind.equals("map")) == (element != null), "only sets and maps need an element");
        require(kind.equals("set") == (value == null && valueBase64 == null), "every kind but set needs a value");
        int keyLength = bytes(key, keyBase64).length;
        int valueLength = valueBytes().length;
        if (kind.equals("key")) {
            require(keyLength > 0 && keyLength <= Limits.KEY_BYTES_CEILING, "key must have 1 to 512 bytes");
            require(scope == null || scope.equals("swarm") || scope.equals("group"), "scope must be swarm or group");
            long endMax = System.currentTimeMillis() + Lifetime.MILLIS_MAX;
            require(endsMillis == null || endsMillis <= endMax, "endsMillis is more than 3650 days ahead");
            return this;
        }
        require(key != null && PartKey.isName(key), "key must have 1 to 128 bytes, and no control characters");
        require(scope == null && endsMillis == null, "only the kind key has a scope or endsMillis");
        require(element == null || Part.isElement(element), "element must have 1 to 256 bytes");
        require(valueLength <= Limits.VALUE_BYTES_CEILING - Part.HEADER_BYTES_MAX, "value is too long for a " + kind);
        boolean isLong = element == null
                && value != null
                && value.matches("-?[0-9]{1,19}")
                && new BigInteger(value).bitLength() < 64;
        require(element != null || isLong, "value must be a signed 64-bit integer");
        return this;
    }

    private static byte[] bytes(@Nullable String text, @Nullable String base64) {
        require(text == null || base64 == null, "a key or value is given both as text and in Base64");
        byte[] decoded = Base64.getDecoder().decode(base64 == null ? "" : base64);
        return text == null ? decoded : text.getBytes(StandardCharsets.UTF_8);
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
