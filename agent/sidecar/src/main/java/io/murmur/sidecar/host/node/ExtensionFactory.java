package io.murmur.sidecar.host.node;

import io.murmur.config.Config;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.trust.authority.AuthorityKey;
import io.murmur.sidecar.trust.roll.AgentCensusHost;
import io.murmur.sidecar.trust.roll.CensusBoard;
import io.murmur.sidecar.trust.security.PostQuantumKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.Decider;
import io.murmur.voting.Decisions;
import io.murmur.voting.census.CensusHost;
import io.murmur.voting.chain.DecisionSettings;
import org.jspecify.annotations.Nullable;

/** Creates the configured extension with the agent's data directory and keys. */
final class ExtensionFactory {
    private final Store store;
    private final VoteSignatures signatures = new VoteSignatures();
    private final Bytes authority;

    private ExtensionFactory(Store store, Bytes authority) {
        this.store = store;
        this.authority = authority;
    }

    static Extension.Factory of(Config config, Store store, DecisionBoard board) {
        String authority = config.security().authority();
        if (authority.isEmpty()) {
            return local -> extension(config, store, local, null);
        }
        ExtensionFactory deciding = new ExtensionFactory(store, AuthorityKey.read(authority));
        return local -> {
            Extension extension = extension(config, store, local, deciding.decisions(local));
            ((Decider) extension).enableCensuses(deciding.censusHost(board.censuses()));
            return extension;
        };
    }

    private static Extension extension(Config config, Store store, AgentContext local, @Nullable Decisions decisions) {
        return config.factory().extension(local, KnownTree.NONE, store.elections(), ValueInterner.NONE, decisions);
    }

    private CensusHost censusHost(CensusBoard board) {
        return new AgentCensusHost(store.owner(), authority, signatures, store.decisions(), board);
    }

    private Decisions decisions(AgentContext local) {
        return new Decisions(local, DecisionSettings.LOCAL, store.owner(), signatures, authority, store.decisions())
                .countersigningWith(new PostQuantumKey(store.owner()));
    }
}
