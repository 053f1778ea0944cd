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
 * check per claimant, so a liar neither displaces the checks of others nor multiplies the requests.
 */
public final class LeaderChecks {
    /** The maximum number of nodes of one descriptor that are asked. */
    public static final int WITNESSES_MAX = 7;

    private static final int CHECKS_MAX = 128;
    /** A check's lifetime, and the time after which it counts as failed, in report intervals. */
    private static final int LIFETIME = 8;

    private static final int TIMEOUT = 2;

    private final AgentContext local;
    private final long intervalNanos;
    private final Map<Long, Check> checks = new LinkedHashMap<>();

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

    private static final class Check {
        final long startedNanos;
        Claim claim;
        List<Contact> witnesses = List.of();
        Ids confirmed;
        long sentNanos;

        Check(Claim claim, long startedNanos, long sentNanos) {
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

    LeaderChecks(AgentContext local, long intervalNanos) {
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
        Check check = check(claim);
        if (check.count(witnesses) >= needed) {
            return true;
        }
        if (local.nowNanos() - check.sentNanos >= intervalNanos / 2) {
            check.sentNanos = local.nowNanos();
            check.witnesses = List.copyOf(witnesses);
            Message request = TreeCodec.wrap(new TreeMessage.GroupRequest(claim.group.group()));
            witnesses.stream()
                    .filter(witness -> !check.confirmed.contains(witness.id()))
                    .forEach(witness -> local.send(witness.address(), request));
            if (isOverdue(check)) {
                local.refuse(claim.claimant, Refusal.GROUP);
            }
        }
        return false;
    }

    /** Returns how many of some agents have confirmed a claim so far. */
    public int count(Claim claim, List<Contact> among) {
        return check(claim).count(among);
    }

    /** Returns whether a claimant's check has had time to complete. */
    public boolean isOverdue(long claimant) {
        Check check = checks.get(claimant);
        return check != null && !isExpired(check) && isOverdue(check);
    }

    private boolean isOverdue(Check check) {
        return local.nowNanos() - check.startedNanos > TIMEOUT * intervalNanos;
    }

    private boolean isExpired(Check check) {
        return local.nowNanos() - check.startedNanos > LIFETIME * intervalNanos;
    }

    private Check check(Claim claim) {
        checks.values().removeIf(this::isExpired);
        Check check = checks.get(claim.claimant);
        Contact leader = claim.group.node(0);
        if (check == null || leader == null || !check.claim.names(claim.group.group(), leader.id())) {
            check = new Check(
                    claim, local.nowNanos(), check == null ? local.nowNanos() - intervalNanos : check.sentNanos);
            checks.put(claim.claimant, check);
        }
        check.claim = claim;
        if (checks.size() > CHECKS_MAX) {
            checks.remove(checks.keySet().iterator().next());
        }
        return check;
    }

    /** Records a response, and returns the claims that it confirms. */
    List<Claim> receive(TreeMessage.GroupResponse response, long from) {
        List<Claim> confirmed = new ArrayList<>();
        for (Check check : checks.values()) {
            if (check.claim.names(response.group(), response.leader())
                    && !isExpired(check)
                    && !check.confirmed.contains(from)
                    && check.confirmed.size() < Ids.MAX
                    && check.witnesses.stream().anyMatch(witness -> witness.id() == from)) {
                check.confirmed = check.confirmed.with(from);
                confirmed.add(check.claim);
            }
        }
        return confirmed;
    }
}
