package io.murmur.sidecar.feature.event;

import io.murmur.config.HandlerSpec;
import io.murmur.config.HandlerTrigger;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.os.process.ChildProcess;
import io.murmur.sidecar.os.transport.Addresses;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The input of a handler run. The command receives the short fields as environment variables, and all fields as a JSON
 * object on its standard input.
 *
 * @param name the name of the event or query; otherwise empty
 * @param fields in output order
 * @param expiryMillis the wall-clock time after which no handler may start for it
 */
record Occurrence(HandlerTrigger on, String name, Map<String, String> fields, long expiryMillis) {
    /** The user-supplied field. It may be long and contain any character, so it is not exported as a variable. */
    static final String PAYLOAD = "payload";

    private static final String PREFIX = "MURMUR_";

    /** Creates an occurrence that never expires. */
    Occurrence(HandlerTrigger on, String name, Map<String, String> fields) {
        this(on, name, fields, Long.MAX_VALUE);
    }

    static Occurrence of(HandlerTrigger on, Map<String, String> fields) {
        return new Occurrence(on, "", fields);
    }

    /** Describes a membership change. */
    static Occurrence of(HandlerTrigger on, Member member) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("member", member.name());
        fields.put("memberId", Encodings.hex(member.id()));
        fields.put("memberAddress", Addresses.text(member.address()));
        fields.put("memberZone", member.zone().label());
        return of(on, fields);
    }

    boolean matches(HandlerSpec handler) {
        return handler.on() == on && (handler.name().isEmpty() || handler.name().equals(name));
    }

    /** Replaces the agent's secret variables with the fields. */
    void exportTo(Map<String, String> environment) {
        ChildProcess.removeSecrets(environment);
        environment.put(PREFIX + "ON", on.word());
        fields.forEach((field, value) -> {
            if (!field.equals(PAYLOAD) && value.indexOf('\0') < 0) {
                environment.put(variable(field), value);
            }
        });
    }

    /** Returns the variable name for a field: {@code memberId} becomes {@code MURMUR_MEMBER_ID}. */
    static String variable(String field) {
        return PREFIX + field.replaceAll("([a-z])([A-Z])", "$1_$2").toUpperCase(Locale.ROOT);
    }

    String json() {
        Map<String, String> all = new LinkedHashMap<>(Map.of("on", on.word()));
        all.putAll(fields);
        return Json.text(all);
    }
}
