package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.merkle.Hash;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.ChangeStream;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.feature.voting.QuestionFinder.Closed;
import io.murmur.sidecar.feature.voting.QuestionFinder.Finding;
import io.murmur.voting.chain.DecisionView;
import java.util.HashSet;
import java.util.Set;

/**
 * Streams questions to one client, each once while it is open and once with its result. It compares views, so a slow
 * client costs no memory. Runs on the connection's event loop.
 */
final class QuestionStream implements ChangeStream {
    static final String EVENT = "question";

    private record Stage(Hash question, boolean closed) {}

    private final DecisionBoard board;
    private final EventStream stream;
    private final String prefix;
    private Set<Stage> seen = Set.of();

    private QuestionStream(DecisionBoard board, EventStream stream, String prefix) {
        this.board = board;
        this.stream = stream;
        this.prefix = prefix;
    }

    /** @param prefix selects questions by id, including those that have a result already; empty for all open ones */
    static ApiResponse response(DecisionBoard board, String prefix, long heartbeatNanos) {
        return ApiResponse.stream(channel -> {
            EventStream stream = new EventStream(channel);
            QuestionStream questions = new QuestionStream(board, stream, prefix);
            Runnable listener = stream.coalescing(questions::drain);
            board.addListener(listener);
            stream.start(heartbeatNanos, () -> board.removeListener(listener));
            questions.sendUnseen(!prefix.isEmpty());
            stream.sendReady();
            stream.flush();
            return questions;
        });
    }

    @Override
    public void drain() {
        if (stream.isWritable()) {
            sendUnseen(true);
            stream.flush();
        }
    }

    private void sendUnseen(boolean withResults) {
        DecisionView view = board.view();
        Set<Stage> current = new HashSet<>();
        for (Finding finding : QuestionFinder.oldestFirst(view)) {
            Stage stage = new Stage(finding.id(), finding instanceof Closed);
            if (prefix.isEmpty() || finding.id().hex().startsWith(prefix)) {
                current.add(stage);
                if (!seen.contains(stage) && (withResults || !stage.closed())) {
                    stream.send(EVENT, QuestionFinder.describe(view, finding));
                }
            }
        }
        seen = current;
    }
}
