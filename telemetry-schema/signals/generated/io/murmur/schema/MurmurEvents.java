package io.murmur.schema;

import io.opentelemetry.api.logs.LogRecordBuilder;
import io.opentelemetry.api.logs.Logger;
import java.util.List;

/** Events, and builders that take their required attributes. Generated from the registry; do not edit. */
public final class MurmurEvents {
    /** The agent's local health score changed. */
    public static final Signal.Event AGENT_AWARENESS_CHANGE = new Signal.Event(
            "murmur.agent.awareness_change",
            "The agent's local health score changed.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.AGENT_AWARENESS_SCORE, Requirement.REQUIRED)));

    /** The agent incremented its incarnation to refute a report that it was suspect or dead. */
    public static final Signal.Event AGENT_REFUTATION = new Signal.Event(
            "murmur.agent.refutation",
            "The agent incremented its incarnation to refute a report that it was suspect or dead.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.AGENT_INCARNATION, Requirement.REQUIRED)));

    /** The agent's lifecycle state changed. */
    public static final Signal.Event AGENT_STATE_CHANGE = new Signal.Event(
            "murmur.agent.state_change",
            "The agent's lifecycle state changed.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.AGENT_STATE, Requirement.REQUIRED)));

    /** Another agent with the same identity key appeared or disappeared. */
    public static final Signal.Event AGENT_TWIN = new Signal.Event(
            "murmur.agent.twin",
            "Another agent with the same identity key appeared or disappeared.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.TWIN_STATE, Requirement.REQUIRED)));

    /** The agent abandoned its parent unit, which did not elect a leader in time. */
    public static final Signal.Event GROUP_ABANDONMENT = new Signal.Event(
            "murmur.group.abandonment",
            "The agent abandoned its parent unit, which did not elect a leader in time.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** The agent moved to another group. */
    public static final Signal.Event GROUP_CHANGE = new Signal.Event(
            "murmur.group.change",
            "The agent moved to another group.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_PREVIOUS_ID, Requirement.CONDITIONALLY_REQUIRED)));

    /** The agent dissolved the top unit that it leads, which had a single group. */
    public static final Signal.Event GROUP_DISSOLUTION = new Signal.Event(
            "murmur.group.dissolution",
            "The agent dissolved the top unit that it leads, which had a single group.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** The agent split the group that it leads in two. */
    public static final Signal.Event GROUP_DIVISION = new Signal.Event(
            "murmur.group.division",
            "The agent split the group that it leads in two.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_SIZE, Requirement.REQUIRED)));

    /** A group in the unit that the agent leads timed out. */
    public static final Signal.Event GROUP_LOSS = new Signal.Event(
            "murmur.group.loss",
            "A group in the unit that the agent leads timed out.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** The agent merged the group that it leads (the previous group) into another. */
    public static final Signal.Event GROUP_MERGER = new Signal.Event(
            "murmur.group.merger",
            "The agent merged the group that it leads (the previous group) into another.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_PREVIOUS_ID, Requirement.REQUIRED)));

    /** The agent was elected leader of a group. */
    public static final Signal.Event LEADER_ELECTION = new Signal.Event(
            "murmur.leader.election",
            "The agent was elected leader of a group.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ELECTION_TERM, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** The agent began a generation as the swarm's leader. */
    public static final Signal.Event LEADER_GENERATION = new Signal.Event(
            "murmur.leader.generation",
            "The agent began a generation as the swarm's leader.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.SWARM_GENERATION, Requirement.REQUIRED)));

    /** The agent stepped down as the leader of a group. */
    public static final Signal.Event LEADER_RESIGNATION = new Signal.Event(
            "murmur.leader.resignation",
            "The agent stepped down as the leader of a group.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ELECTION_TERM, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.LEADER_RESIGNATION_REASON, Requirement.REQUIRED)));

    /** A dead or departed member was removed from the roster. */
    public static final Signal.Event MEMBER_REMOVAL = new Signal.Event(
            "murmur.member.removal",
            "A dead or departed member was removed from the roster.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_NAME, Requirement.RECOMMENDED)));

    /** A member's state changed. */
    public static final Signal.Event MEMBER_STATE_CHANGE = new Signal.Event(
            "murmur.member.state_change",
            "A member's state changed.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.MEMBER_PREVIOUS_STATE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.MEMBER_STATE, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_NAME, Requirement.RECOMMENDED)));

    /** The agent detected a pattern of collective behaviour in the swarm. */
    public static final Signal.Event SWARM_PATTERN = new Signal.Event(
            "murmur.swarm.pattern",
            "The agent detected a pattern of collective behaviour in the swarm.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PATTERN_AGENTS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PATTERN_KIND, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PATTERN_SUBJECT, Requirement.CONDITIONALLY_REQUIRED)));

    static final List<Signal.Event> ALL = List.of(
            AGENT_AWARENESS_CHANGE,
            AGENT_REFUTATION,
            AGENT_STATE_CHANGE,
            AGENT_TWIN,
            GROUP_ABANDONMENT,
            GROUP_CHANGE,
            GROUP_DISSOLUTION,
            GROUP_DIVISION,
            GROUP_LOSS,
            GROUP_MERGER,
            LEADER_ELECTION,
            LEADER_GENERATION,
            LEADER_RESIGNATION,
            MEMBER_REMOVAL,
            MEMBER_STATE_CHANGE,
            SWARM_PATTERN);

    private MurmurEvents() {}

    /** The agent's local health score changed. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder agentAwarenessChange(Logger logger, long agentAwarenessScore) {
        return logger.logRecordBuilder()
                .setEventName(AGENT_AWARENESS_CHANGE.name())
                .setAttribute(MurmurAttributes.AGENT_AWARENESS_SCORE, agentAwarenessScore);
    }

    /** The agent incremented its incarnation to refute a report that it was suspect or dead. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder agentRefutation(Logger logger, long agentIncarnation) {
        return logger.logRecordBuilder()
                .setEventName(AGENT_REFUTATION.name())
                .setAttribute(MurmurAttributes.AGENT_INCARNATION, agentIncarnation);
    }

    /** The agent's lifecycle state changed. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder agentStateChange(Logger logger, MurmurAttributes.AgentState agentState) {
        return logger.logRecordBuilder()
                .setEventName(AGENT_STATE_CHANGE.name())
                .setAttribute(MurmurAttributes.AGENT_STATE, agentState.value());
    }

    /** Another agent with the same identity key appeared or disappeared. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder agentTwin(Logger logger, MurmurAttributes.TwinState twinState) {
        return logger.logRecordBuilder()
                .setEventName(AGENT_TWIN.name())
                .setAttribute(MurmurAttributes.TWIN_STATE, twinState.value());
    }

    /** The agent abandoned its parent unit, which did not elect a leader in time. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupAbandonment(Logger logger, String groupId, long groupLevel) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_ABANDONMENT.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** The agent moved to another group. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupChange(Logger logger, String groupId, long groupLevel) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_CHANGE.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** The agent dissolved the top unit that it leads, which had a single group. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupDissolution(Logger logger, String groupId, long groupLevel) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_DISSOLUTION.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** The agent split the group that it leads in two. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupDivision(Logger logger, String groupId, long groupLevel, long groupSize) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_DIVISION.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel)
                .setAttribute(MurmurAttributes.GROUP_SIZE, groupSize);
    }

    /** A group in the unit that the agent leads timed out. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupLoss(Logger logger, String groupId, long groupLevel) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_LOSS.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** The agent merged the group that it leads (the previous group) into another. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupMerger(Logger logger, String groupId, long groupLevel, String groupPreviousId) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_MERGER.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel)
                .setAttribute(MurmurAttributes.GROUP_PREVIOUS_ID, groupPreviousId);
    }

    /** The agent was elected leader of a group. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder leaderElection(Logger logger, long electionTerm, String groupId, long groupLevel) {
        return logger.logRecordBuilder()
                .setEventName(LEADER_ELECTION.name())
                .setAttribute(MurmurAttributes.ELECTION_TERM, electionTerm)
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** The agent began a generation as the swarm's leader. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder leaderGeneration(Logger logger, String groupId, long groupLevel, long swarmGeneration) {
        return logger.logRecordBuilder()
                .setEventName(LEADER_GENERATION.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel)
                .setAttribute(MurmurAttributes.SWARM_GENERATION, swarmGeneration);
    }

    /** The agent stepped down as the leader of a group. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder leaderResignation(Logger logger, long electionTerm, String groupId, long groupLevel, MurmurAttributes.LeaderResignationReason leaderResignationReason) {
        return logger.logRecordBuilder()
                .setEventName(LEADER_RESIGNATION.name())
                .setAttribute(MurmurAttributes.ELECTION_TERM, electionTerm)
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel)
                .setAttribute(MurmurAttributes.LEADER_RESIGNATION_REASON, leaderResignationReason.value());
    }

    /** A dead or departed member was removed from the roster. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder memberRemoval(Logger logger, String peerId) {
        return logger.logRecordBuilder()
                .setEventName(MEMBER_REMOVAL.name())
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** A member's state changed. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder memberStateChange(Logger logger, MurmurAttributes.MemberState memberState, String peerId) {
        return logger.logRecordBuilder()
                .setEventName(MEMBER_STATE_CHANGE.name())
                .setAttribute(MurmurAttributes.MEMBER_STATE, memberState.value())
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** The agent detected a pattern of collective behaviour in the swarm. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder swarmPattern(Logger logger, long patternAgents, MurmurAttributes.PatternKind patternKind) {
        return logger.logRecordBuilder()
                .setEventName(SWARM_PATTERN.name())
                .setAttribute(MurmurAttributes.PATTERN_AGENTS, patternAgents)
                .setAttribute(MurmurAttributes.PATTERN_KIND, patternKind.value());
    }
}
