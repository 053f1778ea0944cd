package io.murmur.config;

/** What a handler may wait for. */
public enum Occasion {
    MEMBER_JOINED,
    MEMBER_RETURNED,
    MEMBER_DEAD,
    MEMBER_LEFT,
    LEADER_CHANGED,
    TROUBLE,
    TROUBLE_ENDED,
    PATTERN,
    EVENT,
    QUERY;

    /** Returns its name in a configuration. */
    public String word() {
        return Scalars.name(this);
    }

    /** Returns whether an application names what happens. */
    public boolean named() {
        return this == EVENT || this == QUERY;
    }
}
