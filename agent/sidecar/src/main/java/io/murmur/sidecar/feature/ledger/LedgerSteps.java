package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.api.LedgerStep;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.StepDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.TransactionDocument;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the transaction steps of a request. */
final class LedgerSteps {
    private static final Pattern VERSION = Pattern.compile("\"(\\d{1,18})\"");

    private LedgerSteps() {}

    /** Returns the step, preceded by the condition in the request's headers, if any. */
    static List<LedgerStep> guarded(ApiRequest request, LedgerStep step) throws ApiException {
        String match = request.header(HttpHeaderNames.IF_MATCH);
        String noneMatch = request.header(HttpHeaderNames.IF_NONE_MATCH);
        if (match == null && noneMatch == null) {
            return List.of(step);
        }
        if (match == null && "*".equals(noneMatch)) {
            return List.of(new LedgerStep.ExpectVersion(step.key(), 0), step);
        }
        Matcher version = VERSION.matcher(String.valueOf(match));
        if (noneMatch != null || !version.matches()) {
            throw ApiException.badRequest(
                    "the ledger accepts If-Match with one version in quotes, or If-None-Match: *");
        }
        return List.of(new LedgerStep.ExpectVersion(step.key(), Long.parseLong(version.group(1))), step);
    }

    /** Parses the body of a transaction. */
    static List<LedgerStep> read(byte[] body) throws ApiException {
        List<LedgerStep> steps = new ArrayList<>();
        for (StepDocument step : documents(body)) {
            try {
                steps.add(step(step));
            } catch (IllegalArgumentException e) {
                throw ApiException.badRequest("steps[" + steps.size() + "]: " + e.getMessage());
            }
        }
        return steps;
    }

    private static List<StepDocument> documents(byte[] body) throws ApiException {
        try {
            return required(Json.readStrictly(body, TransactionDocument.class).steps(), "steps");
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("the body is not a transaction: " + e.getMessage());
        }
    }

    private static LedgerStep step(StepDocument step) {
        String key = required(required(step, "an object").key(), "key");
        return switch (required(step.op(), "op")) {
            case "get" -> rejectExtraFields(0, step, new LedgerStep.Get(key));
            case "delete" -> rejectExtraFields(0, step, new LedgerStep.Delete(key));
            case "put" -> rejectExtraFields(1, step, new LedgerStep.Put(key, value(step, "value")));
            case "add" -> rejectExtraFields(1, step, new LedgerStep.Add(key, required(step.amount(), "amount")));
            case "expect" -> rejectExtraFields(1, step, expectation(step));
            case "call" ->
                rejectExtraFields(
                        2, step, new LedgerStep.Call(required(step.machine(), "machine"), key, value(step, "value")));
            default -> throw new IllegalArgumentException("op must be get, put, delete, add, expect or call");
        };
    }

    private static LedgerStep expectation(StepDocument step) {
        if (step.version() != null) {
            return new LedgerStep.ExpectVersion(step.key(), step.version());
        }
        return step.token() != null
                ? new LedgerStep.ExpectLock(step.key(), step.token())
                : new LedgerStep.ExpectValue(step.key(), value(step, "version, value or token"));
    }

    /** Rejects unused fields. A client that sends a put with a version would mistake it for a condition. */
    private static LedgerStep rejectExtraFields(int used, StepDocument step, LedgerStep read) {
        long fields = Stream.<@Nullable Object>of(
                        step.value(), step.valueBase64(), step.version(), step.token(), step.amount(), step.machine())
                .filter(Objects::nonNull)
                .count();
        if (fields > used) {
            throw new IllegalArgumentException(
                    "it has more fields than " + step.op() + " accepts; each condition is a step of its own");
        }
        return read;
    }

    private static Bytes value(StepDocument step, String needed) {
        if (step.value() != null) {
            return Bytes.utf8(step.value());
        }
        String encoded = required(step.valueBase64(), needed);
        try {
            return Bytes.of(Base64.getDecoder().decode(encoded));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("valueBase64 is not Base64", e);
        }
    }

    private static <T> T required(@Nullable T field, String name) {
        if (field == null) {
            throw new IllegalArgumentException("it needs " + name);
        }
        return field;
    }
}
