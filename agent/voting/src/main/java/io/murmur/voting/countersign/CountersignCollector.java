package io.murmur.voting.countersign;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.VoterDirectory;
import io.murmur.voting.proof.EpochTrail;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Requests countersignatures from the voters, and retains them briefly. It sets no timer while it holds none. */
final class CountersignCollector {

    /** The most countersignatures that an agent holds or awaits: 15 MB. */
    static final int CAPACITY = 2_048;

    /** The most requests in flight. Their responses must fit the socket's receive buffer. */
    private static final int WINDOW = 8;

    /** How long countersignatures outlast the wait for them, so that a retry need not start over. */
    private static final long RETENTION_NANOS = 30_000_000_000L;

    private final AgentContext local;
    private final Countersigner own;

    /** By block hash, oldest first. */
    private final Map<Hash, BlockCollection> collections = new LinkedHashMap<>();

    /** The transfers that have sent a request, by nonce. */
    private final Map<Long, Requested> requested = new HashMap<>();

    private boolean isTicking;
    private boolean isDirty;
    private long quorums;

    private record Requested(BlockCollection collection, Transfer transfer) {}

    CountersignCollector(AgentContext local, Countersigner own) {
        this.local = local;
        this.own = own;
    }

    /** Returns how many blocks have reached a quorum. */
    long quorums() {
        return quorums;
    }

    /** Starts or extends the collection for a block and its trail, and returns the state. */
    Collected collect(EpochTrail trail, Block last, Attestation attestation, long waitNanos) {
        List<EpochBlock> blocks = EpochBlock.along(trail, last);
        int voters = trail.end().voters().size();
        if ((long) blocks.size() * voters > CAPACITY) {
            return Collected.Refused.TOO_MANY_LINKS;
        }
        if (!makeRoom(blocks, voters)) {
            return Collected.Refused.BUSY;
        }
        List<BlockCollection> all =
                blocks.stream().map(block -> open(block, attestation)).toList();
        all.forEach(collection -> collection.extend(local.nowNanos() + waitNanos));
        isDirty = true;
        afterInput();
        for (BlockCollection collection : all) {
            if (!collection.hasQuorum()) {
                return collection.pending();
            }
        }
        return new Collected.Complete(
                trail,
                new Countersignatures(
                        attestation,
                        all.stream().map(BlockCollection::countersignatures).toList()));
    }

    /** Evicts other blocks that are complete or that nobody waits for. Returns false if that is not enough. */
    private boolean makeRoom(List<EpochBlock> blocks, int voters) {
        Set<Hash> wanted = blocks.stream().map(each -> each.block().hash()).collect(Collectors.toSet());
        List<BlockCollection> others = collections.values().stream()
                .filter(each -> !wanted.contains(each.signed().block().hash()))
                .toList();
        int excess = blocks.size() * voters
                + others.stream().mapToInt(BlockCollection::size).sum()
                - CAPACITY;
        for (BlockCollection other : others) {
            if (excess > 0 && (other.hasQuorum() || other.deadlineNanos() < local.nowNanos())) {
                remove(other);
                excess -= other.size();
            }
        }
        return excess <= 0;
    }

    private BlockCollection open(EpochBlock block, Attestation attestation) {
        BlockCollection known = collections.get(block.block().hash());
        if (known != null && known.attestation().equals(attestation)) {
            return known;
        }
        if (known != null) {
            remove(known);
        }
        BlockCollection opened = new BlockCollection(local, block, attestation);
        collections.put(block.block().hash(), opened);
        return opened;
    }

    private void remove(BlockCollection collection) {
        collections.remove(collection.signed().block().hash());
        requested.values().removeIf(each -> each.collection.equals(collection));
    }

    /** Handles a part of a response. A late or unsolicited one is ignored. */
    void onPart(CountersignMessage.Part part) {
        Requested request = requested.get(part.nonce());
        Countersignature delivered =
                request == null || request.collection.hasQuorum() ? null : request.transfer.add(part);
        if (request != null && delivered != null) {
            deliver(request, delivered);
        }
    }

    private void deliver(Requested request, Countersignature delivered) {
        request.collection.add(request.transfer, delivered, own);
        quorums += request.collection.hasQuorum() ? 1 : 0;
        isDirty = true;
    }

    /** Handles the timer: expires old collections, and has the next {@link #afterInput} retry. */
    void fire() {
        isTicking = false;
        isDirty = true;
        List.copyOf(collections.values()).stream()
                .filter(each -> each.deadlineNanos() + RETENTION_NANOS <= local.nowNanos())
                .forEach(this::remove);
    }

    /** Sends the requests that are due. Voters with fewer attempts come first, so silent ones cannot fill the window. */
    void afterInput() {
        if (!isDirty) {
            return;
        }
        long now = local.nowNanos();
        List<Requested> open = collections.values().stream()
                .filter(each -> each.deadlineNanos() >= now)
                .flatMap(each -> each.transfers().stream().map(transfer -> new Requested(each, transfer)))
                .sorted(Comparator.comparingInt(each -> each.transfer.attempts()))
                .toList();
        long room = WINDOW
                - open.stream().filter(each -> each.transfer.isInFlight(now)).count();
        for (Requested each : open) {
            if (room > 0 && each.transfer.isDue(now) && !each.collection.hasQuorum()) {
                request(each);
                room--;
            }
        }
        isDirty = false;
        if (!isTicking && !collections.isEmpty()) {
            isTicking = true;
            local.schedule(Transfer.TIMEOUT_NANOS, Countersigning.TIMER);
        }
    }

    /** An agent that is a voter itself signs at once. */
    private void request(Requested next) {
        EpochBlock signed = next.collection.signed();
        int voter = next.transfer.voter();
        Hash identity = next.collection.identity(voter);
        CountersignMessage.Request request = next.transfer.request(signed.block(), local.nowNanos());
        if (identity.prefix() == local.id()) {
            local.observe(new DecisionEvent.Countersigned(DecisionEvent.Countersigned.Step.SIGNED));
            deliver(
                    next,
                    new Countersignature(
                            voter,
                            own.publicKey(),
                            own.sign(signed.subject(local.tools().hasher()))));
            return;
        }
        requested.put(request.nonce(), next);
        Address address = VoterDirectory.find(local, identity);
        if (address != null) {
            local.send(address, request.encode(), Scope.SWARM);
        }
    }
}
