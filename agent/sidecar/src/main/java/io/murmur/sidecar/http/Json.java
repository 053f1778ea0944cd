package io.murmur.sidecar.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import io.murmur.config.text.EncodingException;
import io.murmur.config.text.TextFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Writes and reads the JSON of {@link Documents}. Every agent writes some, if only for probes of its health, and Jackson's data
 * binding would be an eighth of its memory. So documents are written by their record components alone.
 */
public final class Json {
    /** Jackson would keep its buffers for each thread, and each request has a new thread. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .recyclerPool(JsonRecyclerPools.newBoundedPool(8))
            .build();

    private static final ClassValue<List<Method>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            List<Method> fields = Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toList();
            fields.forEach(field -> field.setAccessible(true)); // commands have records of their own
            return fields;
        }
    };

    private Json() {}

    /** Returns a document: a record of texts, numbers, booleans, records, lists of these, and texts by name. What is null is left out. */
    public static byte[] bytes(Object document) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(512);
        try (JsonGenerator json = FACTORY.createGenerator(out)) {
            write(json, document);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("documents can be written", e);
        }
        return out.toByteArray();
    }

    /** Returns the same as a text. */
    public static String text(Object document) {
        StringWriter out = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(out)) {
            write(json, document);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("documents can be written", e);
        }
        return out.toString();
    }

    private static void write(JsonGenerator json, Object value) throws IOException, ReflectiveOperationException {
        switch (value) {
            case String text -> json.writeString(text);
            case Boolean yes -> json.writeBoolean(yes);
            case Integer number -> json.writeNumber(number);
            case Long number -> json.writeNumber(number);
            case Double number -> json.writeNumber(number);
            case List<?> items -> {
                json.writeStartArray();
                for (Object item : items) {
                    write(json, item);
                }
                json.writeEndArray();
            }
            case Map<?, ?> texts -> {
                json.writeStartObject();
                for (Map.Entry<?, ?> text : texts.entrySet()) {
                    json.writeStringField(String.valueOf(text.getKey()), String.valueOf(text.getValue()));
                }
                json.writeEndObject();
            }
            case Record document -> {
                json.writeStartObject();
                for (Method field : FIELDS.get(document.getClass())) {
                    Object part = field.invoke(document);
                    if (part != null) {
                        json.writeFieldName(field.getName());
                        write(json, part);
                    }
                }
                json.writeEndObject();
            }
            default -> throw new IllegalArgumentException("no part of a document: " + value.getClass());
        }
    }

    /**
     * Reads a user's document in which no field may be unknown or repeated, since a misspelt one must not be ignored.
     *
     * @throws JsonException if the text is not one of that type
     */
    public static <T> T readStrictly(String text, Class<T> type) {
        return JsonReader.STRICT_INPUT.read(text, type);
    }

    /** Reads the same from the body of a request, or the content of a file. */
    public static <T> T readStrictly(byte[] content, Class<T> type) {
        return readStrictly(decode(content), type);
    }

    /**
     * Reads a user's document from the body of a request or the content of a file, and ignores unknown fields.
     *
     * @throws JsonException if the content is not one of that type
     */
    public static <T> T read(byte[] content, Class<T> type) {
        return JsonReader.INPUT.read(decode(content), type);
    }

    /**
     * Reads an agent's response, and ignores unknown fields.
     *
     * @throws JsonException if the text is not one of that type
     */
    public static <T> T read(String text, Class<T> type) {
        return JsonReader.RESPONSES.read(text, type);
    }

    private static String decode(byte[] content) {
        try {
            return TextFile.decode(content);
        } catch (EncodingException e) {
            throw new JsonException(e.about("the document"));
        }
    }
}
