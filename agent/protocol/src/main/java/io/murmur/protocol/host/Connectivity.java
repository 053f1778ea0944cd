package io.murmur.protocol.host;

import io.murmur.protocol.roster.Address;
import org.jspecify.annotations.Nullable;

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

    /** Returns this agent's relay, or another agent that its witnesses have named, or null. */
    default @Nullable Address contact() {
        return null;
    }

    /** Called when another agent suspects this one. */
    default void onSuspected() {}
}
