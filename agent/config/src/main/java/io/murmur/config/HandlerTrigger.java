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
    QUERY;

    /** Returns the name used in the configuration. */
    public String word() {
        return Scalars.name(this);
    }

    /** Returns whether events of this kind have an application-defined name. */
    public boolean named() {
        return this == EVENT || this == QUERY;
    }
}
