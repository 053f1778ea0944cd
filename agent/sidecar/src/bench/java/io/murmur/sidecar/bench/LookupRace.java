package io.murmur.sidecar.bench;

import io.murmur.config.ServiceSpec;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.service.Services.Search;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.DnsClient;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * Compares the rate of a repeated lookup at an agent of a tree with that at an agent of a flat swarm, in alternating
 * turns. Both swarms have the same instances, spread over their agents.
 */
final class LookupRace {
    private static final int AGENTS = 9;
    private static final int TURNS = 5;
    /** The number of requests in flight, so that the server is never idle. */
    private static final int WINDOW = 16;

    private static final String SETTINGS = "{dns: {bind: '127.0.0.1:0'}}";
    private static final byte[] REQUEST =
            "GET /v1/services/web HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private LookupRace() {}

    private interface Load {
        /** Returns the number of correct responses until a deadline. */
        long run(Sidecar agent, long untilNanos) throws IOException;
    }

    /** @param instances at most 28, which fit into a DNS response without EDNS */
    static void measure(int instances, int turnSeconds) throws Exception {
        try (TestSwarm flat = new TestSwarm();
                TestSwarm tree = new TestSwarm()) {
            for (int i = 0; i < AGENTS; i++) {
                flat.start(SETTINGS);
            }
            flat.awaitMembers();
            tree.startTree(AGENTS, SETTINGS);
            Sidecar inFlat = populate(flat, instances);
            Sidecar inTree = populate(tree, instances);
            race("HTTP", LookupRace::http, inFlat, inTree, turnSeconds);
            race("DNS", (agent, until) -> dns(agent, until, instances), inFlat, inTree, turnSeconds);
        }
    }

    private static Sidecar populate(TestSwarm swarm, int instances) throws Exception {
        for (int i = 0; i < instances; i++) {
            String spec = "{port: 80, id: i%d, address: 127.0.1.%d}".formatted(i, i + 1);
            swarm.agents()
                    .get(i % AGENTS)
                    .registrations()
                    .register(ServiceSpec.read("web", spec))
                    .join();
        }
        Sidecar agent = swarm.agents().getLast();
        Search all = new Search(List.of(), false, false, instances);
        Eventually.until(() -> agent.services().find("web", all).size() == instances);
        return agent;
    }

    private static void race(String protocol, Load load, Sidecar flat, Sidecar tree, int seconds) throws IOException {
        List<Double> ratios = new ArrayList<>();
        for (int turn = -2; turn < TURNS; turn++) { // negative turns warm up
            boolean flatFirst = turn % 2 == 0;
            double first = rate(load, flatFirst ? flat : tree, seconds);
            double second = rate(load, flatFirst ? tree : flat, seconds);
            double inFlat = flatFirst ? first : second;
            double inTree = flatFirst ? second : first;
            if (turn >= 0) {
                ratios.add(inTree / inFlat);
                System.out.printf(Locale.ROOT, "lookups: %s flat %.0f, tree %.0f a second%n", protocol, inFlat, inTree);
            }
        }
        Collections.sort(ratios);
        System.out.printf(
                Locale.ROOT,
                "lookups: %s in a tree, median: %.2f times the flat rate%n",
                protocol,
                ratios.get(TURNS / 2));
    }

    private static double rate(Load load, Sidecar agent, int seconds) throws IOException {
        long start = System.nanoTime();
        return load.run(agent, start + seconds * 1_000_000_000L) * 1e9 / (System.nanoTime() - start);
    }

    private static long dns(Sidecar agent, long untilNanos, int instances) throws IOException {
        long correct = 0;
        try (DnsClient client = new DnsClient(agent)) {
            for (int i = 0; i < WINDOW; i++) {
                client.send("web.service.murmur");
            }
            while (System.nanoTime() < untilNanos) {
                correct += client.receive().answers() == instances ? 1 : 0;
                client.send("web.service.murmur");
            }
        }
        return correct;
    }

    /** Keeps one request in flight on each of several connections. */
    private static long http(Sidecar agent, long untilNanos) throws IOException {
        InetSocketAddress server = Requests.to(agent).address();
        List<Socket> sockets = new ArrayList<>();
        List<InputStream> responses = new ArrayList<>();
        long correct = 0;
        try {
            for (int i = 0; i < WINDOW; i++) {
                sockets.add(new Socket(server.getAddress(), server.getPort()));
                responses.add(new BufferedInputStream(sockets.get(i).getInputStream()));
                sockets.get(i).getOutputStream().write(REQUEST);
            }
            for (int i = 0; System.nanoTime() < untilNanos; i = (i + 1) % WINDOW) {
                correct += isOk(responses.get(i)) ? 1 : 0;
                sockets.get(i).getOutputStream().write(REQUEST);
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        return correct;
    }

    static boolean isOk(InputStream response) throws IOException {
        boolean ok = line(response).contains(" 200 ");
        int length = 0;
        for (String header = line(response); !header.isEmpty(); header = line(response)) {
            if (header.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                length = Integer.parseInt(
                        header.substring(header.indexOf(':') + 1).strip());
            }
        }
        response.skipNBytes(length);
        return ok;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
