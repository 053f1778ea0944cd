package io.murmur.hierarchical.query.facts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TagListsTest {
    @Test
    void aListIsEncodedAsAnArray() {
        EntryFields fields = new EntryFields(Map.of("reason", "a,b"), Map.of("one", "a", "skills", "a\",b"));
        String json = "{\"reason\":\"a,b\",\"tags\":{\"one\":\"a\",\"skills\":[\"a\\\"\",\"b\"]}}";

        assertEquals(json, new String(fields.encode().toArray(), UTF_8));
        assertEquals(fields, EntryFields.read(json.getBytes(UTF_8)));
    }

    @Test
    void anArrayOfAnythingElseIsSkipped() {
        String json = "{\"later\":[\"a\"],\"tags\":{\"x\":[\"a\",[1]],\"y\":[{}],\"z\":\"c\"}}";

        assertEquals(new EntryFields(Map.of(), Map.of("z", "c")), EntryFields.read(json.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "s=ab true",
                "s=ef true",
                "s=c false",
                "s= false",
                "s!=cd false",
                "s!=b true",
                "s=ab,s=ef true",
                "s=ab,s=x false"
            })
    void aListEqualsEachOfItsItems(String conditions, boolean met) {
        assertEquals(met, Where.all(Where.parseAll(conditions), Map.of("s", "ab,cd,ef")));
    }
}
