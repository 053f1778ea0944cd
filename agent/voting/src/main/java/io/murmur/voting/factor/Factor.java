package io.murmur.voting.factor;

import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A fact of the chain that can reduce a voter's weight. A voter has a score for it, from 0 to {@link #FULL}. */
public enum Factor {
    /** How often proposers heard from it. */
    PRESENCE(1),
    /** How often its answer arrived before the question was decided. */
    SPEED(2),
    /** How often it answered, also where there was no quorum. */
    PARTICIPATION(3),
    /** How rarely its answer differed from the decided choice. */
    AGREEMENT(4),
    /** How often its turn to propose ended with its block. */
    PROPOSALS(5),
    /** How close its reports of others' presence were to the median. */
    ACCURACY(6),
    /** Zero when it joins an existing voter set, and while it is barred. */
    TENURE(7),
    /** Zero after a proven equivocation. */
    HONESTY(8);

    /** The best score: 100 %, in thousandths. */
    public static final int FULL = 1_000;

    private final int number;

    Factor(int number) {
        this.number = number;
    }

    int number() {
        return number;
    }

    /** Returns the factor with a number, or null. */
    static @Nullable Factor of(int number) {
        return Stream.of(values())
                .filter(factor -> factor.number == number)
                .findFirst()
                .orElse(null);
    }

    /** Returns the name in commands, documents and scenarios. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
