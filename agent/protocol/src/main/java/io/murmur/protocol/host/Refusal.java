package io.murmur.protocol.host;

/** Why an agent refused what another one sent or claimed. The constants' names are exported as attribute values. */
public enum Refusal {
    /** The datagram's header names another sender than its envelope. */
    IMPERSONATION(true),
    /** An entry has an invalid seal. Honest members verify an entry before they forward it. */
    FORGED_ENTRY(true),
    /** An order that ends a group has a signature that is invalid. */
    FORGED_ORDER(true),
    /** A member that was reported as dead or gone responded to this agent's probe. */
    ACCUSATION(false),
    /** A member did not respond at the address that a claim or a query names. */
    ADDRESS(false),
    /** An agent with this agent's id did not prove its key. */
    DUPLICATE(false),
    /** A watermark is more recent than a correct clock allows. */
    WATERMARK(false),
    /** A term is higher than elections can have raised it. */
    TERM(false),
    /** Too few of its nodes confirm a group. */
    GROUP(false),
    /** The sender does not have the role that its message requires. */
    UNAUTHORISED(false),
    /** A greeting is malformed, outdated or unsolicited. */
    GREETING(false),
    /** Greetings or enrolments arrive faster than the agent handles them. */
    RATE(false),
    /** The agent has no passport. */
    NO_PASSPORT(false),
    /** The passport is of another authority or agent, was altered, or is not valid yet. */
    INVALID_PASSPORT(false),
    /** The passport and its grace period have expired. */
    EXPIRED_PASSPORT(false),
    /** The passport is revoked. */
    REVOKED(false),
    /** A join token is unknown, expired or used up. */
    JOIN_TOKEN(false),
    /** A change of the swarm's keys lacks the authority's signature. */
    KEY_CHANGE(false);

    private final boolean proof;

    Refusal(boolean proof) {
        this.proof = proof;
    }

    /** Returns whether no honest agent causes this, whatever the network and the clocks do. */
    public boolean provesFault() {
        return proof;
    }
}
