package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.TimerKinds;
import io.murmur.hierarchical.census.CensusHost;
import io.murmur.hierarchical.census.Censuses;
import io.murmur.hierarchical.voting.Decisions;
import io.murmur.hierarchical.wire.Family;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/** Dispatches an agent's inputs to the two kinds of voting, either of which may be absent. */
public final class VotingProtocols {
    private final AgentContext local;
    private final @Nullable Decisions decisions;
    private @Nullable Censuses censuses;

    VotingProtocols(AgentContext local, @Nullable Decisions decisions) {
        this.local = local;
        this.decisions = decisions;
    }

    @Nullable
    Decisions decisions() {
        return decisions;
    }

    @Nullable
    Censuses censuses() {
        return censuses;
    }

    void enableCensuses(CensusHost host) {
        censuses = new Censuses(local, host);
        censuses.start();
    }

    void start() {
        if (decisions != null) {
            decisions.start();
        }
        if (censuses != null) {
            censuses.start();
        }
    }

    void receive(Bytes body, long from, Reply reply) {
        if (decisions != null && (body.first() == Family.DECISION || body.first() == Family.COUNTERSIGNATURE)) {
            decisions.receive(body, from, reply);
        } else if (censuses != null && body.first() == Family.CENSUS) {
            censuses.receive(body, from, reply);
        }
    }

    void fire(long token) {
        if (censuses != null && Timer.kind(token) == TimerKinds.CENSUS) {
            censuses.fire(token);
        } else if (decisions != null) {
            decisions.fire(token);
        }
    }

    void onEntry(Entry entry) {
        if (decisions != null) {
            decisions.onEntry(entry);
        }
        if (censuses != null) {
            censuses.onEntry(entry);
        }
    }

    void onDropped(Entry entry) {
        if (decisions != null) {
            decisions.onDropped(entry);
        }
    }

    void settle() {
        if (decisions != null) {
            decisions.settle();
        }
    }
}
