package io.murmur.telemetry.export;

import io.murmur.schema.MurmurAttributes;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.lang.System.Logger;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Attributes of a resource as operators write them, {@code key=value,key=value} with values percent-encoded: in the variable
 * {@code OTEL_RESOURCE_ATTRIBUTES}, and in a file of OpenTelemetry's declarative configuration.
 */
public final class ListedAttributes {
    private static final Logger LOG = System.getLogger(ListedAttributes.class.getName());
    private static final String VARIABLE = "OTEL_RESOURCE_ATTRIBUTES";

    /** What this process was given. */
    static final Attributes OF_PROCESS = of(System.getenv());

    private ListedAttributes() {}

    /** Those of an environment, where {@code OTEL_SERVICE_NAME} wins; a list that is wrong is left out as a whole. */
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
     * Reads a list.
     *
     * @throws IllegalArgumentException if the text is no such list
     */
    public static Attributes parse(String text) {
        AttributesBuilder all = Attributes.builder();
        for (String pair : text.split(",", -1)) {
            int equals = pair.indexOf('=');
            String key = equals < 0 ? "" : pair.substring(0, equals).strip();
            if (!key.isEmpty()) {
                // a plus is no space here, as it is in forms
                String value = pair.substring(equals + 1).strip().replace("+", "%2B");
                all.put(key, URLDecoder.decode(value, StandardCharsets.UTF_8));
            } else if (!pair.isBlank()) {
                throw new IllegalArgumentException("\"" + pair.strip() + "\" is not key=value");
            }
        }
        return all.build();
    }
}
