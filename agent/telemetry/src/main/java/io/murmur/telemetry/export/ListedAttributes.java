package io.murmur.telemetry.export;

import io.murmur.schema.MurmurAttributes;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.lang.System.Logger;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Parses resource attributes of the form {@code key=value,key=value}, with percent-encoded values. Both
 * {@code OTEL_RESOURCE_ATTRIBUTES} and declarative configuration files use it.
 */
public final class ListedAttributes {
    private static final Logger LOG = System.getLogger(ListedAttributes.class.getName());
    private static final String VARIABLE = "OTEL_RESOURCE_ATTRIBUTES";

    /** The attributes from this process's environment. */
    static final Attributes FROM_ENVIRONMENT = of(System.getenv());

    private ListedAttributes() {}

    /** Reads an environment. {@code OTEL_SERVICE_NAME} takes precedence, and a malformed list is ignored entirely. */
    static Attributes of(Map<String, String> environment) {
        AttributesBuilder all = Attributes.builder();
        try {
            all.putAll(parse(environment.getOrDefault(VARIABLE, "")));
        } catch (IllegalArgumentException e) {
            LOG.log(Logger.Level.WARNING, "{0} is ignored: {1}", VARIABLE, e.getMessage());
        }
        String service = environment.getOrDefault("OTEL_SERVICE_NAME", "");
        return service.isBlank()
                ? all.build()
                : all.put(MurmurAttributes.SERVICE_NAME, service).build();
    }

    /**
     * Parses a list.
     *
     * @throws IllegalArgumentException if the list is malformed
     */
    public static Attributes parse(String text) {
        AttributesBuilder all = Attributes.builder();
        for (String pair : text.split(",", -1)) {
            int equals = pair.indexOf('=');
            String key = equals < 0 ? "" : pair.substring(0, equals).strip();
            if (!key.isEmpty()) {
                // URLDecoder would decode a plus as a space
                String value = pair.substring(equals + 1).strip().replace("+", "%2B");
                all.put(key, URLDecoder.decode(value, StandardCharsets.UTF_8));
            } else if (!pair.isBlank()) {
                throw new IllegalArgumentException("\"" + pair.strip() + "\" is not key=value");
            }
        }
        return all.build();
    }
}
