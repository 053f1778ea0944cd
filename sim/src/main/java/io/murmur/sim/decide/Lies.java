package io.murmur.sim.decide;

/** The behaviours of Byzantine voters. */
public enum Lies {
    /** Runs two instances under one identity, each talking to half of the voters. */
    EQUIVOCATE,
    /** Sends nothing. */
    SILENT,
    /** Sends its own messages to only some of the voters. */
    HIDE,
    /** Also votes in the names of others, signing with its own key. */
    FORGE,
    /** Also resends old messages of others. */
    REPLAY
}
