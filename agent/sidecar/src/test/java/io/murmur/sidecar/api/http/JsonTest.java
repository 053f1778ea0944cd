package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Documents are written as Jackson's data binding writes them, except that text escapes line separators. */
class JsonTest {
    private static final ObjectMapper BINDING = JsonMapper.builder()
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
            .build();

    record Part(String text, @Nullable Boolean yes) {}

    record Whole(
            @Nullable String text,
            int small,
            @Nullable Long large,
            double share,
            List<Part> parts,
            List<String> words) {}

    @Test
    void writesDocumentsAsDataBindingDoes() throws Exception {
        List<Part> parts = List.of(new Part("\u0000\"\\/\n\u2028 zw\u00f6lf \ud83d\ude00", true), new Part("", null));
        for (Whole whole : List.of(
                new Whole(null, Integer.MIN_VALUE, Long.MAX_VALUE, 0.1, parts, List.of("a", "b")),
                new Whole("x", 0, null, Double.NaN, List.of(), List.of()),
                new Whole("", 1, -1L, 1e300, List.of(), List.of("")))) {
            assertEquals(BINDING.writeValueAsString(whole).replace("\u2028", "\\u2028"), Json.text(whole));
            assertArrayEquals(BINDING.writeValueAsBytes(whole), Json.bytes(whole));
        }
    }
}
