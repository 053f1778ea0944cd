package io.murmur.program.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.program.Program;
import io.murmur.program.Settings;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

public class ProgramFactoryTest {
    public record Tuned(int size, double share, boolean eager, Duration period) implements Program {
        public Tuned(Settings settings) {
            this(
                    settings.integer("size", 3),
                    settings.number("share", 0.5),
                    settings.flag("eager", false),
                    settings.duration("period", Duration.ofSeconds(1)));
        }
    }

    public record Unusable(int size) implements Program {}

    private static String refusal(Class<? extends Program> type, Map<String, String> settings) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> ProgramFactory.of(type, settings))
                        .getMessage())
                .replace(type.getName(), "CLASS");
    }

    @Test
    void aProgramGetsItsSettingsAndDefaults() {
        assertEquals(
                new Tuned(3, 0.25, true, Duration.ofMillis(1_500)),
                ProgramFactory.of(Tuned.class, Map.of("share", "0.25", "eager", "true", "period", "1.5s"))
                        .create());
    }

    @Test
    void mistakesAreRefusedWithOneLine() {
        assertEquals(
                "CLASS has no setting sise; its constructor reads eager, period, share, size",
                refusal(Tuned.class, Map.of("sise", "4")));
        assertEquals(
                "CLASS: the setting size must be a whole number, not \"4.5\"",
                refusal(Tuned.class, Map.of("size", "4.5")));
        assertEquals(
                "CLASS: the setting period must be a duration such as 500ms, 2s, 5m or 1h, not \"\"",
                refusal(Tuned.class, Map.of("period", "")));
        assertEquals(
                "CLASS needs a public constructor that takes Settings or nothing", refusal(Unusable.class, Map.of()));
    }
}
