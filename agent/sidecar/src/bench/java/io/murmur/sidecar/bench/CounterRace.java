package io.murmur.sidecar.bench;

import io.murmur.crdt.counter.Counter;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Compares the rate of additions to a counter with that of plain writes, over HTTP at one agent, in alternating turns. */
final class CounterRace {
    private static final int TURNS = 5;
    private static final int WARM_UP_TURNS = 3;
    private static final int CONNECTIONS = 16;
    private static final int KEYS = 1_000;

    private CounterRace() {}

    static void measure(int agents, int turnSeconds) throws IOException {
        List<byte[]> writes = IntStream.range(0, KEYS)
                .mapToObj(key -> request("PUT /v1/entries/key-" + key, "12345678"))
                .toList();
        List<byte[]> additions = List.of(request("POST /v1/counters/jobs", "{\"amount\":1}"));
        try (TestSwarm swarm = new TestSwarm()) {
            IntStream.range(0, agents).forEach(_ -> swarm.start());
            swarm.awaitMembers();
            List<Double> ratios = new ArrayList<>();
            long acknowledged = 0;
            for (int turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
                long written = run(swarm, writes, turnSeconds);
                long added = run(swarm, additions, turnSeconds);
                acknowledged += added;
                if (turn >= 0) {
                    ratios.add((double) added / written);
                    System.out.printf(
                            "counter: %d plain writes, %d additions a second%n",
                            written / turnSeconds, added / turnSeconds);
                }
            }
            Collections.sort(ratios);
            System.out.printf(
                    Locale.ROOT,
                    "counter: %d agents, median: %.2f times the rate of plain writes%n",
                    agents,
                    ratios.get(TURNS / 2));
            long expected = acknowledged;
            Eventually.until(() -> swarm.agents().stream().allMatch(agent -> value(agent) == expected));
            System.out.printf("counter: every agent reads the %d acknowledged additions%n", expected);
        }
    }

    private static long value(Sidecar agent) {
        return Counter.read(agent.node().view().parts(), "jobs").total().sum().longValueExact();
    }

    private static byte[] request(String target, String body) {
        return (target + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Keeps one request in flight on each connection, and returns the number that succeeded. */
    private static long run(TestSwarm swarm, List<byte[]> requests, int seconds) throws IOException {
        swarm.awaitConvergence(); // so that no turn pays for the one before
        InetSocketAddress server = Requests.to(swarm.agents().getFirst()).address();
        List<Socket> sockets = new ArrayList<>();
        List<InputStream> responses = new ArrayList<>();
        long untilNanos = System.nanoTime() + seconds * Swarm.SECOND;
        long succeeded = 0;
        try {
            int sent = 0;
            for (; sent < CONNECTIONS; sent++) {
                sockets.add(new Socket(server.getAddress(), server.getPort()));
                responses.add(new BufferedInputStream(sockets.get(sent).getInputStream()));
                sockets.get(sent).getOutputStream().write(requests.get(sent % requests.size()));
            }
            for (int received = 0; received < sent; received++) {
                succeeded += LookupRace.isOk(responses.get(received % CONNECTIONS)) ? 1 : 0;
                if (System.nanoTime() < untilNanos) {
                    sockets.get(sent % CONNECTIONS).getOutputStream().write(requests.get(sent++ % requests.size()));
                }
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        return succeeded;
    }
}
