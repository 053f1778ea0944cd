package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.voting.Decisions;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;

/** The protocol extension for a flat swarm with voting. Forwards every input to {@link Decisions}. */
public final class FlatSwarm implements Extension, Decider {
    private final Decisions decisions;

    public FlatSwarm(Decisions decisions) {
        this.decisions = decisions;
    }

    @Override
    public Decisions decisions() {
        return decisions;
    }

    @Override
    public void start() {
        decisions.start();
    }

    @Override
    public void onEntryApplied(Entry entry) {
        decisions.onEntry(entry);
    }

    @Override
    public void dropped(Entry entry) {
        decisions.onDropped(entry);
    }

    @Override
    public void receive(Bytes body, DatagramReader datagram, Reply reply) {
        decisions.receive(body, datagram.sender(), reply);
    }

    @Override
    public void fire(long token) {
        decisions.fire(token);
    }

    @Override
    public void settle() {
        decisions.settle();
    }
}
