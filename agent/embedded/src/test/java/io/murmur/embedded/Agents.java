package io.murmur.embedded;

import static org.junit.jupiter.api.Assertions.fail;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Embedded agents on free loopback ports that share a key, and join the first. */
final class Agents implements AutoCloseable {
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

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

    /** Reads until a value matches, and returns that value. */
    static <T> T await(Callable<T> read, Predicate<T> wanted) throws Exception {
        long began = System.nanoTime();
        T value = read.call();
        while (!wanted.test(value)) {
            if (System.nanoTime() - began > TIMEOUT_NANOS) {
                fail("timed out at " + value);
            }
            LockSupport.parkNanos(20_000_000);
            value = read.call();
        }
        return value;
    }

    static void await(Callable<Boolean> condition) throws Exception {
        var _ = await(condition, holds -> holds);
    }

    @Override
    public void close() {
        started.reversed().forEach(EmbeddedAgent::close);
        http.close();
    }
}
