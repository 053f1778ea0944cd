package io.murmur.voting;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.DatagramReader;
import org.jspecify.annotations.Nullable;

/** The extension of an agent that only votes. */
public final class VotingExtension implements Extension, Decider {
    private final VotingProtocols voting;

    public VotingExtension(AgentContext local, @Nullable Decisions decisions) {
        voting = new VotingProtocols(local, decisions);
    }

    @Override
    public VotingProtocols voting() {
        return voting;
    }

    @Override
    public void start() {
        voting.start();
    }

    @Override
    public void onEntryApplied(Entry entry) {
        voting.onEntry(entry);
    }

    @Override
    public void dropped(Entry entry) {
        voting.onDropped(entry);
    }

    @Override
    public void receive(int index, DatagramReader datagram, Reply reply) {
        voting.receive(datagram.body(index), datagram.sender(), reply);
    }

    @Override
    public void fire(long token) {
        voting.fire(token);
    }

    @Override
    public void afterInput() {
        voting.afterInput();
    }
}
