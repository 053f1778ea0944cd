package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.ReplicaReport;
import io.murmur.ledger.placement.LedgerPeer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives a shard's health from the replies of its replicas.
 *
 * @param replicas how many members the shard should have
 * @param replies by agent: {@code Inspected} or {@code Declined}
 */
record ShardHealth(int shard, int replicas, Map<LedgerPeer, PeerReply> replies) {

    /** Returns the agent that claims to lead. If several do, it is the one with the highest term. */
    Optional<LedgerPeer> leader() {
        return replies.keySet().stream()
                .filter(peer -> follows(peer, peer))
                .max(Comparator.comparingLong(peer ->
                        reportsUnder(peer).mapToLong(ReplicaReport::term).max().orElse(0)));
    }

    /** Returns the members according to the best report. */
    List<LedgerPeer> members() {
        return reference().map(ReplicaReport::members).orElse(List.of());
    }

    /** Returns the index that a replica must reach to be caught up. */
    long commitIndex() {
        return reports().mapToLong(ReplicaReport::commitIndex).max().orElse(0);
    }

    /** Returns whether a member follows the leader, but has not reached an index yet. */
    boolean hasLaggingMember(long index) {
        return leader().filter(leader ->
                        members().stream().anyMatch(member -> follows(member, leader) && isBehind(member, index)))
                .isPresent();
    }

    /** Returns a trouble unless the shard has a leader and all its replicas have reached an index. */
    Optional<LedgerTrouble> trouble(long index) {
        Optional<LedgerPeer> leader = leader();
        if (leader.isEmpty()) {
            return Optional.of(new LedgerTrouble(LedgerTrouble.Cause.NO_LEADER, shard, withoutLeader()));
        }
        List<LedgerPeer> members = members();
        List<String> problems = new ArrayList<>();
        members.forEach(member -> problem(member, leader.get(), index).ifPresent(problems::add));
        if (members.size() < replicas) {
            problems.add("it has " + members.size() + " of " + replicas + " replicas");
        }
        if (reference().filter(report -> !report.settled()).isPresent()) {
            problems.add("a replica is moving");
        }
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of(new LedgerTrouble(LedgerTrouble.Cause.DEGRADED, shard, String.join("; ", problems)));
    }

    private Optional<String> problem(LedgerPeer member, LedgerPeer leader, long index) {
        if (!isRunning(member)) {
            return Optional.of(
                    replies.get(member) instanceof PeerReply.Declined(String why)
                            ? why
                            : "no answer from " + member.name());
        }
        if (!follows(member, leader)) {
            return Optional.of(member.name() + " does not follow the leader " + leader.name());
        }
        return isBehind(member, index) ? Optional.of(member.name() + " has not caught up") : Optional.empty();
    }

    private String withoutLeader() {
        List<LedgerPeer> members = members();
        List<LedgerPeer> running = (members.isEmpty() ? replies.keySet() : members)
                .stream().filter(this::isRunning).toList();
        if (2 * running.size() > (members.isEmpty() ? replicas : members.size())) {
            return "no leader is elected, although a majority of its replicas run";
        }
        String names = running.stream().map(LedgerPeer::name).sorted().collect(Collectors.joining(", "));
        return "no leader, and " + (running.isEmpty() ? "no replica answers" : "replicas answer only at " + names)
                + "; start the other members, and keep every data directory, because it may hold the last copy;"
                + " if their disks are lost, see `murmur ledger recover --help` and `murmur ledger restore --help`";
    }

    private boolean isRunning(LedgerPeer peer) {
        return report(peer).isPresent();
    }

    private boolean follows(LedgerPeer peer, LedgerPeer leader) {
        return report(peer)
                .filter(report -> report.leader().equals(leader.id()))
                .isPresent();
    }

    private boolean isBehind(LedgerPeer member, long index) {
        return report(member).map(ReplicaReport::appliedIndex).orElse(0L) < index;
    }

    /** Returns the leader's report, or else the most recent one that names members. */
    private Optional<ReplicaReport> reference() {
        return leader().flatMap(this::report)
                .or(() -> reports()
                        .filter(report -> !report.members().isEmpty())
                        .max(Comparator.comparingLong(ReplicaReport::commitIndex)));
    }

    private Stream<ReplicaReport> reportsUnder(LedgerPeer leader) {
        return reports().filter(report -> report.leader().equals(leader.id()));
    }

    private Stream<ReplicaReport> reports() {
        return replies.keySet().stream().flatMap(peer -> report(peer).stream());
    }

    private Optional<ReplicaReport> report(LedgerPeer peer) {
        return replies.get(peer) instanceof PeerReply.Inspected(ReplicaReport report)
                ? Optional.of(report)
                : Optional.empty();
    }
}
