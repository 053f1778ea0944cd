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
import io.murmur.sim.store.InMemoryRecordStore;
import io.murmur.sim.voting.IdealSignatures;
import io.murmur.sim.voting.Voting;
import io.murmur.voting.Decisions;
import io.murmur.voting.chain.DecisionNames;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The voter set of a run: its first agents, with equal weights, founded before the run starts. */
public final class Voters implements Voting {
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

    /** They survive every restart: a voter that lost its ballots would have lost its key too. */
    private final List<InMemoryRecordStore> disks;

    Voters(int count) {
        disks = Stream.generate(InMemoryRecordStore::new).limit(count).toList();
    }

    /** Returns the entry in which the first agent published the founding epoch. */
    @Override
    public List<Entry> founding(long seed, long version) {
        Hasher hasher = new Hasher();
        List<Nominee> nominees = IntStream.range(0, disks.size())
                .mapToObj(voter -> new Nominee(IdealSignatures.key(voter), 1, "principal " + voter))
                .toList();
        Epoch epoch = Epoch.named(
                null, Version.millis(version), Hash.of(seed, 0, 0, 0), WeightRule.BALANCED, nominees, hasher);
        Bytes signature =
                new IdealSignatures(hasher).of(IdealSignatures.AUTHORITY).sign(SignedEpoch.subject(epoch, hasher));
        Hash publisher = IdealSignatures.identity(0, hasher);
        return List.of(Entry.put(
                new Origin(version, publisher.prefix(), Scope.SWARM),
                DecisionNames.key(publisher, DecisionNames.epoch(epoch)),
                new SignedEpoch(epoch, signature).encode().toArray(),
                hasher));
    }

    @Override
    public Decisions decisions(AgentContext local, int index) {
        IdealSignatures signatures = new IdealSignatures(local.tools().hasher());
        return new Decisions(
                local,
                DecisionSettings.LOCAL,
                signatures.of(index),
                signatures::verify,
                IdealSignatures.key(IdealSignatures.AUTHORITY),
                index < disks.size() ? disks.get(index) : FORGETFUL);
    }
}
