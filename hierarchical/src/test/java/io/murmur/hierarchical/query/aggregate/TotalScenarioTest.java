package io.murmur.hierarchical.query.aggregate;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.aggregate.TotalVerifier.Verdict;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Sample;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.hierarchical.query.summary.Stats;
import io.murmur.hierarchical.query.summary.Summary;
import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Seals;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A gathered total is exact and signed, and proves any agent's reading. */
class TotalScenarioTest {
    private static final Definition PLAIN = new Definition(ReportingTree.NAME, Shape.PLAIN, false);

    private final ReportingTree agents = new ReportingTree();
    private final GrownTree tree = agents.tree;
    private final TotalVerifier verifier = ReportingTree.verifier(PLAIN);

    private Total proving(int agent) {
        return tree.gather(0, new AggregateQuery(PLAIN, Swarm.member(agent).id()))
                .answer();
    }

    @Test
    void everyAgentGetsTheExactFiguresSignedByTheTop() {
        List<Shape> shapes = List.of(Shape.PLAIN, Shape.HISTOGRAM, Shape.DISTINCT, Shape.top(5));
        long top = tree.hierarchy(0).tree().chain().getLast().nodes().getFirst().id();
        for (int agent = 0; agent < ReportingTree.SIZE; agent++) {
            Definition definition = new Definition(ReportingTree.NAME, shapes.get(agent % shapes.size()), false);
            Gathered<Total> result = tree.gather(agent, new AggregateQuery(definition, 0));
            assertFalse(result.partial());
            assertEquals(agents.truth(definition), result.answer().summary());
            assertEquals(top, requireNonNull(result.answer().step()).signer());
            assertEquals(
                    new Verdict.Valid(null), ReportingTree.verifier(definition).verify(result.answer()));
        }
    }

    @Test
    void aProofLeadsFromEveryReadingToTheTop() {
        int longest = 0;
        for (int agent = 0; agent < ReportingTree.SIZE; agent++) {
            Total total = proving(agent);
            assertEquals(new Verdict.Valid(agents.sample(agent)), verifier.verify(total));
            longest = Math.max(longest, requireNonNull(total.proof()).links().size());
        }
        assertTrue(longest >= 3, "links: " + longest);
        assertNull(proving(ReportingTree.SIZE).proof(), "no such agent");
    }

    @Test
    void anyChangedByteOfAProofIsRefused() {
        RecordWriter to = new RecordWriter();
        proving(tree.leading(0).getLast()).write(to);
        for (int at = -1; at < to.length(); at++) {
            byte[] bytes = to.toArray();
            bytes[Math.max(0, at)] ^= (byte) (at < 0 ? 0 : 1 << at % Byte.SIZE);
            RecordReader from = new RecordReader(Bytes.of(bytes));
            Total read = Total.read(PLAIN, from);
            assertEquals(at < 0, from.isComplete() && verifier.verify(read) instanceof Verdict.Valid, "byte " + at);
        }
    }

    @Test
    void aSignerCannotListAReadingWithoutCountingIt() {
        Total honest = proving(3);
        Step step = requireNonNull(honest.step());
        Stats stats = honest.summary().stats();
        Stats less = new Stats(stats.count(), stats.sum().subtract(BigInteger.ONE), stats.min(), stats.max());
        Summary summary = new Summary(Shape.PLAIN, less, null);
        Step unsigned = new Step(
                step.signer(),
                step.millis(),
                step.agents(),
                false,
                new SumNode(step.inputs().hash(), less),
                Step.hash(summary, verifier.hasher()),
                Bytes.NONE);
        Step lie = unsigned.signed(Seals.signature(
                step.signer(), unsigned.leaf(PLAIN, verifier.hasher()).hash()));
        ReadingProof proof = requireNonNull(honest.proof());
        List<ReadingProof.Link> links = new ArrayList<>(proof.links());
        links.add(new ReadingProof.Link(links.removeLast().siblings(), lie));
        Total forged = new Total(summary, List.of(), lie, new ReadingProof(proof.entry(), links));

        assertEquals(
                new Verdict.Invalid("step " + links.size() + " does not add up from the value below it"),
                verifier.verify(forged));
        assertNull(requireNonNull(verifier.accept(
                        forged, step.signer(), step.agents(), Swarm.member(3).id()))
                .proof());
    }

