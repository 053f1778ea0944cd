package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.run.Sidecar;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for tests. It checks responses against the {@link Contract}.
 *
 * @param address the address of the agent's API
 */
public record Requests(InetSocketAddress address) {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    public static Requests to(Sidecar sidecar) {
        ApiServer api = sidecar.api();
        assertNotNull(api);
        return new Requests(api.bound());
    }

    public HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + address.getPort() + path));
    }

    public HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(request(path).GET());
    }

    public byte[] raw(String path) throws IOException, InterruptedException {
        HttpRequest request =
                request(path).header("Accept", "application/octet-stream").build();
        return HTTP.send(request, BodyHandlers.ofByteArray()).body();
    }

    public HttpResponse<String> put(String path, String body) throws IOException, InterruptedException {
        return send(request(path).PUT(BodyPublishers.ofString(body)));
    }

    public HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
        return send(request(path).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    public HttpResponse<String> delete(String path) throws IOException, InterruptedException {
        return send(request(path).DELETE());
    }

    public HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpRequest sent = request.build();
        HttpResponse<String> response = HTTP.send(sent, BodyHandlers.ofString());
        Contract.check(sent, response);
        return response;
    }

    public Events events(String path, @Nullable String lastId) throws IOException, InterruptedException {
        return new Events(HTTP, request(path), lastId);
    }

    /** Returns the agent's state root. */
    public String root() throws IOException, InterruptedException {
        return Json.read(get("/v1/health").body(), HealthDocument.class).root();
    }

    /** Asserts that the response is a problem document with this status, and returns it. */
    public static Problem assertProblem(int status, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), response.body());
        assertEquals(
                "application/problem+json",
                response.headers().firstValue("Content-Type").orElse(""));
        Problem problem = Json.read(response.body(), Problem.class);
        assertEquals(status, problem.status());
        return problem;
    }
}
