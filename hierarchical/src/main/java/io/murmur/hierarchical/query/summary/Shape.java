package io.murmur.hierarchical.query.summary;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What a summary holds besides its {@link Stats}.
 *
 * @param k the length of a top list, 1 to {@value #K_MAX}; 0 for other kinds
 */
public record Shape(Kind kind, int k) {
    public static final int K_MAX = 32;
    public static final Shape PLAIN = new Shape(Kind.PLAIN, 0);
    public static final Shape HISTOGRAM = new Shape(Kind.HISTOGRAM, 0);
    public static final Shape DISTINCT = new Shape(Kind.DISTINCT, 0);
    public static final Shape TEXT = new Shape(Kind.TEXT, 0);

    /** The order of the constants is part of the wire format. */
    public enum Kind {
        /** Nothing more. */
        PLAIN,
        /** The highest numbers, with their agents. */
        TOP,
        /** Quantiles. */
        HISTOGRAM,
        /** The count of distinct numbers. */
        DISTINCT,
        /** The count of distinct texts. Of the stats, only the count has a meaning. */
        TEXT
    }

    public Shape {
        if (kind == Kind.TOP ? k < 1 || k > K_MAX : k != 0) {
            throw new IllegalArgumentException("top:K needs a K of 1 to " + K_MAX + ", not " + k);
        }
    }

    public static Shape top(int k) {
        return new Shape(Kind.TOP, k);
    }

    /**
     * Parses what {@link #toString} returns.
     *
     * @throws IllegalArgumentException if the text is anything else
     */
    public static Shape parse(String text) {
        if (text.matches("top:\\d{1,9}")) {
            return top(Integer.parseInt(text.substring("top:".length())));
        }
        return Stream.of(PLAIN, HISTOGRAM, DISTINCT, TEXT)
                .filter(shape -> shape.toString().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "expected plain, top:K, histogram, distinct or text, not '" + text + "'"));
    }

    /** Returns whether a reading is of the kind, number or text, that this shape summarises. */
    public boolean accepts(Reading reading) {
        return reading.text() == (kind == Kind.TEXT);
    }

    @SuppressWarnings("EnumOrdinal") // SummaryProperties pins the order of the constants
    public void write(RecordWriter to) {
        to.u8(kind.ordinal()).u8(k);
    }

    public static Shape read(RecordReader from) {
        int kind = from.u8();
        int k = from.u8();
        boolean valid =
                kind < Kind.values().length && (Kind.values()[kind] == Kind.TOP ? k >= 1 && k <= K_MAX : k == 0);
        from.check(valid);
        return valid ? new Shape(Kind.values()[kind], k) : PLAIN;
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + (kind == Kind.TOP ? ":" + k : "");
    }
}
