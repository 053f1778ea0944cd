package io.murmur.nativeimage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JavaOptionsTest {
    private static final long MEBI = 1 << 20;

    private static JavaOptions parse(String text, long memoryMebibytes) {
        return JavaOptions.parse(text, "agent", memoryMebibytes * MEBI);
    }

    private static long heap(String text, long memoryMebibytes) {
        return parse(text, memoryMebibytes).heap().maxBytes() / MEBI;
    }

    @Test
    void anAgentTakesAQuarterOfItsMemoryWithinBounds() {
        assertEquals(32, heap("", 96));
        assertEquals(128, heap(" ", 512));
        assertEquals(192, heap("", 65_536));
    }

    @Test
    void theLastSizeWinsInEachSpellingOfAJvm() {
        for (String size : List.of("-Xmx1g", "-Xmx1G", "-Xmx1024m", "-Xmx1048576k", "-XX:MaxHeapSize=1073741824")) {
            assertEquals(1_024, heap("-Xmx64m\t" + size + "\n", 4_096), size);
        }
        assertEquals(1_536, heap("-XX:MaxRAMPercentage=37.5", 4_096));
    }

    @Test
    void theYoungGenerationLeavesRoomForTheBudgetedData() {
        assertEquals(20, parse("", 640).heap().busyYoungPercent());
        assertEquals(4, parse("-Xmx1000m", 4_096).heap().busyYoungPercent());
        assertEquals(0, parse("", 4_096).heap().fixedYoungBytes());
        assertEquals(20 * MEBI, parse("-Xmn20m", 4_096).heap().fixedYoungBytes());
        assertEquals(16 * MEBI, parse("-Xmx64m -Xmn64m", 4_096).heap().fixedYoungBytes());
    }

    @Test
    void anInvalidSizeIsNamed() {
        for (String option : List.of(
                "-Xmx",
                "-Xmx512",
                "-Xmx512mb",
                "-Xmx-1g",
                "-Xmx1.5g",
                "-Xmx9999999999999t",
                "-Xmn1k",
                "-XX:MaxRAMPercentage=101")) {
            String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> parse(option, 4_096))
                    .getMessage());
            assertTrue(message.startsWith(option + " needs "), message);
        }
    }

    @Test
    void otherOptionsAreSortedByKind() {
        JavaOptions options = parse("-Da=b=c -Dflag -XX:+PrintGC -XX:-UseG1GC -XX:Tier=1 -Xss1m -D=x word", 4_096);
        assertEquals(Map.of("a", "b=c", "flag", ""), options.properties());
        assertEquals(Map.of("PrintGC", true), options.flags());
        assertEquals(List.of("-XX:-UseG1GC", "-XX:Tier=1", "-Xss1m", "-D=x", "word"), options.ignored());
    }
}
