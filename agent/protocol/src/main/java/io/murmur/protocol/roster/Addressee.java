package io.murmur.protocol.roster;

/**
 * A destination that names its agent. A pair key belongs to an address, and a relay could answer the greeting for one
 * itself. A host therefore relays such a datagram only under a key of this agent.
 */
public record Addressee(long id, Address address) implements Endpoint {}
