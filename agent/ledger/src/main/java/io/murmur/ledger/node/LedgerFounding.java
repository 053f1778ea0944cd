package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.placement.MemberRecord;
import io.murmur.ledger.placement.ShardPlacement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Bootstraps the ledger: adopts the charter of any agent that has one, or waits for the founders.
 *
 * <p>Only the first founder by name writes a charter, and only once. It needs a pledge from every other founder. A
 * founder pledges permanently to one member id, and so to one disk. No network partition can therefore produce a second
 * charter while any founder retains its disk.
 *
 * <p>If all founders lose their disks and see no other member, they found a new ledger. Agents without a list of
 * founders never do.
 */
final class LedgerFounding {
    private final NodeContext node;
    private final LedgerSettings.Layout layout;

    LedgerFounding(NodeContext node) {
        this.node = node;
        this.layout = node.settings().founding();
    }

    /**
     * Makes one attempt. Returns what the agent is waiting for, which is meaningful only if it still has no charter.
     */
    String advance() throws IOException {
        List<MemberRecord> members =
                node.agents().alive().filter(agent -> !agent.ledger().isEmpty()).toList();
        if (!members.isEmpty()) {
            LedgerPeer peer = members.get(ThreadLocalRandom.current().nextInt(members.size()))
                    .peer();
            return onReply(peer, node.call(peer, 0, new PeerRequest.ShowCharter()));
        }
        if (layout.founders().isEmpty()) {
            return "it waits for a founder: an agent with ledger.founders, which init --ledger sets."
                    + " `murmur ledger status` there shows what is missing";
        }
        List<MemberRecord> founders = node.agents()
                .alive()
                .filter(agent -> layout.founders().contains(agent.peer().name()))
                .toList();
        List<String> missing = new ArrayList<>(layout.founders());
        founders.forEach(agent -> missing.remove(agent.peer().name()));
        if (!missing.isEmpty()) {
            return "it waits for the founders " + String.join(", ", missing);
        }
        String first = layout.founders().getFirst();
        if (!first.equals(node.self().name())) {
            return "it waits for " + first
                    + " to found it; `murmur ledger status` there says what that agent waits for";
        }
        int lacking = Math.max(0, layout.replicas() - founders.size());
        List<MemberRecord> recruits = node.agents()
                .alive()
                .filter(agent -> !founders.contains(agent))
                .limit(lacking)
                .toList();
        return recruits.size() < lacking
                ? "it waits for " + (lacking - recruits.size()) + " more of its " + layout.replicas() + " agents"
                : found(Stream.concat(founders.stream(), recruits.stream()).toList());
    }

    private String found(List<MemberRecord> founders) throws IOException {
        PeerRequest.Pledge request = new PeerRequest.Pledge(node.self().id(), layout);
        for (MemberRecord founder : founders) {
            PeerReply reply =
                    founder.peer().equals(node.self()) ? pledge(request) : node.call(founder.peer(), 0, request);
            if (!(reply instanceof PeerReply.Done)) {
                return onReply(founder.peer(), reply);
            }
        }
        node.file()
                .adopt(new Charter(
                        MemberFile.randomId(),
                        layout.replicas(),
                        layout.shardBytesMax(),
                        ShardPlacement.plan(founders, layout.shards(), layout.replicas())));
        return "";
    }

    private String onReply(LedgerPeer peer, PeerReply reply) throws IOException {
        if (reply instanceof PeerReply.Chartered(Charter charter)) {
            node.file().adopt(charter);
        }
        return reply instanceof PeerReply.Declined(String why) ? peer.name() + ": " + why : "";
    }

    PeerReply pledge(PeerRequest.Pledge request) throws IOException {
        if (node.file().charter().isPresent()) {
            return showCharter();
        }
        // A sole founder recruits agents that were started without a layout, so their own sizes do not count.
        boolean isRecruit =
                layout.founders().isEmpty() && request.layout().founders().size() == 1;
        if (!isRecruit && !request.layout().equals(layout)) {
            return new PeerReply.Declined(
                    "it is configured with different founders, shards, replicas or sizes: " + layout);
        }
        return node.file().pledge(request.founder())
                ? new PeerReply.Done()
                : new PeerReply.Declined(
                        "it is pledged to an earlier founding; start the agent that may hold that ledger, or, if it was never"
                                + " founded, move this founder's directory \"ledger\" aside");
    }

    PeerReply showCharter() {
        return node.file()
                .charter()
                .<PeerReply>map(PeerReply.Chartered::new)
                .orElse(new PeerReply.Declined("it has no ledger"));
    }
}
