package io.murmur.sidecar.feature.census;

import io.murmur.bls.Bls;
import io.murmur.bls.BlsUnavailableException;
import io.murmur.protocol.merkle.Hash;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.census.CensusDocuments.CensusDocument;
import io.murmur.sidecar.feature.census.CensusDocuments.RollRequestDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.CertificateDocument;
import io.murmur.sidecar.feature.voting.QuestionBodies;
import io.murmur.sidecar.feature.voting.Voting;
import io.murmur.sidecar.feature.voting.VotingPreconditions;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.authority.RollRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.roll.CensusBoard;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.census.AskOutcome;
import io.murmur.voting.census.CensusResult;
import io.murmur.voting.census.CensusView;
import io.murmur.voting.census.Censuses;
import io.murmur.voting.census.Censuses.Cancellation;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.proof.Question;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles the requests that open, read, answer and cancel censuses. */
final class CensusRequests {
    /** How long a request waits for this agent's place, or for the disk. Shorter than a client's timeout. */
    private static final Duration SHORT_WAIT = Duration.ofSeconds(3);

    private final Voting voting;
    private final Node node;
    private final OwnerKey owner;
    private final @Nullable RollLoader loader;

    CensusRequests(Voting voting, OwnerKey owner, @Nullable RollLoader loader) {
        this.voting = voting;
        this.node = voting.node();
        this.owner = owner;
        this.loader = loader;
    }

    /** Returns the board. Rejects the request if no authority is configured. */
    CensusBoard board() throws ApiException {
        new VotingPreconditions(node).requireAuthority();
        return voting.board().censuses();
    }

    RollRequestDocument rollRequest() throws ApiException {
        new VotingPreconditions(node).requireAuthority();
        requireLibrary();
        if (node.config().store().dataDir().isEmpty()) {
            throw new ApiException(
                    ProblemKind.CENSUS, "set store.dataDir: without it the agent has a new identity after each start");
        }
        return new RollRequestDocument(
                SwarmFile.ROLL_REQUEST.text(RollRequest.of(owner, node.self().name())));
    }

    CensusDocument ask(byte[] body) throws ApiException {
        CensusBoard board = board();
        long nowMillis = node.wallMillis(node.nowNanos());
        Question question = QuestionBodies.question(body, nowMillis);
        if (question.endMillis() - nowMillis > Censuses.OPEN_MILLIS_MAX) {
            throw ApiException.badRequest("a census stays open for at most "
                    + Duration.ofMillis(Censuses.OPEN_MILLIS_MAX).toDays() + " days");
        }
        Roll roll = requireRoll(board);
        long nonce = new SecureRandom().nextLong();
        AskOutcome outcome = AgentCalls.await(voting.census(
                (censuses, now) -> censuses.ask(now, roll.header().root(), question, nonce),
                AskOutcome.Declined.NOT_SAVED::equals));
        return switch (outcome) {
            case AskOutcome.Opened(Hash id) -> {
                if (roll.placeOf(node.self().id()) != null) { // so that the response shows that this agent may answer
                    await(id.hex(), view -> view.hasPlace() || !view.result().isOpen(), SHORT_WAIT);
                }
                yield CensusDescriptions.describe(find(id.hex()));
            }
            case AskOutcome.Declined why -> throw new ApiException(problem(why));
        };
    }

    /** An operator who has replaced the file means the new roll, so a request never falls back to the earlier one. */
    private Roll requireRoll(CensusBoard board) throws ApiException {
        String error = loader == null
                ? "set security.roll at this agent to the file that `murmur ca roll` writes"
                : AgentCalls.await(loader.current());
        Roll roll = board.roll();
        if (error.isEmpty() && roll != null) {
            return roll;
        }
        throw new ApiException(ProblemKind.CENSUS, error);
    }

    private static Problem problem(AskOutcome.Declined why) {
        return switch (why) {
            case NO_ROLL -> Problem.of(ProblemKind.CENSUS, "the roll was replaced during this request; retry");
            case INVALID_QUESTION ->
                Problem.badRequest("the deadline has passed, or the question is too long for an entry");
            case TOO_MANY ->
                Problem.of(
                        ProblemKind.QUESTIONS,
                        "an agent may have " + Censuses.OPEN_PER_ASKER
                                + " open censuses; wait for a result or cancel one");
            case NOT_SAVED -> notSaved("the census was not opened");
        };
    }

    /** Returns a census, after waiting up to {@code wait} for its result. */
    CensusDocument read(String id, Duration wait) throws ApiException {
        await(id, view -> !view.result().isOpen(), wait);
        return CensusDescriptions.describe(find(id));
    }

