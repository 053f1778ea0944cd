package io.murmur.sidecar.trust.access;

/**
 * The sender of a request.
 *
 * @param name the name of its token or local user; empty if unknown
 */
public record Caller(String name, AccessRole role) {
    /** Any caller of a listener that restricts nobody. */
    public static final Caller TRUSTED = new Caller("", AccessRole.ADMIN);

    /** Any caller of an agent of {@code murmur dev}. No token can have this name. */
    public static final Caller DEVELOPER = new Caller("murmur dev", AccessRole.ADMIN);

    /** A caller without a valid token, at an API that requires one. */
    public static final Caller ANONYMOUS = new Caller("", AccessRole.ANONYMOUS);
}
