package io.murmur.client.vote;

import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the watch of questions. A connection starts with the open questions only, so the results of those that closed
 * during a reconnect are read separately.
 */
final class QuestionChanges implements WatchDecoder<Question> {
    private final Votes votes;
    private final Set<String> open = new LinkedHashSet<>();

    /** The questions that were open before this connection, and that it has not sent. */
    private final Set<String> unconfirmed = new LinkedHashSet<>();

    private boolean isReady;

    QuestionChanges(Votes votes) {
        this.votes = votes;
    }

    @Override
    public String path() {
        return "/v1/questions-watch";
    }

    @Override
    public void onConnect() {
        isReady = false;
        unconfirmed.addAll(open);
    }

    @Override
    public @Nullable Question decode(ServerEvent event) {
        isReady |= event.name().equals("ready");
        return event.name().equals("question") ? unlessRepeated(Question.of(event.data())) : null;
    }

    @Override
    public @Nullable Question poll() {
        while (isReady && !unconfirmed.isEmpty()) {
            String id = unconfirmed.iterator().next();
            Optional<Question> result = votes.get(id).filter(question -> !question.isOpen());
            unconfirmed.remove(id);
            open.remove(id);
            if (result.isPresent()) {
                return result.get();
            }
        }
        return null;
    }

    /** Repeats a question that awaits a vote, since the vote may have failed with the connection. */
    private @Nullable Question unlessRepeated(Question question) {
        unconfirmed.remove(question.id());
        if (!question.isOpen()) {
            open.remove(question.id());
            return question;
        }
        return open.add(question.id()) || question.awaitsVote() ? question : null;
    }
}
