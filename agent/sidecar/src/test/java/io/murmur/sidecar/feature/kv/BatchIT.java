package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.feature.kv.BatchDocuments.DeletedDocument;
import io.murmur.sidecar.feature.kv.BatchDocuments.WrittenDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Batch writes and bulk deletes. */
class BatchIT extends WritingThroughOneAgent {
    private HttpResponse<String> post(String... changes) throws IOException, InterruptedException {
        String body = "{\"changes\":[" + String.join(",", changes).replace('\'', '"') + "]}";
        return api.send(api.request("/v1/entries").POST(BodyPublishers.ofString(body)));
    }

    private List<String> list(String parameters) throws IOException, InterruptedException {
        String page = api.get("/v1/entries?" + parameters).body();
        return Json.read(page, EntriesDocument.class).entries().stream()
                .map(entry -> entry.label() + "=" + entry.value())
                .toList();
    }

    @Test
    void appliesAllChangesOrNone() throws IOException, InterruptedException {
        String response = post("{'key':'all/a','value':'1'}", "{'key':'all/b','valueBase64':'Mg==','ttl':'1h'}")
                .body();
        List<EntryDocument> written = Json.read(response, WrittenDocument.class).entries();
        assertEquals(List.of("all/a=1", "all/b=2"), list("prefix=all/"));
        String first = written.getFirst().version();
        assertEquals(
                200,
                post("{'key':'all/a','value':'3','ifMatch':'" + first + "'}", "{'key':'all/b','delete':true}")
                        .statusCode());
        assertEquals(List.of("all/a=3"), list("prefix=all/"));
        Problem problem =
                assertProblem(412, post("{'key':'all/c','value':'4'}", "{'key':'all/a','value':'5','ifAbsent':true}"));
        assertTrue(problem.detail().startsWith("changes[1]"), problem.detail());
        assertProblem(412, post("{'key':'all/c','value':'4'}", "{'key':'all/none','delete':true}"));
        assertEquals(List.of("all/a=3"), list("prefix=all/"));
    }

    @Test
    void rejectsInvalidBatches() throws IOException, InterruptedException {
        assertProblem(400, post());
        assertProblem(400, post("{'key':'x'}"));
        assertProblem(400, post("{'value':'x'}"));
        assertProblem(400, post("null"));
        assertProblem(400, post("{'key':'x','value':'1','tll':'3s'}"));
        assertProblem(400, post("{'key':'x','value':'1'}", "{'key':'x','value':'2'}"));
        assertProblem(400, post("{'key':'x','value':'1','scope':'world'}"));
        assertProblem(400, post("{'key':'x','delete':true,'ttl':'3s'}"));
        assertProblem(403, post("{'key':'murmur/x','value':'1','writers':'self'}"));
        assertProblem(413, post("{'key':'x','value':'" + "v".repeat(20_000) + "'}"));
        String[] many = IntStream.range(0, 129)
                .mapToObj(i -> "{'key':'x" + i + "','value':''}")
                .toArray(String[]::new);
        assertProblem(400, post(many));
        assertEquals(List.of(), list("prefix=x"));
    }

    @Test
    void deletesByPrefix() throws IOException, InterruptedException {
        for (int part = 0; part < 3; part++) {
            int first = part * 100;
            assertEquals(
                    200,
                    post(IntStream.range(first, first + 100)
                                    .mapToObj(i -> "{'key':'app/" + i + "','value':''}")
                                    .toArray(String[]::new))
                            .statusCode());
        }
        api.put("/v1/entries/apple", "stays");
        api.put("/v1/entries/other/1", "goes");
        assertEquals(301, list("prefix=app/&prefix=other/&limit=1000").size());
        String deleted = api.delete("/v1/entries?prefix=app/&prefix=other/").body();
        assertEquals(new DeletedDocument(301, false), Json.read(deleted, DeletedDocument.class));
        assertEquals(List.of("apple=stays"), list("prefix=app&prefix=other"));
        assertProblem(400, api.delete("/v1/entries"));
        assertProblem(400, api.delete("/v1/entries?prefix="));
        assertEquals(List.of("apple=stays"), list("prefix=app"));
    }
}
