package io.murmur.voting;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.voting.census.CensusHost;
import io.murmur.voting.census.Censuses;
import org.jspecify.annotations.Nullable;

/** Dispatches an agent's inputs to the two kinds of voting, either of which may be absent. */
public final class VotingProtocols {
    private final AgentContext local;
    private final @Nullable Decisions decisions;
    private @Nullable Censuses censuses;

    public VotingProtocols(AgentContext local, @Nullable Decisions decisions) {
        this.local = local;
        this.decisions = decisions;
    }

    public @Nullable Decisions decisions() {
        return decisions;
    }

    public @Nullable Censuses censuses() {
        return censuses;
    }

    public void enableCensuses(CensusHost host) {
        censuses = new Censuses(local, host);
        censuses.start();
    }

    public void start() {
        if (decisions != null) {
            decisions.start();
        }
        if (censuses != null) {
            censuses.start();
        }
    }

    public void receive(Bytes body, long from, Reply reply) {
        if (decisions != null && (body.first() == Family.DECISION || body.first() == Family.COUNTERSIGNATURE)) {
            decisions.receive(body, from, reply);
        } else if (censuses != null && body.first() == Family.CENSUS) {
            censuses.receive(body, from, reply);
        }
    }

    public void fire(long token) {
        if (censuses != null && Timer.kind(token) == TimerKinds.CENSUS) {
            censuses.fire(token);
        } else if (decisions != null) {
            decisions.fire(token);
        }
    }

    public void onEntry(Entry entry) {
        if (decisions != null) {
            decisions.onEntry(entry);
        }
        if (censuses != null) {
            censuses.onEntry(entry);
        }
    }

    public void onDropped(Entry entry) {
        if (decisions != null) {
            decisions.onDropped(entry);
        }
    }

    public void afterInput() {
        if (decisions != null) {
            decisions.afterInput();
        }
    }
}
