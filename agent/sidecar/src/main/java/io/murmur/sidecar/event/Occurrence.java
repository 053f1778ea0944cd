package io.murmur.sidecar.event;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.murmur.config.HandlerSpec;
import io.murmur.config.Occasion;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.transport.Addresses;
import java.io.IOException;
import java.io.StringWriter;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Something that happened, as a command learns of it: short facts as variables of its environment, and all of them as one
 * object of JSON on its standard input.
 *
 * @param name of the event or query; empty for everything else
 * @param facts in their order
 */
record Occurrence(Occasion on, String name, Map<String, String> facts) {
    /** The field with what users sent. It may have any characters and be long, so it is in no variable. */
    static final String PAYLOAD = "payload";

    private static final String PREFIX = "MURMUR_";

    static Occurrence of(Occasion on, Map<String, String> facts) {
        return new Occurrence(on, "", facts);
    }

    /** Returns what happened to a member. */
    static Occurrence of(Occasion on, Member member) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("member", member.name());
        facts.put("memberId", HexFormat.of().toHexDigits(member.id()));
        facts.put("memberAddress", Addresses.text(member.address()));
        facts.put("memberZone", member.zone().label());
        return of(on, facts);
    }

    boolean wakes(HandlerSpec handler) {
        return handler.on() == on && (handler.name().isEmpty() || handler.name().equals(name));
    }

    /** Replaces the variables of the agent's own settings, which hold keys and tokens, by those of the occurrence. */
    void tell(Map<String, String> environment) {
        environment.keySet().removeIf(variable -> variable.startsWith(PREFIX));
        environment.put(PREFIX + "ON", on.word());
        facts.forEach((fact, value) -> {
            if (!fact.equals(PAYLOAD) && value.indexOf('\0') < 0) {
                environment.put(variable(fact), value);
            }
        });
    }

    /** Returns the variable of a fact: {@code memberId} has {@code MURMUR_MEMBER_ID}. */
    static String variable(String fact) {
        return PREFIX + fact.replaceAll("([a-z])([A-Z])", "$1_$2").toUpperCase(Locale.ROOT);
    }

    String json() {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("on", on.word());
            for (Map.Entry<String, String> fact : facts.entrySet()) {
                json.writeStringField(fact.getKey(), fact.getValue());
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new IllegalStateException("a text can be written", e);
        }
        return text.toString();
    }
}
