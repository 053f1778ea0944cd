package io.murmur.sidecar.trust.access;

import java.util.List;
import java.util.Locale;

/** The privilege level of an API caller. Each role includes those before it. */
public enum AccessRole {
    /** May only check health. Needs no token. */
    ANONYMOUS,
    /** May read and watch. */
    READ,
    /** May also write entries, propose questions and vote. */
    WRITE,
    /** May also administer the swarm: its members, voters and keys. */
    ADMIN;

    /** Returns the roles that a token can have. */
    public static List<AccessRole> tokenRoles() {
        return List.of(READ, WRITE, ADMIN);
    }

    /**
     * Parses the role of a token.
     *
     * @throws IllegalArgumentException if no token can have such a role
     */
    public static AccessRole parse(String word) {
        return tokenRoles().stream()
                .filter(role -> role.label().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown role: " + word));
    }

    /** Returns whether this role grants everything that {@code other} grants. */
    public boolean includes(AccessRole other) {
        return compareTo(other) >= 0;
    }

    /** Returns the name used in token files and in the manual. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
