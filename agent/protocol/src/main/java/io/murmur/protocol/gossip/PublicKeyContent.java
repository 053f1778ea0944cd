package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;

/**
 * Serves public keys through the large-value fetch protocol. Membership carries only ids, but an owned key needs its
 * writers' full identities.
 *
 * <p>The request uses the agent's id, padded with zeros, in place of a content hash.
 */
public final class PublicKeyContent {
    /** The length of a public key, in bytes. */
    public static final int BYTES = 32;

    private PublicKeyContent() {}

    /** Returns the content id of an agent's public key. */
    public static Hash of(long agent) {
        return Hash.of(agent, 0, 0, 0);
    }

    /** Returns whether {@code bytes} are the public key with this content id. */
    static boolean is(Hash name, byte[] bytes, Hasher hasher) {
        return name.equals(of(name.prefix()))
                && bytes.length == BYTES
                && hasher.hash(Domain.IDENTITY, bytes, 0, bytes.length).prefix() == name.prefix();
    }

    /** Returns an agent's own identity as owned keys encode it. Without a key pair, only the id is set. */
    public static Writer writer(AgentContext local) {
        Bytes key = local.content(of(local.id()));
        return key == null
                ? new Writer(local.id(), 0)
                : Writer.of(local.tools().hasher().hash(Domain.IDENTITY, key.toArray(), 0, key.length()));
    }
}
