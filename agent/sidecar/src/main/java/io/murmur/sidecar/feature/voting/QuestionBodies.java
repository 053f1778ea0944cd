package io.murmur.sidecar.feature.voting;

import io.murmur.config.ConfigDuration;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.JsonException;
import io.murmur.sidecar.feature.voting.DecisionDocuments.AnswerDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.AskDocument;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.proof.Question;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the request bodies that ask and answer a question, to named voters or in a census. */
public final class QuestionBodies {
    private QuestionBodies() {}

    /** Reads and validates an {@link AskDocument}. */
    public static Question question(byte[] body, long nowMillis) throws ApiException {
        AskDocument asked = read(body, AskDocument.class);
        List<String> choices = asked.choices() == null ? Question.YES_OR_NO : asked.choices();
        validate(asked.text(), choices);
        String until = asked.until() == null ? AskDocument.DEFAULT_UNTIL : asked.until();
        return new Question(asked.text(), choices, endMillis(until, nowMillis));
    }

    /** Returns the number of the choice in an {@link AnswerDocument}. */
    public static int choice(byte[] body, Question question) throws ApiException {
        return choice(question.choices(), read(body, AnswerDocument.class).choice());
    }

    @SuppressWarnings("ConstantValue") // A JSON list may contain nulls.
    private static void validate(String text, List<String> choices) throws ApiException {
        if (text.isBlank() || bytes(text) > Question.TEXT_BYTES_MAX) {
            throw ApiException.badRequest("text must have 1 to " + Question.TEXT_BYTES_MAX + " bytes");
        }
        boolean withinLimits = choices.stream()
                .allMatch(choice -> choice != null && !choice.isBlank() && bytes(choice) <= Question.CHOICE_BYTES_MAX);
        if (choices.size() < 2 || choices.size() > QuestionResult.CHOICES_MAX || !withinLimits) {
            throw ApiException.badRequest("there must be 2 to " + QuestionResult.CHOICES_MAX
                    + " choices, each with 1 to " + Question.CHOICE_BYTES_MAX + " bytes");
        }
        if (!isValidUnicode(text) || !choices.stream().allMatch(QuestionBodies::isValidUnicode)) {
            throw ApiException.badRequest(
                    "text and choices must be valid Unicode, without unpaired surrogates or U+FFFD");
        }
        if (choices.stream().distinct().count() < choices.size()) {
            throw ApiException.badRequest("two choices are the same");
        }
    }

    /** UTF-8 cannot encode an unpaired surrogate, and voters treat a question with U+FFFD as corrupt. */
    private static boolean isValidUnicode(String text) {
        return text.codePoints().noneMatch(each -> each == 0xFFFD || Character.getType(each) == Character.SURROGATE);
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static long endMillis(String until, long nowMillis) throws ApiException {
        try {
            long endMillis = until.contains("T")
                    ? Instant.parse(until).toEpochMilli()
                    : nowMillis + ConfigDuration.parse(until).nanos() / 1_000_000;
            if (endMillis > nowMillis) {
                return Question.limitEnd(endMillis, nowMillis);
            }
        } catch (IllegalArgumentException | ArithmeticException | DateTimeParseException e) {
            // Rejected below.
        }
        throw ApiException.badRequest(
                "until must be a duration such as 10m, or a future instant such as 2027-01-31T12:00:00Z");
    }

    /** Returns the number of a choice. Names take precedence over numbers. */
    private static int choice(List<String> choices, String nameOrNumber) throws ApiException {
        int index = choices.indexOf(nameOrNumber);
        if (index >= 0) {
            return index + 1;
        }
        if (nameOrNumber.matches("\\d{1,2}")) {
            int number = Integer.parseInt(nameOrNumber);
            if (number >= 1 && number <= choices.size()) {
                return number;
            }
        }
        throw ApiException.badRequest("the choices are: " + String.join(", ", choices));
    }

    private static <T> T read(byte[] body, Class<T> type) throws ApiException {
        try {
            T document = Json.read(body, type);
            if (isComplete(document)) {
                return document;
            }
        } catch (JsonException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
        throw ApiException.badRequest("the body must be a JSON document with "
                + (type == AskDocument.class ? "text, and may have choices and until" : "a choice"));
    }

    @SuppressWarnings("ConstantValue") // The JSON reader leaves missing fields null.
    private static boolean isComplete(@Nullable Object document) {
        return switch (document) {
            case AskDocument ask -> ask.text() != null;
            case AnswerDocument answer -> answer.choice() != null;
            case null, default -> false;
        };
    }
}
