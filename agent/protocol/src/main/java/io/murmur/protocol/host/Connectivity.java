package io.murmur.protocol.host;

/** What membership and the tree need to know about the paths to this agent. */
public interface Connectivity {
    /** The host promises that all agents reach each other. */
    Connectivity ASSUMED = new Connectivity() {};

    /** Returns whether members can be taken to receive at the addresses that they advertise. */
    default boolean isAssumed() {
        return true;
    }

    /** Returns whether other agents cannot reach this one. Their silence then says nothing about them. */
    default boolean isUnreachable() {
        return false;
    }

    /** Called when another agent suspects this one. */
    default void onSuspected() {}
}
