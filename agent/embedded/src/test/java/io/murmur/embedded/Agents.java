package io.murmur.embedded;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/** Embedded agents on free loopback ports that share a key, and join the first. */
final class Agents implements AutoCloseable {
    final String key = EmbeddedAgent.newKey();
    private final List<EmbeddedAgent> started = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();

    EmbeddedAgent.Builder builder(String name) {
        EmbeddedAgent.Builder builder =
                EmbeddedAgent.builder().name(name).bind("127.0.0.1:0").key(key).set("agent.leave", "100ms");
        return started.isEmpty() ? builder : builder.seeds(started.getFirst().address());
    }

    EmbeddedAgent start(EmbeddedAgent.Builder builder) throws StartException, InterruptedException {
        started.add(builder.start());
        return started.getLast();
    }

    HttpResponse<String> request(InetSocketAddress server, String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getPort() + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        started.reversed().forEach(EmbeddedAgent::close);
        http.close();
    }
}
