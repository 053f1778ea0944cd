package io.murmur.sim.scenario;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.sim.program.ProgramPlan;
import java.time.Duration;
import java.util.Map;

/** The keys under {@code program}. */
final class ProgramKeys {
    static final KeyGroup<ProgramPlan> PROGRAM = KeyGroup.of(
            "program",
            ProgramPlan.class,
            "A Java program that every agent runs.",
            "",
            text("class", "the full name of a class that implements `Program`, or a `.java` file", "demo.Greeter")
                    .storedIn("type"),
            text("path", "the jars and directories that contain the class, separated by `:`", "greeter.jar"),
            Key.<Map<String, String>>of(
                            "settings",
                            KeyHelp.of("", "names with values", "what the program's constructor reads", "{period: 2s}"),
                            section -> section.texts("settings"))
                    .omitting(Map.of()),
            Key.of(
                            "voters",
                            KeyHelp.of(
                                    "as needed",
                                    "0 to " + ProgramPlan.VOTERS_MAX,
                                    "how many of the first agents vote; 4 are needed if the class overrides `onQuestion`",
                                    "7"),
                            section -> (int)
                                    section.whole("voters", ProgramPlan.VOTERS_AS_NEEDED, 0, ProgramPlan.VOTERS_MAX))
                    .omitting(ProgramPlan.VOTERS_AS_NEEDED),
            time(
                    "duration",
                    0,
                    "the simulated time for which the programs run, which extends `roundsMax`; `0s` for until they are"
                            + " idle, but at most a minute after the last fault or write"),
            time(
                    "timeout",
                    ProgramPlan.NONE.timeoutNanos(),
                    "the real time after which a callback counts as hung; `0s` for no limit, as in a debugger"));

    private ProgramKeys() {}

    private static Key<String> text(String name, String meaning, String example) {
        return Key.of(name, KeyHelp.of("", "text", meaning, example), section -> section.text(name))
                .omitting("");
    }

    private static Key<Long> time(String name, long fallbackNanos, String meaning) {
        KeyHelp help = KeyHelp.of(Duration.ofNanos(fallbackNanos).toSeconds() + "s", "up to 24h", meaning, "");
        return Key.of(name, help, section -> section.nanos(name, fallbackNanos, ProgramPlan.DURATION_MAX))
                .storedIn(name + "Nanos")
                .encodedBy((_, nanos) -> Math.ceilDiv(nanos, NANOS_PER_MILLI) + "ms")
                .omitting(fallbackNanos);
    }
}
