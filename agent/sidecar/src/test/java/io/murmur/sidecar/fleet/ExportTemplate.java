package io.murmur.sidecar.fleet;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trust.security.Keyring;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Captures a real agent's metrics export for synthetic agents to replay. */
final class ExportTemplate {
    private ExportTemplate() {}

    /**
     * Runs an agent until it has exported its metrics.
     *
     * @param settings additional configuration keys
     */
    static ExportMetricsServiceRequest capture(Path directory, Map<String, String> settings) throws Exception {
        BlockingQueue<byte[]> exports = new LinkedBlockingQueue<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> receive(exchange, exports));
        receiver.start();
        try (Program agent = agent(directory, receiver.getAddress().getPort(), settings)) {
            agent.await("a metrics export", () -> exports.size() > 1);
            exports.clear(); // the next export has every series created at startup
            agent.await("a metrics export", () -> !exports.isEmpty());
            return ExportMetricsServiceRequest.parseFrom(exports.take());
        } finally {
            receiver.stop(0);
        }
    }

    private static void receive(HttpExchange exchange, BlockingQueue<byte[]> exports) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (exchange.getRequestURI().getPath().equals("/v1/metrics")) {
            exports.add(body);
        }
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    /** Starts a group leader, because leaders export the most series. */
    private static Program agent(Path directory, int receiver, Map<String, String> settings) throws Exception {
        String api = "127.0.0.1:" + Ports.free();
        Map<String, String> environment = new HashMap<>();
        ProcessSwarm.set(environment, "agent.name", "template");
        ProcessSwarm.set(environment, "agent.zone", "eu-west");
        ProcessSwarm.set(environment, "agent.bind", "127.0.0.1:0");
        ProcessSwarm.set(environment, "api.bind", api);
        ProcessSwarm.set(environment, "swarm.topology", "hierarchical");
        ProcessSwarm.set(environment, "security.keys", Keyring.generate(new SecureRandom()));
        ProcessSwarm.set(environment, "telemetry.endpoint", "http://127.0.0.1:" + receiver);
        ProcessSwarm.set(environment, "telemetry.interval", "2s");
        settings.forEach((key, value) -> ProcessSwarm.set(environment, key, value));
        Program agent = Program.start("template", directory, ProcessSwarm.command(), environment);
        agent.awaitOk(URI.create("http://" + api + "/v1/version"));
        return agent;
    }
}
