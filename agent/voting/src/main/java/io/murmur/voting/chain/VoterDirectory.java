package io.murmur.voting.chain;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.epoch.Epoch;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of the voters. For members of the agent's own group they come from the roster. For others they come
 * from the voter's address entry, or from its last authenticated message.
 */
public final class VoterDirectory {
    private final AgentContext local;
    private final long[] ids;
    private final @Nullable Address[] heard;

    /** The voters that have an address entry. */
    private final BitSet published = new BitSet();

    private @Nullable Address announced;

    public VoterDirectory(AgentContext local, Epoch epoch) {
        this.local = local;
        Hasher hasher = local.tools().hasher();
        this.ids = epoch.voters().stream()
                .mapToLong(voter -> identity(voter.key(), hasher).prefix())
                .toArray();
        this.heard = new @Nullable Address[ids.length];
    }

    /** Derives an agent's identity from its public key. */
    public static Hash identity(Bytes key, Hasher hasher) {
        return hasher.hash(Domain.IDENTITY, key.toArray(), 0, key.length());
    }

    /**
     * Authenticates the sender of a message, and records its address. Unless the host proves senders, the message must
     * come from the voter's known address, or carry a new signature of the voter. Any agent can forward a signature, so
     * it does not override an address entry.
     *
     * @param signer the voter whose new and valid signature the message carries, or -1
     * @return the sender's index in the voter set; -1 if it is no voter or is not authenticated
     */
    public int authenticate(long sender, Address from, int signer) {
        int voter = indexOf(sender);
        if (voter < 0) {
            return -1;
        }
        if (local.host().provesSenders() || (signer == voter && !published.get(voter))) {
            heard[voter] = from;
            return voter;
        }
        return signer == voter || from.equals(address(voter)) ? voter : -1;
    }

    private int indexOf(long id) {
        for (int voter = 0; voter < ids.length; voter++) {
            if (ids[voter] == id) {
                return voter;
            }
        }
        return -1;
    }

    /** Returns a voter's address; null if it is unknown. */
    @Nullable
    public Address address(int voter) {
        Member member = local.roster().find(ids[voter]);
        return member == null ? heard[voter] : member.address();
    }

    /** Records the address that a voter published in an entry. */
    public void onAddressEntry(long id, Bytes address) {
        Address read = read(address);
        int voter = indexOf(id);
        if (read != null && voter >= 0) {
            heard[voter] = read;
            published.set(voter);
        }
    }

    private static @Nullable Address read(Bytes value) {
        RecordReader from = new RecordReader(value);
        return from.ifComplete(from.address());
    }

    /** Returns a voter's address as any agent can find it, from the roster or the voter's entry; otherwise null. */
    public static @Nullable Address find(AgentContext local, Hash identity) {
        Member member = local.roster().find(identity.prefix());
        if (member != null && member.status().live()) {
            return member.address();
        }
        Entry entry = local.state()
                .get(
                        Scope.SWARM,
                        DecisionNames.key(identity, DecisionNames.VOTER),
                        local.tools().hasher());
        return entry == null ? null : read(Bytes.of(entry.value()));
    }

    /** Publishes this agent's address for voters in other groups, if it has changed. */
    public void announce(Hash identity) {
        Address address = local.self().address();
        if (local.isInGroup() && !address.equals(announced)) {
            announced = address;
            Bytes value = new RecordWriter()
                    .u64(address.high())
                    .u64(address.low())
                    .u16(address.port())
                    .toBytes();
            local.write(Bytes.of(DecisionNames.key(identity, DecisionNames.VOTER)), value);
        }
    }

    public int size() {
        return ids.length;
    }
}
