package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ApiResponseTest {
    @Test
    void onlyA5xxProblemCountsAsAServerError() {
        assertFalse(ApiResponse.json(503, List.of()).isServerError());
        assertFalse(ApiResponse.problem(Problem.of(ProblemKind.NOT_FOUND, "a")).isServerError());
        assertFalse(ApiResponse.failedCall(Problem.of(ProblemKind.OUTCOME_UNKNOWN, "a"))
                .isServerError());
        assertTrue(ApiResponse.problem(Problem.of(ProblemKind.OUTCOME_UNKNOWN, "a"))
                .isServerError());
        assertTrue(ApiResponse.failedCall(Problem.of(ProblemKind.INTERNAL, "a")).isServerError());
        assertTrue(ApiResponse.problem(Problem.of(ProblemKind.INTERNAL, "a")).isServerError());
    }
}