    CensusDocument answer(String id, byte[] body) throws ApiException {
        CensusView census = find(id);
        int choice = QuestionBodies.choice(body, census.question().question());
        requireLibrary();
        await(census.id().hex(), view -> view.hasPlace() || !view.result().isOpen(), SHORT_WAIT);
        Problem problem = switch (AgentCalls.await(CensusQuestions.cast(voting, census.id(), choice))) {
            case CAST -> null;
            case NO_SUCH_QUESTION ->
                Problem.of(ProblemKind.CLOSED, "the census has closed, or its deadline has passed");
            case NO_SUCH_CHOICE -> Problem.badRequest("the question has no such choice");
            case NOT_A_VOTER, BARRED ->
                Problem.of(
                        ProblemKind.NOT_A_VOTER,
                        "it is not on the roll of this census, or the asker has not sent its place yet");
            case ANSWERED ->
                Problem.of(ProblemKind.ANSWERED, "it has already given a different answer, which is final");
            case NOT_SAVED -> notSaved("the answer was not sent");
        };
        if (problem != null) {
            throw new ApiException(problem);
        }
        return CensusDescriptions.describe(find(census.id().hex()));
    }

    CensusDocument cancel(String id) throws ApiException {
        CensusView census = find(id);
        if (!census.isOwn()) {
            throw new ApiException(
                    ProblemKind.KEY_OWNER,
                    "only agent " + Encodings.hex(census.question().asker()) + " can cancel it");
        }
        if (census.result().stage() == CensusResult.Stage.CANCELLED) {
            return CensusDescriptions.describe(census); // a retry
        }
        Cancellation cancellation = AgentCalls.await(
                voting.census((censuses, now) -> censuses.cancel(now, census.id()), Cancellation.NOT_SAVED::equals));
        if (cancellation == Cancellation.REFUSED && find(id).result().stage() != CensusResult.Stage.CANCELLED) {
            throw new ApiException(ProblemKind.CLOSED, "it cannot be changed any more");
        }
        await(census.id().hex(), view -> !view.result().isOpen(), SHORT_WAIT);
        CensusView after = find(census.id().hex());
        if (after.result().isOpen()) {
            throw new ApiException(
                    ProblemKind.NOT_SAVED, "the census closes once the agent has persisted the cancellation");
        }
        return CensusDescriptions.describe(after);
    }

    CertificateDocument certificate(String id) throws ApiException {
        CensusView census = find(id);
        if (census.result().stage() != CensusResult.Stage.CERTIFIED) {
            throw new ApiException(
                    Problem.notFound("the census has no certificate: " + CensusDescriptions.explain(census)));
        }
        Optional<CensusCertificate> certificate = AgentCalls.await(
                voting.census((censuses, _) -> Optional.ofNullable(censuses.certificate(census.id())), _ -> false));
        if (certificate.isEmpty()) {
            String asker = Encodings.hex(census.question().asker());
            throw new ApiException(Problem.notFound("only agent " + asker
                    + ", which asked, has the certificate; `murmur members --id " + asker + "` finds it"));
        }
        return new CertificateDocument(SwarmFile.CENSUS.text(certificate.get()));
    }

    private CensusView find(String id) throws ApiException {
        List<CensusView> found = matching(id).toList();
        if (found.isEmpty()) {
            throw new ApiException(Problem.notFound("this agent knows no census whose id starts with \"" + id + "\""));
        }
        if (found.size() > 1 || id.isEmpty()) {
            throw ApiException.badRequest(
                    found.size() + " censuses have an id that starts with \"" + id + "\": use a longer prefix");
        }
        return found.getFirst();
    }

    private Stream<CensusView> matching(String id) throws ApiException {
        String prefix = id.toLowerCase(Locale.ROOT);
        return board().view().stream().filter(view -> view.id().hex().startsWith(prefix));
    }

    /** Waits until a census meets a condition, or the timeout passes. */
    private void await(String id, Predicate<CensusView> condition, Duration timeout) throws ApiException {
        CensusBoard board = board();
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        Semaphore changes = new Semaphore(0);
        Runnable listener = changes::release;
        board.addListener(listener);
        try {
            while (matching(id).noneMatch(condition)
                    && changes.tryAcquire(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                int _ = changes.drainPermits();
            }
        } catch (InterruptedException e) {
            throw ApiException.interrupted();
        } finally {
            board.removeListener(listener);
        }
    }

    private static void requireLibrary() throws ApiException {
        try {
            Bls.requireLibrary();
        } catch (BlsUnavailableException e) {
            throw new ApiException(ProblemKind.CENSUS, String.valueOf(e.getMessage()));
        }
    }

    private static Problem notSaved(String effect) {
        return Problem.of(ProblemKind.NOT_SAVED, effect + ", because the agent could not persist that; retry");
    }
}
