package io.murmur.sidecar.feature.proof;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.call.OpenCalls;
import io.murmur.sidecar.feature.proof.ProofDocuments.ProofSignerDocument;
import io.murmur.sidecar.feature.proof.ProofDocuments.SignedProofDocument;
import io.murmur.sidecar.trust.proof.KeyClaim;
import io.murmur.sidecar.trust.proof.NotProvedException;
import io.murmur.sidecar.trust.proof.SignedProof;
import io.murmur.sidecar.trust.proof.Statement;
import io.murmur.telemetry.FeatureSignals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects the statements for one proof, on the request's thread.
 *
 * <p>It accepts only a claim that this agent has itself held since the request arrived. Otherwise, agents that gossip
 * has yet to reach could prove the value from before the caller's own write.
 */
final class ProofCollector {
    static final int CANDIDATES_MAX = 3 * SignedProof.SIGNERS_MAX;
    private static final long ROUND_NANOS = 200_000_000;
    /** A response is rarely older than this many rounds. */
    private static final int CLAIMS_MAX = 16;

    private final Signers swarm;
    private final Bytes key;
    private final int wanted;
    private final long deadlineNanos;
    private final FeatureSignals cause;
    private final Map<String, Candidate> candidates = new LinkedHashMap<>();
    private final BlockingQueue<Candidate> responded = new LinkedBlockingQueue<>();
    private final List<KeyClaim> held = new ArrayList<>();

    /** The length of a round in which all have responded. Short at first, because a new write is usually on its way. */
    private long retryNanos = ROUND_NANOS / 8;

    private static final class Candidate {
        private @Nullable String id;
        private String name;
        private int requests;
        private @Nullable CompletableFuture<OpenCalls.Response> pending;
        private @Nullable SignedProof proof;
        private String failure = "did not respond in time";

        Candidate(@Nullable String id, String name) {
            this.id = id;
            this.name = name;
        }

        void cancel() {
            if (pending != null) {
                pending.cancel(false);
            }
        }

        boolean signed(KeyClaim claim) {
            return proof != null && proof.claim().agreesWith(claim);
        }
    }

    ProofCollector(Signers swarm, Bytes key, int wanted, Duration within, FeatureSignals cause) {
        this.swarm = swarm;
        this.key = key;
        this.wanted = wanted;
        this.deadlineNanos = System.nanoTime() + within.toNanos();
        this.cause = cause;
    }

    /** Asks the named agents, or any if there are none. */
    SignedProofDocument collect(List<String> named) throws ApiException {
        named.forEach(agent -> candidates.put(agent, new Candidate(null, agent)));
        if (named.isEmpty()) {
            add(swarm.inGroup());
        }
        try {
            do {
                SignedProofDocument proof = round(named.isEmpty());
                if (proof != null) {
                    return proof;
                }
            } while (deadlineNanos - System.nanoTime() > 0);
        } catch (InterruptedException e) {
            throw ApiException.interrupted();
        } finally {
            candidates.values().forEach(Candidate::cancel);
        }
        List<ProofSignerDocument> others = others(held.getLast());
        throw new ApiException(
                ProblemKind.SIGNERS,
                signers(held.getLast()).size() + " of " + wanted + " agents signed that they hold "
                        + describe(held.getLast())
                        + (others.isEmpty() ? "; no other agent was found" : "")
                        + others.stream()
                                .map(each -> "; " + each.name() + " " + each.reason())
                                .collect(Collectors.joining()));
    }

    private void add(List<Member> members) {
        for (Member member : members) {
            if (candidates.size() < CANDIDATES_MAX) {
                candidates.computeIfAbsent(Encodings.hex(member.id()), id -> new Candidate(id, member.name()));
            }
        }
    }

