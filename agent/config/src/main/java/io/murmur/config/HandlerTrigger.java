package io.murmur.config;

/** The kinds of event that trigger a handler. */
public enum HandlerTrigger {
    MEMBER_JOINED,
    MEMBER_RETURNED,
    MEMBER_DEAD,
    MEMBER_LEFT,
    LEADER_CHANGED,
    GROUP_LOST,
    GROUP_RESOLVED,
    TROUBLE,
    TROUBLE_ENDED,
    PATTERN,
    EVENT,
    QUERY,
    QUESTION,
    CALL;

    /** Returns the name used in the configuration. */
    public String word() {
        return Scalars.name(this);
    }

    /** Returns whether a handler can select events of this kind by name. */
    public boolean named() {
        return this == EVENT || this == QUERY || this == QUESTION || this == CALL;
    }
}
