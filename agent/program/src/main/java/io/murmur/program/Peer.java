package io.murmur.program;

/** Another agent, with its address. Only the {@link Context} and callbacks supply peers. Those with one id are equal. */
public interface Peer {
    /** Returns the agent's id, as 16 hexadecimal digits. */
    String id();
}
