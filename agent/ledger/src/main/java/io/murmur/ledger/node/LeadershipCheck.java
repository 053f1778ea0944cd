package io.murmur.ledger.node;

import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.ReplicaReport;
import io.murmur.ledger.link.Witness;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.raft.Leadership;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Confirms a claim to lead with a majority (Ongaro's thesis, 6.4). A later leader needs a vote from one of that
 * majority, and a member that has voted never reports the earlier term again. So no later leader existed when the
 * round began, however long anyone has paused since. No clock affects that. Not thread-safe.
 */
final class LeadershipCheck {
    private record Response(LedgerPeer peer, boolean follows) {}

    private final Function<LedgerPeer, CompletableFuture<PeerReply>> inspect;
    private final Duration hedgeDelay;
    private final Duration timeout;
    private Set<LedgerPeer> lastQuorum = Set.of();

    /** A round asks only the last quorum, and the other members after a refusal or {@code hedgeDelay}. */
    LeadershipCheck(Function<LedgerPeer, CompletableFuture<PeerReply>> inspect, Duration hedgeDelay, Duration timeout) {
        this.inspect = inspect;
        this.hedgeDelay = hedgeDelay;
        this.timeout = timeout;
    }

    /** Returns whether the leader and the sender of a batch are a majority in the claim's term, so it needs no round. */
    static boolean suffices(Optional<Witness> witness, Leadership claim) {
        return witness.isPresent()
                && witness.get().term() == claim.term()
                && claim.followers().size() <= 2
                && claim.followers().stream()
                        .anyMatch(peer -> peer.id().equals(witness.get().member()));
    }

    /** Runs one round, which counts only the responses to its own requests. */
    boolean confirms(Leadership claim) throws InterruptedException {
        List<LedgerPeer> order = claim.followers().stream()
                .sorted(Comparator.comparing(peer -> !lastQuorum.contains(peer)))
                .toList();
        int needed = (order.size() + 1) / 2;
        BlockingQueue<Response> responses = new LinkedBlockingQueue<>();
        Set<LedgerPeer> quorum = new HashSet<>();
        List<LedgerPeer> unasked = order.subList(needed, order.size());
        ask(order.subList(0, needed), claim, responses);
        for (int refusals = 0; quorum.size() < needed; ) {
            Response response =
                    responses.poll((unasked.isEmpty() ? timeout : hedgeDelay).toNanos(), TimeUnit.NANOSECONDS);
            if (response != null && response.follows) {
                quorum.add(response.peer);
            } else if (response == null ? unasked.isEmpty() : ++refusals > order.size() - needed) {
                return false;
            } else {
                ask(unasked, claim, responses);
                unasked = List.of();
            }
        }
        lastQuorum = quorum;
        return true;
    }

    private void ask(List<LedgerPeer> peers, Leadership claim, BlockingQueue<Response> responses) {
        for (LedgerPeer peer : peers) {
            var _ = inspect.apply(peer)
                    .whenComplete((reply, _) -> responses.add(new Response(
                            peer,
                            reply instanceof PeerReply.Inspected(ReplicaReport report)
                                    && report.term() == claim.term()
                                    && report.leader().equals(claim.leader()))));
        }
    }
}
