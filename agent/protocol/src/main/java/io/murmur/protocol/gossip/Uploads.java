package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.HandoverMessage;
import io.murmur.protocol.wire.HandoverMessage.Answer;
import io.murmur.protocol.wire.UploadMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Has a lasting peer fetch a large value before its entry is written. An entry spreads faster than its bytes, so a
 * writer that died in between would leave the key with neither its old value nor the new one.
 */
public final class Uploads {
    /** A peer that fetches nothing for this many intervals loses its turn. */
    private static final int TURN_INTERVALS = 5;
    /** After this many refusals, the swarm counts as too full for both values. */
    private static final int REFUSALS_MAX = 8;

    private final Gossip gossip;
    private final AgentContext local;
    private final ContentIndex index;
    private final Map<Hash, Upload> open = new LinkedHashMap<>();

    private static final class Upload {
        final List<Address> refusers = new ArrayList<>();
        int number;
        int turn;
        long turnNanos;
        boolean stored;

        /** The last peer that has begun to fetch the value. */
        @Nullable
        Address fetcher;
    }

    Uploads(Gossip gossip, ContentIndex index) {
        this.index = index;
        this.gossip = gossip;
        this.local = gossip.local();
    }

    /** Returns whether a value may be written now. If not, asks a peer, whose response counts in the next call. */
    public boolean advance(Hash key, Scope scope, Hash content, int length, List<Address> seeds) {
        open.keySet().removeIf(each -> index.uploading(each) == null);
        Upload upload = open.computeIfAbsent(content, _ -> start());
        if (upload.stored || upload.refusers.size() >= REFUSALS_MAX || !isNeeded(key, scope)) {
            return true;
        }
        List<Address> peers = members(content);
        Scope reach = peers.isEmpty() ? Scope.SWARM : Scope.GROUP;
        boolean isJob = gossip.sync().ephemeralRules().reliesOnLasting() && scope == Scope.SWARM;
        if (peers.isEmpty() && scope == Scope.SWARM) {
            peers.addAll(isJob ? seeds : List.of());
            gossip.extension().links().remotePeers(REFUSALS_MAX).forEach(peer -> peers.add(peer.address()));
        }
        if (peers.isEmpty()) {
            return !isJob; // a lasting agent goes on writing while it is cut off
        }
        peers.removeAll(upload.refusers);
        if (peers.isEmpty()) {
            return true;
        }
        index.expect(content, length, true);
        long activeNanos = Math.max(upload.turnNanos, Objects.requireNonNull(index.find(content)).servedNanos);
        if (local.nowNanos() - activeNanos
                >= TURN_INTERVALS * local.timeoutNanos(gossip.settings().intervalNanos())) {
            upload.turn++;
            upload.turnNanos = local.nowNanos();
        }
        Address peer = peers.get(upload.turn % peers.size());
        DatagramWriter datagram = local.open(peer, reach);
        datagram.write(new UploadMessage(upload.number, content, length).wrap());
        datagram.write(new HandoverMessage.Request(upload.number, List.of()).wrap()); // all that 0.8 responds to
        local.sendRequest(peer, datagram);
        return false;
    }

    private Upload start() {
        Upload upload = new Upload();
        upload.number = (int) local.nonce();
        upload.turnNanos = local.nowNanos();
        return upload;
    }

    /** A lasting agent's first value of a key waits for no peer, because its loss destroys no other. */
    private boolean isNeeded(Hash key, Scope scope) {
        Entry previous = local.state().get(key);
        boolean replaces = previous != null
                && !previous.isTombstone()
                && !gossip.expiries().isExpired(previous);
        return scope != Scope.AGENT
                && !local.lifecycle().leaving()
                && (replaces
                        || gossip.sync().ephemeralRules().reliesOnLasting()
                        || !gossip.sync().hasSynchronised());
    }

    /** Returns the live members that may keep a value, in the order in which its readers ask. */
    private List<Address> members(Hash content) {
        boolean onlyJobs =
                local.isEphemeral() && !gossip.sync().ephemeralRules().reliesOnLasting();
        List<Member> members = local.roster()
                .select(member ->
                        member.id() != local.id() && member.status().live() && (onlyJobs || !member.ephemeral()));
        members.sort(Comparator.comparingLong(member -> Holders.distance(member.id(), content)));
        return new ArrayList<>(members.stream().map(Member::address).toList());
    }

    /**
     * Handles a response. An agent of 0.8 ignores the upload, and answers only the empty request beside it. That counts
     * as a refusal, or the write would wait for it in vain.
     */
    void onResponse(HandoverMessage.Response response, Address from) {
        List<Answer> answers = response.answers();
        for (Upload upload : open.values()) {
            if (upload.number != response.number() || upload.refusers.contains(from)) {
                continue;
            }
            if (answers.contains(Answer.LACKING)) {
                upload.fetcher = from;
            } else if (answers.contains(Answer.STORED)) {
                upload.stored = true;
            } else if (!answers.isEmpty() || !from.equals(upload.fetcher)) {
                upload.refusers.add(from);
            }
        }
    }
}
