package io.murmur.hierarchical.query.aggregate;

import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Sample;
import io.murmur.hierarchical.query.summary.Summary;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An aggregate of some agents. It is unsigned while an agent is still merging its inputs. Immutable.
 *
 * @param inputs what the next step will add up, in the order of their hashes; they are not encoded
 * @param step the signature of the agent that added it up, or null
 * @param proof leads from the requested agent's reading to {@code step}; null if none was requested or found
 */
public record Total(
        Summary summary,
        List<Input> inputs,
        @Nullable Step step,
        @Nullable ReadingProof proof) {
    /** An agent's reading or another agent's step, and the requested proof if it leads there. */
    public record Input(SumNode leaf, @Nullable ReadingProof proof) {}

    public static Total empty(Definition definition) {
        return unsigned(Summary.empty(definition.shape()), Stream.empty());
    }

    /**
     * Adds up the readings of a group's live members.
     *
     * @param proven the agent whose reading the total should prove, or 0
     */
    public static Total of(Definition definition, Roster roster, Facts facts, long proven) {
        List<Sample> samples = new ArrayList<>();
        List<Input> inputs = new ArrayList<>();
        for (MemberFacts owned : facts.members()) {
            Entry entry = roster.isLive(owned.owner()) ? owned.readingsEntry() : null;
            Reading reading = entry == null ? null : owned.readings().get(definition.name());
            if (entry != null && reading != null && definition.shape().accepts(reading)) {
                samples.add(new Sample(owned.owner(), reading));
                inputs.add(
                        new Input(SumNode.of(entry, reading), owned.owner() == proven ? ReadingProof.of(entry) : null));
            }
        }
        return unsigned(Summary.of(definition.shape(), samples), inputs.stream());
    }

    private static Total unsigned(Summary summary, Stream<Input> inputs) {
        return new Total(
                summary,
                inputs.sorted(Comparator.comparing(input -> input.leaf.hash())).toList(),
                null,
                null);
    }

    /** Combines the totals of disjoint parts. A total that is merged with an empty one keeps its signature. */
    public Total merge(Total other) {
        if (inputs.isEmpty() || other.inputs.isEmpty()) {
            return inputs.isEmpty() ? other : this;
        }
        return unsigned(summary.merge(other.summary), Stream.concat(inputs.stream(), other.inputs.stream()));
    }

    /** Returns this total with the local agent's step above its inputs. */
    public Total sign(Definition definition, int agents, boolean partial, AgentContext local) {
        Hasher hasher = local.tools().hasher();
        int proven = IntStream.range(0, inputs.size())
                .filter(i -> inputs.get(i).proof != null)
                .findFirst()
                .orElse(-1);
        List<SumNode> path = new ArrayList<>();
        Hash root = SumNode.root(inputs.stream().map(Input::leaf).toList(), proven, path, hasher)
                .hash();
        Step unsigned = new Step(
                local.id(),
                local.wallMillis(),
                agents,
                partial,
                new SumNode(root, summary.stats()),
                Step.hash(summary, hasher),
                Bytes.NONE);
        SumNode leaf = unsigned.leaf(definition, hasher);
        Step own = unsigned.signed(local.host().sign(leaf.hash()));
        ReadingProof below = proven < 0 ? null : inputs.get(proven).proof;
        return signed(summary, leaf, own, below == null ? null : below.then(path, own));
    }

    static Total signed(Summary summary, SumNode leaf, Step step, @Nullable ReadingProof proof) {
        return new Total(summary, List.of(new Input(leaf, proof)), step, proof);
    }

    /** Writes this total, which must be signed. */
    public void write(RecordWriter to) {
        summary.write(to);
        to.u8(proof == null ? 0 : 1);
        if (proof == null) {
            Objects.requireNonNull(step, "the total is unsigned").write(to);
        } else {
            proof.write(to); // ends with the step
        }
    }

    /** Reads a total. It becomes an input to further steps only through {@link TotalVerifier#accept}. */
    public static Total read(Definition definition, RecordReader from) {
        Summary summary = Summary.read(definition.shape(), from);
        int proven = from.u8();
        from.check(proven <= 1);
        if (proven == 0) {
            return new Total(summary, List.of(), Step.read(from), null);
        }
        ReadingProof proof = ReadingProof.read(from);
        from.check(!proof.links().isEmpty());
        return new Total(
                summary,
                List.of(),
                proof.links().isEmpty() ? null : proof.links().getLast().step(),
                proof);
    }
}
