package io.murmur.sidecar.fleet;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.testing.Ports;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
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

/** Asks a real agent once what it tells a Collector in numbers, so that synthetic ones can tell the same. */
final class Portrait {
    private Portrait() {}

    /**
     * Runs an agent until it has told its metrics.
     *
     * @param knobs beside those that it needs to run
     */
    static ExportMetricsServiceRequest take(Path folder, Map<String, String> knobs) throws Exception {
        BlockingQueue<byte[]> told = new LinkedBlockingQueue<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> hear(exchange, told));
        receiver.start();
        try (Program agent = agent(folder, receiver.getAddress().getPort(), knobs)) {
            agent.await("an agent that tells of itself", () -> told.size() > 1);
            told.clear(); // the next one has all that came with the start
            agent.await("an agent that tells of itself", () -> !told.isEmpty());
            return ExportMetricsServiceRequest.parseFrom(told.take());
        } finally {
            receiver.stop(0);
        }
    }

    private static void hear(HttpExchange exchange, BlockingQueue<byte[]> told) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (exchange.getRequestURI().getPath().equals("/v1/metrics")) {
            told.add(body);
        }
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    /** One that leads a group, since leaders tell more than others. */
    private static Program agent(Path folder, int receiver, Map<String, String> knobs) throws Exception {
        String api = "127.0.0.1:" + Ports.free(1).getFirst();
        Map<String, String> environment = new HashMap<>();
        ProcessSwarm.set(environment, "agent.name", "portrait");
        ProcessSwarm.set(environment, "agent.zone", "eu-west");
        ProcessSwarm.set(environment, "agent.bind", "127.0.0.1:0");
        ProcessSwarm.set(environment, "api.bind", api);
        ProcessSwarm.set(environment, "swarm.topology", "hierarchical");
        ProcessSwarm.set(environment, "security.keys", Keyring.generate(new SecureRandom()));
        ProcessSwarm.set(environment, "telemetry.endpoint", "http://127.0.0.1:" + receiver);
        ProcessSwarm.set(environment, "telemetry.interval", "2s");
        knobs.forEach((knob, value) -> ProcessSwarm.set(environment, knob, value));
        Program agent = Program.start("portrait", folder, ProcessSwarm.command(), environment);
        agent.awaitAnswer(URI.create("http://" + api + "/v1/version"));
        return agent;
    }
}
