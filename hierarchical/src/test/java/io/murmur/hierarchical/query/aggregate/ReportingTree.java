package io.murmur.hierarchical.query.aggregate;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Sample;
import io.murmur.hierarchical.query.summary.Summary;
import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Seals;
import io.murmur.protocol.testing.Swarm;

/** A tree of three levels in which every agent reports one number. */
final class ReportingTree {
    static final String NAME = "disk use";
    static final int SIZE = 24;

    final GrownTree tree = new GrownTree(SIZE, 4, 1).settle();
    final Swarm swarm = tree.swarm;
    private final long[] values = new long[SIZE];

    ReportingTree() {
        for (int agent = 0; agent < SIZE; agent++) {
            report(agent, (agent - 5) * (Long.MAX_VALUE / SIZE)); // the sum needs more than 64 bits
        }
        swarm.run(2 * Swarm.SECOND);
    }

    void report(int agent, long value) {
        values[agent] = value;
        tree.publish(
                agent,
                FactNames.READINGS,
                Readings.NONE.with(NAME, Reading.ofMillionths(value)).encode());
    }

    Sample sample(int agent) {
        return new Sample(Swarm.member(agent).id(), Reading.ofMillionths(values[agent]));
    }

    /** Returns the summary of all running agents. */
    Summary truth(Definition definition) {
        return Summary.of(
                definition.shape(),
                tree.agents(_ -> true).stream().map(this::sample).toList());
    }

    void define(int agent, Definition definition) {
        swarm.act(
                agent,
                running -> assertInstanceOf(
                        Outcome.Written.class,
                        running.put(
                                swarm.nowNanos(),
                                definition.key().toArray(),
                                definition.value().toArray(),
                                Scope.SWARM)));
    }

    static TotalVerifier verifier(Definition definition) {
        return new TotalVerifier(
                definition,
                new Hasher(),
                (statement, signer, signature) -> signature.equals(Seals.signature(signer, statement)),
                Seals.verifier());
    }
}
