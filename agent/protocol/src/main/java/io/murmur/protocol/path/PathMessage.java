package io.murmur.protocol.path;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of {@link Family#PATH}. Each travels alone, and a response returns the way its request came. */
public sealed interface PathMessage {
    int REQUEST = 1;
    int RESPONSE = 2;

    /** The maximum length of a list of addresses. */
    int ADDRESSES_MAX = 6;

    /**
     * Asks for a response.
     *
     * @param slot the relay slot that the sender has or would like, or 0 for none
     * @param candidates the addresses to dial back: the first with the nonce, the next with the nonce plus 1, and so on
     */
    record Request(long nonce, int slot, List<Address> candidates) implements PathMessage {
        Request(long nonce) {
            this(nonce, 0, List.of());
        }
    }

    /**
     * Responds to a request.
     *
     * @param slot the relay slot that is granted, or 0 for none
     * @param observed the source address of the request
     * @param advertised the responder's address
     * @param others further addresses at which to find a witness or a relay
     */
    record Response(long nonce, int slot, Address observed, Address advertised, List<Address> others)
            implements PathMessage {}

    default Message.Extension wrap() {
        RecordWriter to = new RecordWriter().u8(Family.PATH);
        List<Address> list = switch (this) {
            case Request request -> {
                to.u8(REQUEST).u64(request.nonce).u16(request.slot);
                yield request.candidates;
            }
            case Response response -> {
                to.u8(RESPONSE).u64(response.nonce).u16(response.slot);
                to.address(response.observed).address(response.advertised);
                yield response.others;
            }
        };
        to.u8(list.size());
        list.forEach(to::address);
        return new Message.Extension(to.toBytes());
    }

    /** Returns the message in an extension's body, or null if it is malformed or of an unknown kind. */
    static @Nullable PathMessage read(Bytes body) {
        RecordReader from = new RecordReader(body);
        from.check(from.u8() == Family.PATH);
        PathMessage message = switch (from.u8()) {
            case REQUEST -> new Request(from.u64(), from.u16(), addresses(from));
            case RESPONSE -> new Response(from.u64(), from.u16(), from.address(), from.address(), addresses(from));
            default -> null;
        };
        from.bytes(from.remaining()); // the fields of later releases
        return from.ifComplete(message);
    }

    private static List<Address> addresses(RecordReader from) {
        int count = from.u8();
        from.check(count <= ADDRESSES_MAX);
        return from.list(count, RecordReader::address);
    }

    /** Sends this message, whatever the agent's send budget. Even a silent agent needs a path to its duplicate. */
    default void send(AgentContext local, Address to, boolean relayed) {
        Route route = new Route(to, relayed);
        DatagramWriter datagram = local.open(route);
        datagram.write(wrap());
        local.host().send(route, datagram);
    }
}
