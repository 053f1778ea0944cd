package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UsualWordsTest {
    private static @Nullable UsualWords words(String line) {
        return UsualWords.of(line.split(" "), Set.of("--raw"), Set.of("--api", "-c"));
    }

    @Test
    void readsOptionsInEitherFormAndOperands() {
        assertEquals(new UsualWords(List.of("key"), Map.of("--raw", "", "--api", "x")), words("get --raw key --api x"));
        assertEquals(
                new UsualWords(List.of("a=b"), Map.of("--api", "x=y", "-c", "f")), words("get --api=x=y a=b -c f"));
    }

    @Test
    void leavesEverythingElseToPicocli() {
        for (String line : List.of(
                "get --help",
                "get -c",
                "get --api --raw",
                "get --api=",
                "get --raw --raw",
                "get --raw=true",
                "get --api x --api y",
                "get -- key",
                "get -cf",
                "get -5")) {
            assertNull(words(line), line);
        }
    }
}
