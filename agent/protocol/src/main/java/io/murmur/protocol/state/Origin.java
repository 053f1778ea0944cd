package io.murmur.protocol.state;

/**
 * The version, owner and scope of an entry.
 *
 * @param version a timestamp from the owner's {@link HybridClock}, greater than {@link Version#NEVER}
 * @param owner the id of the writing agent; any 64-bit value
 * @param scope how far the entry is replicated
 */
public record Origin(long version, long owner, Scope scope) {

    public Origin {
        if (version <= Version.NEVER) {
            throw new IllegalArgumentException("version must be positive: " + version);
        }
    }
}
