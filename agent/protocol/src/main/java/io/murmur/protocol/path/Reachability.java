package io.murmur.protocol.path;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Address;
import org.jspecify.annotations.Nullable;

/**
 * How other agents reach this one. It is also the event that reports a change.
 *
 * @param address the address that the agent advertises
 * @param evidence why the agent is not reached directly, or null
 */
public record Reachability(
        Kind kind, Address address, @Nullable Evidence evidence) implements Event.Extended {
    /** The result of the last check. */
    public enum Kind {
        /** No witness has responded yet. */
        UNCHECKED,
        /** Any agent can send to the address. */
        DIRECT,
        /** The address is right, but a firewall admits only responses. */
        FILTERED,
        /** A relay forwards all datagrams. */
        RELAYED,
        /** Datagrams to the address do not arrive, and there is no relay. */
        UNREACHABLE
    }

    /**
     * What a witness reported in a failed check.
     *
     * @param witness the address at which it responded
     * @param advertised its own address. If that is another, this agent got no response there
     * @param observed the address from which it received this agent's requests
     */
    public record Evidence(Address witness, Address advertised, Address observed) {}
}
