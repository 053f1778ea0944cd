package io.murmur.hierarchical.query.values;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of {@link Family#VALUES}, and their codec. A response echoes its request's number. */
sealed interface ValueMessage {
    /** The maximum number of agents in a {@link Sample}. */
    int SAMPLE_MAX = 32;

    /** Asks an owner of expiring keys whether it is running. */
    record Probe(long number) implements ValueMessage {}

    /** The response to a {@link Probe}. */
    record ProbeAck(long number) implements ValueMessage {}

    /** Asks for some of the agents that the receiver knows. */
    record SampleRequest(long number) implements ValueMessage {}

    /** The response to a {@link SampleRequest}. */
    record Sample(long number, List<Contact> agents) implements ValueMessage {}

    default Message wrap() {
        RecordWriter to = new RecordWriter().u8(Family.VALUES);
        switch (this) {
            case Probe(long number) -> to.u8(1).u64(number);
            case ProbeAck(long number) -> to.u8(2).u64(number);
            case SampleRequest(long number) -> to.u8(3).u64(number);
            case Sample(long number, List<Contact> agents) -> {
                to.u8(4).u64(number).u8(agents.size());
                for (Contact agent : agents) {
                    Address at = agent.address();
                    to.u64(agent.id()).u64(at.high()).u64(at.low()).u16(at.port());
                }
            }
        }
        return new Message.Extension(to.toBytes());
    }

    /** Decodes a message, or returns null if the bytes are malformed. */
    static @Nullable ValueMessage read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == Family.VALUES);
        ValueMessage message = switch (from.u8()) {
            case 1 -> new Probe(from.u64());
            case 2 -> new ProbeAck(from.u64());
            case 3 -> new SampleRequest(from.u64());
            case 4 -> {
                long number = from.u64();
                int count = from.u8();
                from.check(count <= SAMPLE_MAX);
                yield new Sample(number, from.list(count, Contact::read));
            }
            default -> null;
        };
        return from.ifComplete(message);
    }
}
