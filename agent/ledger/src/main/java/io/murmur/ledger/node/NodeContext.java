package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.link.PeerLinks;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.placement.MemberRecord;
import io.murmur.ledger.raft.ReplicaAssignment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The state shared by the components of one agent's ledger. */
record NodeContext(
        LedgerSettings settings,
        List<LedgerMachine> machines,
        MemberFile file,
        AgentTable agents,
        PeerLinks links,
        TroubleRegistry troubles,
        Consumer<LedgerEvent> events,
        double objectScale) {

    LedgerPeer self() {
        return file.self();
    }

    MemberRecord ownRecord() {
        return new MemberRecord(
                self(),
                settings.zone(),
                file.ledger(),
                file.assignments().stream().map(ReplicaAssignment::shard).toList(),
                machines.stream().map(LedgerMachine::name).toList());
    }

    Duration electionTimeouts(int count) {
        return settings.pacing().electionTimeout().multipliedBy(count);
    }

    /** Sends a request to another agent, if connected. */
    CompletableFuture<PeerReply> send(LedgerPeer peer, int shard, PeerRequest.Body body, Duration timeout) {
        return links.send(
                agents.locate(peer).address(),
                new PeerRequest(peer.id(), file.ledger(), shard, body),
                Optional.empty(),
                timeout);
    }

    /** Sends a request to another agent and waits for the reply. */
    PeerReply call(LedgerPeer peer, int shard, PeerRequest.Body body) {
        return call(peer, shard, body, Duration.ofSeconds(5));
    }

    PeerReply call(LedgerPeer peer, int shard, PeerRequest.Body body, Duration timeout) {
        return links.sendAndWait(
                agents.locate(peer).address(), new PeerRequest(peer.id(), file.ledger(), shard, body), timeout);
    }
}
