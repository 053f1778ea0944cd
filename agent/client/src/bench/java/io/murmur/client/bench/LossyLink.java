package io.murmur.client.bench;

import io.murmur.client.MurmurClient;
import io.murmur.client.SwarmCalls;
import io.murmur.protocol.testing.Ports;
import io.murmur.protocol.testing.UdpRelay;
import java.util.Arrays;
import java.util.Random;

/** A relay between two agents that loses 5 % of their datagrams, and delays the others by 40 ms. */
final class LossyLink {
    private LossyLink() {}

    /** Makes calls of 1 MiB each way across the link, and prints their time and traffic. */
    static void measure(Processes processes) throws Exception {
        try (UdpRelay link = new UdpRelay(_ -> 40_000_000, 0.05)) {
            int[] ports = {Ports.free(), Ports.free()};
            int ada = link.connect(ports[0]);
            MurmurClient client = MurmurClient.at(processes.agent("ada", ports[0], ada, ada));
            processes.worker(processes.agent("ben", ports[1], link.connect(ports[1]), ada));
            SwarmCalls calls = client.calls();
            Processes.await(() -> calls.call("echo", ""));
            byte[] body = new byte[1 << 20];
            new Random(1).nextBytes(body);
            for (int i = 0; i < 7; i++) {
                long startNanos = System.nanoTime();
                long before = link.bytes();
                boolean intact =
                        Arrays.equals(body, calls.call("echo", body).body().bytes());
                System.out.printf(
                        "intact: %s; %.1f s; %.2f times the bytes; incarnations, which a suspicion raises: %s%n",
                        intact,
                        (System.nanoTime() - startNanos) / 1e9,
                        (link.bytes() - before) / 2.0 / body.length,
                        client.members().stream()
                                .map(member -> member.incarnation())
                                .toList());
            }
        }
    }
}