    private @Nullable SignedProofDocument round(boolean chooses) throws ApiException, InterruptedException {
        held.add(swarm.ownClaim(key));
        if (held.size() > CLAIMS_MAX) {
            held.removeFirst();
        }
        int missing = Math.max(0, wanted - signers(held.getLast()).size());
        long unasked =
                candidates.values().stream().filter(each -> each.requests == 0).count();
        if (chooses && unasked < missing && candidates.size() < CANDIDATES_MAX) {
            add(swarm.inOtherGroups());
        }
        ask(missing);
        long startNanos = System.nanoTime();
        while (true) {
            for (KeyClaim claim : held.reversed()) {
                if (signers(claim).size() >= wanted) {
                    return document(claim);
                }
            }
            boolean waits = candidates.values().stream().anyMatch(each -> each.pending != null);
            long endNanos = startNanos + Math.min(waits ? ROUND_NANOS : retryNanos, deadlineNanos - startNanos);
            Candidate next = responded.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (next == null) {
                retryNanos = Math.min(2 * retryNanos, ROUND_NANOS);
                return null;
            }
            receive(next, chooses);
        }
    }

    private void ask(int count) throws ApiException {
        List<Candidate> next = candidates.values().stream()
                .filter(each -> each.pending == null && !each.signed(held.getLast()))
                .sorted(Comparator.comparingInt(each -> each.requests))
                .limit(count)
                .toList();
        Duration timeout = Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime()) + ROUND_NANOS);
        for (Candidate each : next) {
            each.requests++;
            each.pending = swarm.ask(Objects.requireNonNullElse(each.id, each.name), key, timeout, cause);
            var _ = each.pending.whenComplete((_, _) -> responded.add(each));
        }
    }

    private void receive(Candidate from, boolean chosen) {
        CompletableFuture<OpenCalls.Response> call = Objects.requireNonNull(from.pending);
        from.pending = null;
        if (call.isCompletedExceptionally()) {
            from.failure = describe(OpenCalls.problem(call.exceptionNow()));
            return;
        }
        OpenCalls.Response response = call.resultNow();
        from.id = Encodings.hex(response.agent());
        from.name = response.agentName();
        try {
            from.proof = swarm.verify(response, key, chosen);
        } catch (NotProvedException e) {
            from.failure = "does not count: " + e.getMessage();
        }
    }

    /** An agent that was named both by name and by id counts once. */
    private List<Candidate> signers(KeyClaim claim) {
        Set<@Nullable String> ids = new HashSet<>();
        return candidates.values().stream()
                .filter(each -> each.signed(claim) && ids.add(each.id))
                .limit(wanted)
                .toList();
    }

    private List<ProofSignerDocument> others(KeyClaim claim) {
        return candidates.values().stream()
                .filter(each -> each.requests > 0 && !each.signed(claim))
                .map(each -> new ProofSignerDocument(
                        each.id,
                        each.name,
                        each.proof == null ? each.failure : "disagrees: it holds " + describe(each.proof.claim())))
                .toList();
    }

    private SignedProofDocument document(KeyClaim claim) {
        List<Candidate> signers = signers(claim);
        Map<Statement, String> names = new LinkedHashMap<>();
        signers.forEach(each ->
                names.put(Objects.requireNonNull(each.proof).statements().getFirst(), each.name));
        return new SignedProofDocument(
                new SignedProof(claim, List.copyOf(names.keySet())).text(),
                signers.stream()
                        .map(each -> new ProofSignerDocument(each.id, each.name, null))
                        .toList(),
                others(claim),
                swarm.warnings(names));
    }

    private static String describe(KeyClaim claim) {
        Entry entry = claim.entry();
        if (entry == null) {
            return "no entry";
        }
        return (claim.expired() ? "the expired " : entry.isTombstone() ? "the deletion with " : "") + "version "
                + Version.text(entry.version());
    }

    private static String describe(Problem problem) {
        if (problem.is(ProblemKind.NO_INSTANCE)) {
            return "is starting, or runs a release that signs no proofs";
        }
        if (problem.is(ProblemKind.UNKNOWN_AGENT)) {
            return "is not a live member";
        }
        String detail = problem.detail();
        return problem.is(ProblemKind.CALLEE_UNREACHABLE) || problem.status() == 504
                ? "did not respond"
                : "did not sign: " + detail.substring(0, Math.min(detail.length(), 200));
    }
}
