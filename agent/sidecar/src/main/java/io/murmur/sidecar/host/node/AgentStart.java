package io.murmur.sidecar.host.node;

import io.murmur.config.Config;
import io.murmur.config.Config.Signatures;
import io.murmur.config.HeapShares;
import io.murmur.protocol.agent.Identity;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.host.Transitions;
import io.murmur.protocol.host.Verifier;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.host.store.RestoredState;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.trust.pair.Admission;
import io.murmur.sidecar.trust.security.BatchSigner;
import io.murmur.sidecar.trust.security.SealVerifier;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.List;

/**
 * Builds and starts a node's agent from its configuration and restored state.
 *
 * @param extension creates the protocol that runs alongside gossip
 */
record AgentStart(Config config, Store store, NettyHost host, Admission admission, Extension.Factory extension) {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.node.AgentStart");

    /** The cache must hold what the {@link SealWorker} verifies in advance. */
    private static final int SIGNATURES_MIN = 1_024;

    /** Returns the agent's own member record. */
    Member self(Address address, long incarnation) {
        Zone zone = new Zone(config.agent().zone());
        return new Member(store.owner().id(), address, incarnation, Status.ALIVE, Node.name(config), zone);
    }

    /** Creates and starts the agent, replacing any previous one. Runs on the event loop. */
    void start(Member self, RestoredState restored, SeedList seeds, AdvertisedAddress address) {
        Hasher hasher = new Hasher();
        HeapShares heap = HeapShares.of(config);
        Limits limits = config.settings().limits();
        boolean signed = config.security().signatures() == Signatures.ED25519;
        Signer signer = signed ? signer() : content -> new byte[0];
        int signatures = Math.max(SIGNATURES_MIN, heap.seals(config.caches().verified()));
        Verifier verifier = signed ? new SealVerifier(hasher, signatures, admission::isAuthority) : entry -> true;
        RecentEntries entries =
                new RecentEntries(hasher, limits, config.caches().decoded());
        Toolkit tools = new Toolkit(hasher, entries, Transitions.COMPUTED, verifier);
        long seed = new SecureRandom().nextLong();
        Identity identity = new Identity(self, signer, seed, restored.lastVersion());
        long foreign = restored.entries().stream()
                .filter(entry -> !verifier.isAuthorised(entry))
                .count();
        if (foreign > 0) {
            LOG.log(
                    Level.WARNING,
                    "dropped {0} saved entries whose authors are not among the writers of their keys",
                    foreign);
        }
        State state = state(restored, heap.entries(), false, verifier).collect(restored.watermark());
        State home = state(restored, heap.home(), true, verifier);
        host.start(identity, config, tools, state, home, seeds, address, restored, extension);
    }

    private Signer signer() {
        return config.security().sharesSeals() ? new BatchSigner(store.owner()) : store.owner();
    }

    /**
     * Returns the entire saved state, even if the limits have been lowered since. Omits entries under an owned key
     * whose author is not one of its writers, which earlier releases accepted, or a former authority. The next save removes those from disk.
     */
    static State state(RestoredState restored, Limits limits, boolean home, Verifier verifier) {
        List<Entry> entries = restored.entries().stream()
                .filter(entry -> (entry.scope() == Scope.AGENT) == home && verifier.isAuthorised(entry))
                .toList();
        return State.empty(limits).join(State.of(entries));
    }
}
