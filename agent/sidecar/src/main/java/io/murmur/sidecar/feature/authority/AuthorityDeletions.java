package io.murmur.sidecar.feature.authority;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.kv.BatchDocuments.DeletedDocument;
import io.murmur.sidecar.feature.voting.VotingPreconditions;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Scan;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.ProofCheck;
import io.murmur.sidecar.trust.security.SealVerifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies and lists the tombstones with which the authority deletes owned keys, each encoded in hexadecimal. */
public record AuthorityDeletions(Node node, Authorities authorities) {
    /** For one request. Few, because their seals are verified on the event loop. */
    public static final int BATCH_MAX = 32;

    DeletedDocument apply(byte[] body) throws ApiException {
        if (node.config().ephemeral()) {
            throw ApiException.badRequest("a job cannot save the deletion: run the command at a lasting agent");
        }
        List<Entry> tombstones = new ArrayList<>();
        for (String line : new String(body, StandardCharsets.US_ASCII).split("\n", BATCH_MAX)) {
            Entry entry = line.length() % 2 == 0 && line.chars().allMatch(HexFormat::isHexDigit)
                    ? ProofCheck.entry(HexFormat.of().parseHex(line), new Hasher())
                    : null;
            if (entry == null || !entry.isForeignDeletion()) {
                throw ApiException.badRequest(
                        "the body must have 1 to " + BATCH_MAX + " lines, each the tombstone of an owned key");
            }
            VotingPreconditions.requireSigned(authorities.all(), key -> isSealedBy(key, entry));
            tombstones.add(entry);
        }
        if (tombstones.stream().map(this::stored).anyMatch(held -> held == null || !held.isTombstone())) {
            requireSupport();
        }
        AgentCalls.await(node.write(tombstones.getFirst().keyBytes(), tombstones.size(), 0, (agent, now) -> {
            agent.restore(now, tombstones);
            return true;
        }));
        if (!tombstones.stream().allMatch(each -> each.equals(stored(each)))) {
            throw new ApiException(
                    ProblemKind.BUSY, "a key was written meanwhile, or the signer's clock differs from this agent's");
        }
        AgentCalls.await(node.synced());
        return new DeletedDocument(tombstones.size(), false);
    }

    /** Returns whether a tombstone is from an authority. */
    public static boolean isSealedBy(Bytes authority, Entry tombstone) {
        return tombstone.isForeignDeletion() && new SealVerifier(new Hasher(), 1, authority::equals).genuine(tombstone);
    }

    private @Nullable Entry stored(Entry tombstone) {
        return node.view().state().get(tombstone.key());
    }

    /** An agent of 0.8 would keep the key, and report whoever sends it the tombstone as a forger. */
    private void requireSupport() throws ApiException {
        List<Member> peers = new ArrayList<>();
        node.view().roster().forEach(peers::add);
        peers.removeIf(
                member -> !member.status().live() || member.id() == node.self().id());
        List<Member> lacking = AgentCalls.await(node.channel().outdated(peers));
        if (!lacking.isEmpty()) {
            throw new ApiException(
                    ProblemKind.BUSY,
                    lacking.getFirst().name() + " runs release 0.8, or has not been heard yet: upgrade it, or retry");
        }
    }

    /** Returns some that the current authority has not sealed. */
    List<String> former() {
        long current = OwnerKey.idOf(authorities.current());
        return Scan.of(node.view().state().marked())
                .filter(entry -> entry.isForeignDeletion() && entry.owner() != current)
                .limit(32 * BATCH_MAX)
                .map(entry -> HexFormat.of().formatHex(entry.encode()))
                .toList();
    }
}
