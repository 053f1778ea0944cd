package io.murmur.voting;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.VoterReport;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.chain.OpenQuestion;
import io.murmur.voting.chain.QuestionOrigin;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Ballot;
import io.murmur.voting.proof.Question;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures the tally of 160 verified ballots against a hash map baseline. One operation is one ballot. */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
@State(Scope.Thread)
public class TallyBench {
    private static final int VOTERS = Epoch.VOTERS_MAX;
    private static final int CHOICES = 3;
    private static final VoterSet FIFTY =
            VoterSet.of(IntStream.range(0, 50).map(_ -> 1).toArray());

    private final Hasher hasher = new Hasher();

    private final VoterSet voters =
            VoterSet.of(IntStream.range(0, VOTERS).map(voter -> 1 + voter % 5).toArray());
    private final Ballot[] ballots = IntStream.range(0, VOTERS)
            .mapToObj(voter -> new Ballot(0, voter, Hash.ZERO, 1 + voter % CHOICES, Bytes.NONE))
            .toArray(Ballot[]::new);
    private final OpenQuestion question = new OpenQuestion(
            new AskedQuestion(Hash.ZERO, Bytes.NONE, new Question("roll out v2", Question.YES_OR_NO, 0), 0),
            new QuestionOrigin(0, 0, 0));

    public TallyBench() {
        Arrays.stream(ballots).forEach(question::add);
    }

    @Benchmark
    @OperationsPerInvocation(VOTERS)
    public QuestionResult tally() {
        return question.count(voters);
    }

    @Benchmark
    @OperationsPerInvocation(VOTERS)
    public Map<Integer, Long> tallyWithAHashMap() {
        Map<Integer, Long> weights = new HashMap<>();
        for (Ballot ballot : ballots) {
            weights.merge(ballot.choice(), (long) voters.weight(ballot.voter()), Long::sum);
        }
        return weights;
    }

    /** From 50 verified ballots to a block with their result, ready to be proposed. */
    @Benchmark
    @BenchmarkMode(Mode.AverageTime)
    public Block resultOfFifty() {
        OpenQuestion asked = new OpenQuestion(question.asked(), question.origin());
        for (int voter = 0; voter < FIFTY.size(); voter++) {
            asked.add(ballots[voter]);
        }
        List<QuestionResult> results = List.of(asked.count(FIFTY));
        return Block.of(0, 0, Hash.ZERO, 0, results, VoterReport.NONE, Hash.ZERO, hasher);
    }
}
