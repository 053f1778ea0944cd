package io.murmur.voting.voter;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.voting.chain.VoterDirectory;
import io.murmur.voting.proof.DecisionCodec;
import io.murmur.voting.proof.DecisionCodec.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Buffers messages to other voters until the end of an input, then packs them into as few datagrams as possible. */
final class Outbox {
    private final AgentContext local;
    private final Map<Integer, List<Message>> messages = new TreeMap<>();

    Outbox(AgentContext local) {
        this.local = local;
    }

    void add(int voter, Content content) {
        messages.computeIfAbsent(voter, _ -> new ArrayList<>())
                .add(new Message.Extension(DecisionCodec.write(content)));
    }

    /** Sends all messages. Those that are lost or rate-limited are recovered by retransmission. */
    void flush(VoterDirectory voters) {
        messages.forEach((voter, each) -> {
            Address address = voters.address(voter);
            if (address != null) {
                send(address, each);
            }
        });
        messages.clear();
    }

    private void send(Address to, List<Message> each) {
        DatagramWriter datagram = local.open(to, Scope.SWARM);
        for (Message message : each) {
            if (!datagram.write(message)) {
                local.send(to, datagram);
                datagram = local.open(to, Scope.SWARM);
                datagram.write(message);
            }
        }
        local.send(to, datagram);
    }
}
