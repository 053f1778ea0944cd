package io.murmur.sidecar.api.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.NumberDeserializers;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.murmur.config.text.TextFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Binds JSON to records. Separate from {@link Json}, so that an agent that only writes never loads data binding. */
final class JsonReader {
    /** Marks a reader of user input, as opposed to an agent's responses. */
    private static final Object USER_INPUT = new Object();

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .addModule(scalars())
            .build();

    static final JsonReader RESPONSES = new JsonReader(MAPPER.reader(), false);
    static final JsonReader INPUT = new JsonReader(MAPPER.reader().withAttribute(USER_INPUT, true), false);
    static final JsonReader STRICT_INPUT = new JsonReader(
            INPUT.reader
                    .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION),
            true);

    private final ObjectReader reader;
    private final boolean rejectTrailing;

    private JsonReader(ObjectReader reader, boolean rejectTrailing) {
        this.reader = reader;
        this.rejectTrailing = rejectTrailing;
    }

    private static SimpleModule scalars() {
        Map<Class<?>, JsonDeserializer<?>> deserializers = new HashMap<>();
        for (Class<?> type : List.of(int.class, Integer.class, long.class, Long.class)) {
            deserializers.put(type, new WholeNumbers(NumberDeserializers.find(type, type.getName())));
        }
        deserializers.put(String.class, new UnicodeStrings());
        SimpleModule module = new SimpleModule();
        module.setDeserializers(new SimpleDeserializers(deserializers));
        return module;
    }

    /** Skips and reports unknown fields, except one that a parser which ignores case would take for a known one. */
    JsonReader reporting(Consumer<String> unknown) {
        DeserializationProblemHandler handler = new DeserializationProblemHandler() {
            @Override
            public boolean handleUnknownProperty(
                    DeserializationContext context,
                    JsonParser parser,
                    JsonDeserializer<?> owner,
                    Object type,
                    String name)
                    throws IOException {
                if (owner.getKnownPropertyNames().stream().anyMatch(known -> name.equalsIgnoreCase(known.toString()))) {
                    return false;
                }
                parser.skipChildren();
                unknown.accept(name);
                return true;
            }
        };
        return new JsonReader(reader.withHandler(handler), rejectTrailing);
    }

    <T> T read(String input, Class<T> type) {
        String text = TextFile.withoutMark(input);
        JsonErrors errors = new JsonErrors(text);
        try (JsonParser parser = reader.createParser(text)) {
            JsonToken first = parser.nextToken();
            if (first == null) {
                throw new JsonException("the document is empty");
            }
            if (first == JsonToken.VALUE_NULL) {
                throw MismatchedInputException.from(parser, type, "null");
            }
            T document = reader.forType(type).readValue(parser);
            if (rejectTrailing && parser.nextToken() != null) {
                throw new JsonException(
                        errors.at(parser.currentTokenLocation(), "unexpected content after the document"));
            }
            return document;
        } catch (JsonProcessingException e) {
            throw new JsonException(errors.describe(e));
        } catch (IOException e) {
            throw new IllegalStateException("a string can always be read", e);
        }
    }

    /**
     * Accepts 1250.0, which is how Python writes an integral float. Jackson would either reject that or truncate 0.25.
     */
    private static final class WholeNumbers extends DelegatingDeserializer {
        WholeNumbers(JsonDeserializer<?> standard) {
            super(standard);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
            return new WholeNumbers(standard);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            if (!parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
                return super.deserialize(parser, context);
            }
            try {
                BigDecimal number = parser.getDecimalValue();
                if (handledType() == int.class || handledType() == Integer.class) {
                    return number.intValueExact();
                }
                return number.longValueExact();
            } catch (ArithmeticException | NumberFormatException e) {
                throw MismatchedInputException.from(parser, handledType(), "not whole");
            }
        }
    }

    /** Rejects unpaired surrogates. UTF-8 cannot encode them, so they would be stored as question marks. */
    private static final class UnicodeStrings extends StringDeserializer {
        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            String text = super.deserialize(parser, context);
            if (text != null
                    && context.getAttribute(USER_INPUT) != null
                    && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
                throw MismatchedInputException.from(parser, Character.class, "unpaired surrogate");
            }
            return text;
        }
    }
}
