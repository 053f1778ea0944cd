package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Conditional reads and writes: {@code If-Match} and {@code If-None-Match}. */
class PreconditionsIT extends WritingThroughOneAgent {
    @Test
    void rejectsAWriteWithAStaleVersion() throws IOException, InterruptedException {
        String read = tag(api.put("/v1/entries/changed", "one"));
        assertEquals(read, tag(api.get("/v1/entries/changed")));
        String second = tag(put("/v1/entries/changed", "two", "If-Match", read));
        Problem problem = assertProblem(412, put("/v1/entries/changed", "three", "If-Match", read));
        assertTrue(second.contains(problem.detail().replace("this agent holds version ", "")), problem.detail());
        assertEquals("two", value("/v1/entries/changed"));
        assertProblem(412, delete("/v1/entries/changed", "If-Match", read));
        assertEquals(
                200,
                delete("/v1/entries/changed", "If-Match", "\"1.0\", " + second).statusCode());
        assertProblem(412, put("/v1/entries/changed", "four", "If-Match", "*"));
    }

    @Test
    void ifNoneMatchCreatesAnEntryOnlyOnce() throws IOException, InterruptedException {
        assertEquals(200, put("/v1/entries/made", "one", "If-None-Match", "*").statusCode());
        assertProblem(412, put("/v1/entries/made", "two", "If-None-Match", "*"));
        assertEquals("one", value("/v1/entries/made"));
        api.delete("/v1/entries/made");
        assertEquals(
                200, put("/v1/entries/made", "three", "If-None-Match", "*").statusCode(), "a deleted one is not there");
    }

    @Test
    void preconditionsApplyToLargeValues() throws IOException, InterruptedException {
        String text = "x".repeat(100_000);
        String tag = tag(put("/v1/entries/long", text, "If-None-Match", "*"));
        assertProblem(412, put("/v1/entries/long", text + "y", "If-None-Match", tag));
        assertEquals(200, put("/v1/entries/long", text + "y", "If-Match", tag).statusCode());
    }

    @Test
    void exactlyOneOfConcurrentConditionalWritesSucceeds() throws Exception {
        String tag = tag(api.put("/v1/entries/contended", "0"));
        List<Future<Integer>> writes = new ArrayList<>();
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 32; i++) {
                String value = "writer " + i;
                writes.add(writers.submit(() ->
                        put("/v1/entries/contended", value, "If-Match", tag).statusCode()));
            }
        }
        int written = 0;
        for (Future<Integer> write : writes) {
            written += write.get() == 200 ? 1 : 0;
        }
        assertEquals(1, written);
    }

    @Test
    void aConditionalReadOfTheCurrentVersionIs304() throws IOException, InterruptedException {
        String tag = tag(api.put("/v1/entries/cached", "one"));
        HttpResponse<String> known = api.send(api.request("/v1/entries/cached")
                .header("If-None-Match", "W/" + tag)
                .GET());
        assertEquals(304, known.statusCode());
        assertEquals("", known.body());
        assertEquals(tag, tag(known));
        assertTrue(known.headers().firstValue("Content-Length").isEmpty());
        assertProblem(
                412,
                api.send(api.request("/v1/entries/cached")
                        .header("If-Match", "\"1.0\"")
                        .GET()));
        assertEquals(
                200,
                api.send(api.request("/v1/entries/cached")
                                .header("If-None-Match", "\"1.0\"")
                                .GET())
                        .statusCode());
    }

    @Test
    void rejectsAMalformedCondition() throws IOException, InterruptedException {
        for (String malformed : List.of("1.0", "\"1.0", "\"1.0\" \"2.0\"", "*, \"1.0\"", ",")) {
            assertProblem(400, put("/v1/entries/nonsense", "x", "If-Match", malformed));
        }
        assertProblem(404, api.get("/v1/entries/nonsense"));
    }

    private HttpResponse<String> put(String path, String body, String header, String value)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = api.request(path).header(header, value);
        return api.send(request.PUT(BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> delete(String path, String header, String value)
            throws IOException, InterruptedException {
        return api.send(api.request(path).header(header, value).DELETE());
    }

    private static String tag(HttpResponse<String> response) {
        return response.headers().firstValue("ETag").orElseThrow();
    }

    private String value(String path) throws IOException, InterruptedException {
        return String.valueOf(
                Json.read(api.get(path).body(), EntryDocument.class).value());
    }
}
