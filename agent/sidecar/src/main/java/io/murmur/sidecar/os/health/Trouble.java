package io.murmur.sidecar.os.health;

/** A kind of health problem of a running agent. Each is either active or not. */
public enum Trouble {
    /** The agent cannot persist its state. */
    STORE(true),
    /** The agent's clock is skewed too far from those of the other members. */
    CLOCK(false),
    /** The agent repeatedly gets no CPU for a long time. */
    OVERLOAD(true),
    /** Writes at this agent keep waiting for the other agents to apply the earlier ones. */
    THROTTLED(true),
    /** Another agent has the same key pair. One of the two goes silent, and its lifecycle state makes it not ready. */
    IDENTITY(true),
    /** The agent is at or near its memory limits. */
    MEMORY(true),
    /** The agent has refused entries of its peers for lack of room, and has yet to catch up. */
    INCOMPLETE(false),
    /** The agent lacks large values that no peer supplies, or that do not fit. */
    VALUES(true),
    /** The swarm has all or nearly all the counters that it may have. */
    COUNTERS(true),
    /** The swarm is nearly full, and keeps tombstones that an absent member or group lacks. */
    RETENTION(true),
    /** The agent collects tombstones for lack of room, and so keeps the swarm's horizon short. */
    HORIZON(true),
    /** The agent discarded values after an absence beyond the horizon, and can still restore them. */
    DISCARDED(true),
    /** Datagrams arrive that none of the agent's keys decrypts. */
    KEY(true),
    /** No seed has responded yet. */
    SEEDS(true),
    /** The swarm is busy, and has deferred this new agent's join. */
    WAITING(true),
    /** All other members that the agent knows are dead. */
    ISOLATED(true),
    /** Members cannot reach the advertised address, and none relays. */
    ADDRESS(true),
    /** Telemetry exports fail. */
    TELEMETRY(true),
    /** The passport file contains no passport that is currently valid for this agent. */
    PASSPORT(true),
    /** The agent cannot exchange its join token for a passport, or cannot renew that passport. */
    ENROLMENT(true),
    /** The issuer's delegation is invalid or revoked, or expires soon. */
    DELEGATION(true),
    /** The issuer cannot write its tokens or enrolments. */
    ISSUER(true),
    /** A long-lived join token, or a long-lived passport that the authority signed, expires soon. */
    RENEWAL(true),
    /** The API's token file is invalid. */
    TOKENS(true),
    /** The API's certificate expires soon, or its files are invalid. */
    CERTIFICATE(true),
    /** The ledger is not founded, or a shard lacks a leader, a member or space. Gossip is unaffected. */
    LEDGER(true),
    /** The agent cannot open the TCP port for teams' jobs. */
    GATEWAY(true),
    /** The audit log cannot be written. */
    AUDIT(true),
    /** The API has closed connections, because their output was unread or direct memory ran out. */
    BUFFERS(true),
    /** The voters cannot decide. Gossip and the ledger are unaffected. */
    QUORUM(true),
    /** The roll file is invalid, or the native library for ballots does not load. */
    CENSUS(true),
    /** The swarm has both flat agents and a tree. */
    TOPOLOGY(true),
    /** The agent lacks a key that the swarm has distributed, or cannot save a change of keys. */
    KEYRING(true),
    /** The agent cannot load {@code security.authority}, or cannot follow the replacement of the authority. */
    AUTHORITY(true),
    /** Groups of the tree are lost, so answers about the swarm are partial. */
    LOST(true),
    /** The agent is in no group, or cannot reach the leader of the swarm. */
    TREE(true),
    /** Another member has provably sent forged data. */
    MEMBER(true),
    /** Other agents refuse this one, because its passport is missing, expired or revoked. */
    ADMISSION(false),
    /** The agent has no capacity for another revocation. */
    REVOCATIONS(true),
    /** The program of an embedded agent has failed, or is blocked. The agent itself is unaffected. */
    PROGRAM(false);

    private final boolean ready;

    Trouble(boolean ready) {
        this.ready = ready;
    }

    /** Returns whether an agent with this trouble can still serve its application. */
    public boolean ready() {
        return ready;
    }
}
