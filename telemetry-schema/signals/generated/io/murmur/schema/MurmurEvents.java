package io.murmur.schema;

import io.opentelemetry.api.logs.LogRecordBuilder;
import io.opentelemetry.api.logs.Logger;
import java.util.List;

/** All events, and emitters that ask for what each must carry. Generated from the registry: change that. */
public final class MurmurEvents {
    /** The agent finds itself slower or faster than before. */
    public static final Signal.Event AGENT_AWARENESS_CHANGE = new Signal.Event(
            "murmur.agent.awareness_change",
            "The agent finds itself slower or faster than before.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.AGENT_AWARENESS_SCORE, Requirement.REQUIRED)));

    /** The agent refuted a claim against it by raising its incarnation. */
    public static final Signal.Event AGENT_REFUTATION = new Signal.Event(
            "murmur.agent.refutation",
            "The agent refuted a claim against it by raising its incarnation.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.AGENT_INCARNATION, Requirement.REQUIRED)));

    /** The agent entered another stage of its life. */
    public static final Signal.Event AGENT_STATE_CHANGE = new Signal.Event(
            "murmur.agent.state_change",
            "The agent entered another stage of its life.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.AGENT_STATE, Requirement.REQUIRED)));

    /** Another agent speaks with the agent's key, or does so no more. */
    public static final Signal.Event AGENT_TWIN = new Signal.Event(
            "murmur.agent.twin",
            "Another agent speaks with the agent's key, or does so no more.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.TWIN_STATE, Requirement.REQUIRED)));

    /** The unit above what the agent leads found no leader for so long that the agent gave it up. */
    public static final Signal.Event GROUP_ABANDONMENT = new Signal.Event(
            "murmur.group.abandonment",
            "The unit above what the agent leads found no leader for so long that the agent gave it up.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** The agent is a member of another group. */
    public static final Signal.Event GROUP_CHANGE = new Signal.Event(
            "murmur.group.change",
            "The agent is a member of another group.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_PREVIOUS_ID, Requirement.CONDITIONALLY_REQUIRED)));

    /** The agent divided the group that it leads in two. */
    public static final Signal.Event GROUP_DIVISION = new Signal.Event(
            "murmur.group.division",
            "The agent divided the group that it leads in two.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_SIZE, Requirement.REQUIRED)));

    /** A group of the unit that the agent leads has not been heard of for long. */
    public static final Signal.Event GROUP_LOSS = new Signal.Event(
            "murmur.group.loss",
            "A group of the unit that the agent leads has not been heard of for long.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** The agent had the group that it leads, named as the previous one, join another. */
    public static final Signal.Event GROUP_MERGER = new Signal.Event(
            "murmur.group.merger",
            "The agent had the group that it leads, named as the previous one, join another.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_PREVIOUS_ID, Requirement.REQUIRED)));

    /** The agent was elected the leader of a group. */
    public static final Signal.Event LEADER_ELECTION = new Signal.Event(
            "murmur.leader.election",
            "The agent was elected the leader of a group.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ELECTION_TERM, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** The agent leads a group no more. */
    public static final Signal.Event LEADER_RESIGNATION = new Signal.Event(
            "murmur.leader.resignation",
            "The agent leads a group no more.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ELECTION_TERM, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.LEADER_RESIGNATION_REASON, Requirement.REQUIRED)));

    /** A member that had been gone for long was forgotten. */
    public static final Signal.Event MEMBER_REMOVAL = new Signal.Event(
            "murmur.member.removal",
            "A member that had been gone for long was forgotten.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_NAME, Requirement.RECOMMENDED)));

    /** What is believed of a member changed. */
    public static final Signal.Event MEMBER_STATE_CHANGE = new Signal.Event(
            "murmur.member.state_change",
            "What is believed of a member changed.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.MEMBER_PREVIOUS_STATE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.MEMBER_STATE, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_NAME, Requirement.RECOMMENDED)));

    /** Agents of the swarm were seen to do something together. */
    public static final Signal.Event SWARM_PATTERN = new Signal.Event(
            "murmur.swarm.pattern",
            "Agents of the swarm were seen to do something together.",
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
            GROUP_DIVISION,
            GROUP_LOSS,
            GROUP_MERGER,
            LEADER_ELECTION,
            LEADER_RESIGNATION,
            MEMBER_REMOVAL,
            MEMBER_STATE_CHANGE,
            SWARM_PATTERN);

    private MurmurEvents() {}

    /** The agent finds itself slower or faster than before. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder agentAwarenessChange(Logger logger, long agentAwarenessScore) {
        return logger.logRecordBuilder()
                .setEventName(AGENT_AWARENESS_CHANGE.name())
                .setAttribute(MurmurAttributes.AGENT_AWARENESS_SCORE, agentAwarenessScore);
    }

    /** The agent refuted a claim against it by raising its incarnation. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder agentRefutation(Logger logger, long agentIncarnation) {
        return logger.logRecordBuilder()
                .setEventName(AGENT_REFUTATION.name())
                .setAttribute(MurmurAttributes.AGENT_INCARNATION, agentIncarnation);
    }

    /** The agent entered another stage of its life. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder agentStateChange(Logger logger, MurmurAttributes.AgentState agentState) {
        return logger.logRecordBuilder()
                .setEventName(AGENT_STATE_CHANGE.name())
                .setAttribute(MurmurAttributes.AGENT_STATE, agentState.value());
    }

    /** Another agent speaks with the agent's key, or does so no more. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder agentTwin(Logger logger, MurmurAttributes.TwinState twinState) {
        return logger.logRecordBuilder()
                .setEventName(AGENT_TWIN.name())
                .setAttribute(MurmurAttributes.TWIN_STATE, twinState.value());
    }

    /** The unit above what the agent leads found no leader for so long that the agent gave it up. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupAbandonment(Logger logger, String groupId, long groupLevel) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_ABANDONMENT.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** The agent is a member of another group. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupChange(Logger logger, String groupId, long groupLevel) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_CHANGE.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** The agent divided the group that it leads in two. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupDivision(Logger logger, String groupId, long groupLevel, long groupSize) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_DIVISION.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel)
                .setAttribute(MurmurAttributes.GROUP_SIZE, groupSize);
    }

    /** A group of the unit that the agent leads has not been heard of for long. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupLoss(Logger logger, String groupId, long groupLevel) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_LOSS.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** The agent had the group that it leads, named as the previous one, join another. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder groupMerger(Logger logger, String groupId, long groupLevel, String groupPreviousId) {
        return logger.logRecordBuilder()
                .setEventName(GROUP_MERGER.name())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel)
                .setAttribute(MurmurAttributes.GROUP_PREVIOUS_ID, groupPreviousId);
    }

    /** The agent was elected the leader of a group. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder leaderElection(Logger logger, long electionTerm, String groupId, long groupLevel) {
        return logger.logRecordBuilder()
                .setEventName(LEADER_ELECTION.name())
                .setAttribute(MurmurAttributes.ELECTION_TERM, electionTerm)
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** The agent leads a group no more. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder leaderResignation(Logger logger, long electionTerm, String groupId, long groupLevel, MurmurAttributes.LeaderResignationReason leaderResignationReason) {
        return logger.logRecordBuilder()
                .setEventName(LEADER_RESIGNATION.name())
                .setAttribute(MurmurAttributes.ELECTION_TERM, electionTerm)
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel)
                .setAttribute(MurmurAttributes.LEADER_RESIGNATION_REASON, leaderResignationReason.value());
    }

    /** A member that had been gone for long was forgotten. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder memberRemoval(Logger logger, String peerId) {
        return logger.logRecordBuilder()
                .setEventName(MEMBER_REMOVAL.name())
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** What is believed of a member changed. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder memberStateChange(Logger logger, MurmurAttributes.MemberState memberState, String peerId) {
        return logger.logRecordBuilder()
                .setEventName(MEMBER_STATE_CHANGE.name())
                .setAttribute(MurmurAttributes.MEMBER_STATE, memberState.value())
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** Agents of the swarm were seen to do something together. Not yet emitted, so that a time, a context and further attributes can be set. */
    public static LogRecordBuilder swarmPattern(Logger logger, long patternAgents, MurmurAttributes.PatternKind patternKind) {
        return logger.logRecordBuilder()
                .setEventName(SWARM_PATTERN.name())
                .setAttribute(MurmurAttributes.PATTERN_AGENTS, patternAgents)
                .setAttribute(MurmurAttributes.PATTERN_KIND, patternKind.value());
    }
}
