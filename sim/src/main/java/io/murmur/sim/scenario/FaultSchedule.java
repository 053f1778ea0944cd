package io.murmur.sim.scenario;

import static io.murmur.sim.scenario.KeyBinder.require;

import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The keys that schedule a fault. They stand in the same mapping as the keys of its kind. */
record FaultSchedule(
        @Key("the round before which the fault happens") int at,
        @Key("the first round with the fault") int from,

        @Key(value = "the first round without the fault", max = Key.ROUNDS_MAX, shownDefault = "`from` + 1")
        Optional<Integer> to,

        @Key(value = "the rounds between the starts of repetitions; 0 for no repetition", max = Key.ROUNDS_MAX)
        int every,

        @Key(value = "the number of occurrences; requires `every`", byDefault = "1", min = 1, max = 10_000)
        int times) {
    static final FaultSchedule DEFAULT = Property.defaults(FaultSchedule.class);

    /** Returns those of the keys that a kind of fault has. */
    static List<String> keys(Class<?> kind) {
        if (kind == Fault.Crash.class) {
            return List.of("at", "from", "to", "every", "times");
        }
        return Fault.Instant.class.isAssignableFrom(kind)
                ? List.of("at", "every", "times")
                : List.of("from", "to", "every", "times");
    }

    /** Returns each occurrence of a fault. {@code stated} are the keys that the file has. */
    List<Fault> repeat(Fault fault, Set<String> stated) {
        boolean isAt = stated.contains("at");
        require(!isAt || (!stated.contains("from") && to.isEmpty()), "either at, or from and to");
        require(every > 0 == times > 1, "every and times together, such as {every: 20, times: 5}");
        require(to.orElse(from) >= from, "a to of at least " + from + ", the value of from");
        int start = isAt ? at : from;
        require(start + (times - 1L) * every <= Key.ROUNDS_MAX, "a last start no later than round " + Key.ROUNDS_MAX);
        boolean isEndless = fault instanceof Fault.Lie lie && lie.behaviour().isDishonest();
        Fault first = fault.during(new Rounds(start, to.orElse(isEndless ? Fault.Lie.NEVER : start + 1)));
        return IntStream.range(0, times)
                .mapToObj(time -> first.delayedBy(time * every))
                .toList();
    }
}
