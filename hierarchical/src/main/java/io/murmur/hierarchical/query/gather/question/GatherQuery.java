package io.murmur.hierarchical.query.gather.question;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;

/**
 * A question to every group, with answers of type {@code A}. Implementations are values: equal queries share a gather.
 * {@link Queries} decodes them.
 */
public interface GatherQuery<A> {
    /** Returns the name of this kind of query, for telemetry. */
    String kind();

    /** Returns the answer of no groups. */
    A empty();

    /** Returns the answer for one group or, if {@link #asksEveryAgent}, for the agent that has this state. */
    A answer(GroupState group);

    /** Returns an agent's answer, which may also depend on its host if the query {@link #asksEveryAgent}. */
    default A answer(GroupState group, AgentContext agent) {
        return answer(group);
    }

    /** Combines the answers of disjoint parts of the swarm. Associative and commutative. */
    A merge(A one, A other);

    /** Shortens an answer to about {@code bytes}, if it can do so and remain true. */
    default A trim(A answer, int bytes) {
        return answer;
    }

    /**
     * Returns whether only each agent itself knows its answer. Such a gather costs two datagrams per agent, and its
     * answer cannot depend on the group's facts.
     */
    default boolean asksEveryAgent() {
        return false;
    }

    /** Returns whether this many agents can have given an answer. */
    default boolean isPossible(A answer, int agents) {
        return true;
    }

    /** Returns the claims that the agent which answers for a group must make there. */
    default List<Member> claims(GroupState group) {
        return List.of();
    }

    /** Writes this query, starting with its code in {@link Queries}. */
    void write(RecordWriter to);

    void write(RecordWriter to, A answer);

    /** Reads an answer. Malformed input fails the reader's check, or throws {@link IllegalArgumentException}. */
    A read(RecordReader from);
}
