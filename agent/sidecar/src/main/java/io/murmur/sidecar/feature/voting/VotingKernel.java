package io.murmur.sidecar.feature.voting;

import io.murmur.config.Config;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.sidecar.host.node.Protocols;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.roll.AgentCensusHost;
import io.murmur.sidecar.trust.security.PostQuantumKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.Decider;
import io.murmur.voting.Decisions;
import io.murmur.voting.chain.DecisionSettings;

/** Adds voting and the census to an agent whose swarm has an authority, and publishes their state on a board. */
public record VotingKernel(DecisionBoard board, Authorities authorities) implements Protocols {
    @Override
    public Extension.Factory extension(Config config, Store store) {
        if (config.security().authority().isEmpty()) {
            return BASIC.extension(config, store);
        }
        VoteSignatures signatures = new VoteSignatures();
        return local -> {
            Decisions decisions = new Decisions(
                            local,
                            DecisionSettings.LOCAL,
                            store.owner(),
                            signatures,
                            authorities.current(),
                            store.decisions())
                    .trusting(authorities.all())
                    .countersigningWith(new PostQuantumKey(store.owner()));
            Extension extension =
                    config.factory().extension(local, KnownTree.NONE, store.elections(), ValueInterner.NONE, decisions);
            ((Decider) extension)
                    .enableCensuses(new AgentCensusHost(
                            store.owner(), authorities, signatures, store.decisions(), board.censuses()));
            return extension;
        };
    }

    @Override
    public void publish(Agent agent) {
        board.refresh(agent);
    }
}
