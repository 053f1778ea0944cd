package io.murmur.sidecar.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.run.Sidecar;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;

/** HTTP requests whose responses are not checked against the API's contract. */
public final class PlainHttp {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private PlainHttp() {}

    public static HttpRequest.Builder request(Sidecar agent, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + CommandRun.api(agent) + path));
    }

    /** Returns the status of the response. */
    public static int send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    public static String get(URI uri, String accept) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(uri).header("Accept", accept).build();
        return HTTP.send(request, BodyHandlers.ofString()).body();
    }

    public static JsonNode json(URI uri) throws IOException, InterruptedException {
        return new ObjectMapper().readTree(get(uri, "application/json"));
    }
}
