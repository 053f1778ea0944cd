package io.murmur.hierarchical.values;

import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.wire.Family;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of {@link Family#VALUES}, and their codec. */
sealed interface ValueMessage {
    /** The maximum number of agents in a {@link Sample}. */
    int SAMPLE_MAX = 32;

    /** Asks an owner of expiring keys whether it is running. */
    record Probe() implements ValueMessage {}

    /** The response to a {@link Probe}. */
    record ProbeAck() implements ValueMessage {}

    /** Asks for some of the agents that the receiver knows. */
    record SampleRequest() implements ValueMessage {}

    /** The response to a {@link SampleRequest}. */
    record Sample(List<Contact> agents) implements ValueMessage {}

    default Message wrap() {
        RecordWriter to = new RecordWriter().u8(Family.VALUES);
        switch (this) {
            case Probe _ -> to.u8(1);
            case ProbeAck _ -> to.u8(2);
            case SampleRequest _ -> to.u8(3);
            case Sample(List<Contact> agents) -> {
                to.u8(4).u8(agents.size());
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
            case 1 -> new Probe();
            case 2 -> new ProbeAck();
            case 3 -> new SampleRequest();
            case 4 -> {
                int count = from.u8();
                from.check(count <= SAMPLE_MAX);
                yield new Sample(from.list(count, ValueMessage::contact));
            }
            default -> null;
        };
        return from.isComplete() ? message : null;
    }

    private static Contact contact(RecordReader from) {
        long id = from.u64();
        from.check(id != 0);
        return new Contact(id == 0 ? 1 : id, new Address(from.u64(), from.u64(), from.u16()));
    }
}
