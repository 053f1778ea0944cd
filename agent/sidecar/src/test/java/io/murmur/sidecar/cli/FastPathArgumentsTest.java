package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FastPathArgumentsTest {
    private static @Nullable FastPathArguments parse(String line) {
        return FastPathArguments.of(line.split(" "), Set.of("--raw"), Set.of("--api", "-c"));
    }

    @Test
    void readsOptionsInEitherFormAndOperands() {
        assertEquals(
                new FastPathArguments(List.of("key"), Map.of("--raw", "", "--api", "x")),
                parse("get --raw key --api x"));
        assertEquals(
                new FastPathArguments(List.of("a=b"), Map.of("--api", "x=y", "-c", "f")),
                parse("get --api=x=y a=b -c f"));
    }

    @Test
    void leavesUnusualArgumentsToPicocli() {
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
            assertNull(parse(line), line);
        }
    }
}
