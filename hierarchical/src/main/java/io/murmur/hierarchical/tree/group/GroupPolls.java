package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that a group exists and has a certain leader, with one request to each of some of its nodes. There is one
 * poll per claimant, so a liar neither displaces the polls of others nor multiplies the requests.
 */
public final class GroupPolls {
    /** The maximum number of nodes of one descriptor that are polled. */
    public static final int WITNESSES_MAX = 7;

    private static final int POLLS_MAX = 128;
    /** A poll's lifetime, and the time after which it counts as failed, in report intervals. */
    private static final int LIFETIME = 8;

    private static final int TIMEOUT = 2;

    private final AgentContext local;
    private final long intervalNanos;
    private final Map<Long, Poll> polls = new LinkedHashMap<>();

    /**
     * A claim that a group's first node leads it.
     *
     * @param message the message to handle again on each confirmation, or null
     */
    public record Claim(
            long claimant, Descriptor group, @Nullable TreeMessage message) {
        boolean names(long id, long leader) {
            return group.group() == id && group.numberOf(leader) == 0;
        }
    }

    private static final class Poll {
        final long startedNanos;
        Claim claim;
        List<Contact> witnesses = List.of();
        Ids confirmed;
        long sentNanos;

        Poll(Claim claim, long startedNanos, long sentNanos) {
            this.claim = claim;
            this.confirmed = Ids.of(claim.claimant);
            this.startedNanos = startedNanos;
            this.sentNanos = sentNanos;
        }

        int count(List<Contact> among) {
            return (int) among.stream()
                    .mapToLong(Contact::id)
                    .distinct()
                    .filter(confirmed::contains)
                    .count();
        }
    }

    GroupPolls(AgentContext local, long intervalNanos) {
        this.local = local;
        this.intervalNanos = intervalNanos;
    }

    /**
     * Responds if the group is in this agent's chain.
     *
     * @param reach the highest level with a reachable leader; this agent names no leader of a unit above it
     */
    public static void respond(LocalGroups groups, int reach, TreeMessage.GroupRequest request, Reply reply) {
        for (Descriptor unit : groups.tree().chain()) {
            if (unit.group() == request.group()) {
                LocalGroup membership = groups.of(unit.group());
                Contact first = unit.node(0);
                long named = first == null || unit.level() > Math.max(0, reach) ? 0 : first.id();
                long leader = membership != null && membership.isLed()
                        ? membership.election().leader()
                        : named;
                reply.add(TreeCodec.wrap(new TreeMessage.GroupResponse(unit.group(), leader)));
            }
        }
    }

    /**
     * Returns whether enough witnesses have confirmed a claim; the claimant counts if it is one of them. If not, sends
     * requests to the others, unless it has just done so.
     */
    public boolean confirms(Claim claim, List<Contact> witnesses, int needed) {
        Poll poll = poll(claim);
        if (poll.count(witnesses) >= needed) {
            return true;
        }
        if (local.nowNanos() - poll.sentNanos >= intervalNanos / 2) {
            poll.sentNanos = local.nowNanos();
            poll.witnesses = List.copyOf(witnesses);
            Message request = TreeCodec.wrap(new TreeMessage.GroupRequest(claim.group.group()));
            witnesses.stream()
                    .filter(witness -> !poll.confirmed.contains(witness.id()))
                    .forEach(witness -> local.send(witness.address(), request));
            if (isOverdue(poll)) {
                local.refuse(claim.claimant, Refusal.GROUP);
            }
        }
        return false;
    }

    /** Returns how many of some agents have confirmed a claim so far. */
    public int count(Claim claim, List<Contact> among) {
        return poll(claim).count(among);
    }

    /** Returns whether a claimant's poll has had time to complete. */
    public boolean isOverdue(long claimant) {
        Poll poll = polls.get(claimant);
        return poll != null && !isExpired(poll) && isOverdue(poll);
    }

    private boolean isOverdue(Poll poll) {
        return local.nowNanos() - poll.startedNanos > TIMEOUT * intervalNanos;
    }

    private boolean isExpired(Poll poll) {
        return local.nowNanos() - poll.startedNanos > LIFETIME * intervalNanos;
    }

    private Poll poll(Claim claim) {
        polls.values().removeIf(this::isExpired);
        Poll poll = polls.get(claim.claimant);
        Contact leader = claim.group.node(0);
        if (poll == null || leader == null || !poll.claim.names(claim.group.group(), leader.id())) {
            poll = new Poll(claim, local.nowNanos(), poll == null ? local.nowNanos() - intervalNanos : poll.sentNanos);
            polls.put(claim.claimant, poll);
        }
        poll.claim = claim;
        if (polls.size() > POLLS_MAX) {
            polls.remove(polls.keySet().iterator().next());
        }
        return poll;
    }

    /** Records a response, and returns the claims that it confirms. */
    List<Claim> receive(TreeMessage.GroupResponse response, long from) {
        List<Claim> confirmed = new ArrayList<>();
        for (Poll poll : polls.values()) {
            if (poll.claim.names(response.group(), response.leader())
                    && !isExpired(poll)
                    && !poll.confirmed.contains(from)
                    && poll.confirmed.size() < Ids.MAX
                    && poll.witnesses.stream().anyMatch(witness -> witness.id() == from)) {
                poll.confirmed = poll.confirmed.with(from);
                confirmed.add(poll.claim);
            }
        }
        return confirmed;
    }
}
