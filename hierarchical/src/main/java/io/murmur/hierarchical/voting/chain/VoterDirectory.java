package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * Where the voters are. A member of the agent's own group is in its roster. Of the others the agent knows the address from
 * which it last heard, or the one that they tell in an entry.
 */
public final class VoterDirectory {
    private final AgentContext local;
    private final long[] ids;
    private final @Nullable Address[] heard;
    private @Nullable Address announced;

    public VoterDirectory(AgentContext local, Epoch epoch) {
        this.local = local;
        Hasher hasher = local.tools().hasher();
        this.ids = epoch.voters().stream()
                .mapToLong(voter -> identity(voter.key(), hasher).prefix())
                .toArray();
        this.heard = new @Nullable Address[ids.length];
    }

    /** Returns the identity of the agent with a public key. */
    public static Hash identity(Bytes key, Hasher hasher) {
        return hasher.hash(Domain.IDENTITY, key.toArray(), 0, key.length());
    }

    /**
     * Takes the address of an agent.
     *
     * @return the voter that the agent is, or -1
     */
    public int found(long id, Address address) {
        for (int voter = 0; voter < ids.length; voter++) {
            if (ids[voter] == id) {
                heard[voter] = address;
                return voter;
            }
        }
        return -1;
    }

    /** Returns the address of a voter; null if the agent does not know it. */
    @Nullable
    public Address address(int voter) {
        Member member = local.roster().find(ids[voter]);
        return member == null ? heard[voter] : member.address();
    }

    /** Takes the address that a voter tells in an entry. */
    public void told(long id, Bytes address) {
        RecordReader from = new RecordReader(address);
        Address read = new Address(from.u64(), from.u64(), from.u16());
        if (from.isWhole()) {
            int _ = found(id, read);
        }
    }

    /** Tells agents of other groups where this one is, unless it has done so. */
    public void announce(Hash identity) {
        Address address = local.self().address();
        if (local.group() != 0 && !address.equals(announced)) {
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
