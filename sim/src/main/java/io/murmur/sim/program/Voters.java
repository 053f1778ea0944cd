package io.murmur.sim.program;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.decide.IdealSignatures;
import io.murmur.voting.Decisions;
import io.murmur.voting.chain.DecisionNames;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.chain.VoterDirectory;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The voter set of a run: its first agents, with equal weights, founded before the run starts. */
public final class Voters {
    private static final int AUTHORITY = -1;

    /** Other agents can recover from the swarm all that they would store. */
    private static final RecordStore FORGETFUL = new RecordStore() {
        @Override
        public Map<String, Bytes> readAll() {
            return Map.of();
        }

        @Override
        public boolean persist(Map<String, Bytes> changes) {
            return true;
        }
    };

    private final List<Disk> disks;

    /** Survives every restart: a voter that lost its ballots would have lost its key too. */
    private static final class Disk implements RecordStore {
        private final Map<String, Bytes> records = new TreeMap<>();

        @Override
        public Map<String, Bytes> readAll() {
            return new TreeMap<>(records);
        }

        @Override
        public boolean persist(Map<String, Bytes> changes) {
            changes.forEach((name, bytes) -> records.compute(name, (_, _) -> bytes.length() == 0 ? null : bytes));
            return true;
        }
    }

    Voters(int count) {
        disks = IntStream.range(0, count).mapToObj(_ -> new Disk()).toList();
    }

    /** Returns the ids of the first agents. Voting requires that an id is the hash of the agent's public key. */
    public static long[] ids(int agents) {
        Hasher hasher = new Hasher();
        long[] ids = new long[agents];
        Arrays.setAll(ids, index -> identity(index, hasher).prefix());
        return ids;
    }

    private static Hash identity(int index, Hasher hasher) {
        return VoterDirectory.identity(IdealSignatures.key(index), hasher);
    }

    /** Returns the unsealed entry in which the first agent published the founding epoch. */
    public Entry founding(long seed, long version) {
        Hasher hasher = new Hasher();
        List<Nominee> nominees = IntStream.range(0, disks.size())
                .mapToObj(voter -> new Nominee(IdealSignatures.key(voter), 1, "principal " + voter))
                .toList();
        Epoch epoch = Epoch.named(
                null, Version.millis(version), Hash.of(seed, 0, 0, 0), WeightRule.BALANCED, nominees, hasher);
        Bytes signature = new IdealSignatures(hasher).of(AUTHORITY).sign(SignedEpoch.subject(epoch, hasher));
        Hash publisher = identity(0, hasher);
        return Entry.put(
                new Origin(version, publisher.prefix(), Scope.SWARM),
                DecisionNames.key(publisher, DecisionNames.epoch(epoch)),
                new SignedEpoch(epoch, signature).encode().toArray(),
                hasher);
    }

    /** Returns an agent's voting component. Every agent has one, so that it can ask, and verify results. */
    public Decisions decisions(AgentContext local, int index) {
        IdealSignatures signatures = new IdealSignatures(local.tools().hasher());
        return new Decisions(
                local,
                DecisionSettings.LOCAL,
                signatures.of(index),
                signatures::verify,
                IdealSignatures.key(AUTHORITY),
                index < disks.size() ? disks.get(index) : FORGETFUL);
    }
}
