package io.murmur.protocol.roster;

/** The status of a member. Within one incarnation, a later constant overrides an earlier one (SWIM §4.2). */
public enum Status {
    ALIVE(0),
    SUSPECT(1),
    DEAD(2),
    LEFT(3);

    /** The highest wire code. */
    public static final int CODE_MAX = 3;

    private static final Status[] BY_CODE = values();

    private final int code;

    Status(int code) {
        this.code = code;
    }

    /** Returns the wire code, 0..{@value #CODE_MAX}. */
    public int code() {
        return code;
    }

    /** Returns whether the member is alive or suspect. */
    public boolean live() {
        return this == ALIVE || this == SUSPECT;
    }

    /** Returns the status with this code, which must be in 0..{@value #CODE_MAX}. */
    public static Status ofCode(int code) {
        return BY_CODE[code];
    }
}