    @Test
    void aTotalCountsOnlyForItsSignerItsAgentsAndItsName() {
        Total total = proving(3);
        long signer = requireNonNull(total.step()).signer();
        assertNotNull(verifier.accept(total, signer, ReportingTree.SIZE, 0));
        assertNull(verifier.accept(total, signer + 1, ReportingTree.SIZE, 0));
        assertNull(verifier.accept(total, signer, ReportingTree.SIZE + 1, 0));
        assertNull(ReportingTree.verifier(new Definition("other", Shape.PLAIN, false))
                .accept(total, signer, ReportingTree.SIZE, 0));
        assertNull(requireNonNull(verifier.accept(
                        total, signer, ReportingTree.SIZE, Swarm.member(4).id()))
                .proof());
    }

    @Test
    void aResponseWithAnInvalidSignatureCountsAsMissing() {
        int forger = tree.leading(1).getFirst();
        agents.swarm.rewriting((from, _, bytes) -> from == forger ? withOtherSignature(bytes) : bytes);
        Gathered<Total> result = tree.gather(tree.leading(0).getFirst(), new AggregateQuery(PLAIN, 0));
        assertEquals(1, result.coverage().missingGroups());
        assertEquals(
                result.coverage().agents(), result.answer().summary().stats().count());
        assertTrue(requireNonNull(result.answer().step()).partial());
        assertInstanceOf(Verdict.Valid.class, verifier.verify(result.answer()));
    }

    /** A response ends with its signature. */
    private static Bytes withOtherSignature(Bytes datagram) {
        byte[] bytes = datagram.toArray();
        List<Message> messages = Datagram.decoded(datagram).messages();
        if (messages.size() == 1
                && messages.getFirst() instanceof Message.Extension(Bytes body)
                && body.first() == Family.GATHER
                && body.at(1) == 3) {
            bytes[bytes.length - 1] ^= 1;
        }
        return Bytes.of(bytes);
    }

    @Test
    void aReadingEndsWithItsAgentAndTextIsNotANumber() {
        int victim = tree.leading(0).stream()
                .filter(agent -> agents.swarm.agent(agent).roster().live() > 2) // its group keeps a quorum
                .findFirst()
                .orElseThrow();
        int leader = tree.leader(victim, 0);
        Agent mate = agents.swarm.agent(leader);
        agents.swarm.crash(victim);
        assertTrue(agents.swarm.until(() -> Swarm.status(mate, victim) == Status.DEAD, 20 * Swarm.SECOND));
        Total group = Total.of(PLAIN, mate.roster(), tree.hierarchy(leader).facts(), 0);
        assertEquals(mate.roster().live(), group.summary().stats().count());
        agents.swarm.run(20 * Swarm.SECOND);
        int asker = tree.leading(0).getFirst();
        assertEquals(
                agents.truth(PLAIN),
                tree.gather(asker, new AggregateQuery(PLAIN, 0)).answer().summary());

        tree.publish(
                asker,
                FactNames.READINGS,
                Readings.NONE.with(ReportingTree.NAME, Reading.ofText("full")).encode());
        agents.swarm.run(2 * Swarm.SECOND);
        assertEquals(
                ReportingTree.SIZE - 2,
                tree.gather(asker, new AggregateQuery(PLAIN, 0))
                        .answer()
                        .summary()
                        .stats()
                        .count());
        Definition texts = new Definition(ReportingTree.NAME, Shape.TEXT, false);
        long id = Swarm.member(asker).id();
        assertEquals(
                new Verdict.Valid(new Sample(id, Reading.ofText("full"))),
                ReportingTree.verifier(texts)
                        .verify(tree.gather(asker, new AggregateQuery(texts, id))
                                .answer()));
    }
}
