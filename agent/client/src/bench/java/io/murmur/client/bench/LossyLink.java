package io.murmur.client.bench;

import io.murmur.client.MurmurClient;
import io.murmur.client.SwarmCalls;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A relay between two agents that loses 5 % of their datagrams, and delays the others by 40 ms. */
final class LossyLink {
    private static final int PACKET_HEADER_BYTES = 28;
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private final ScheduledExecutorService delay = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong bytes = new AtomicLong();
    private final Random random = new Random(1);

    /** Makes calls of 1 MiB each way across the link, and prints their time and traffic. */
    static void measure(Processes processes) throws Exception {
        LossyLink link = new LossyLink();
        try (DatagramSocket ada = new DatagramSocket(0, HOST);
                DatagramSocket ben = new DatagramSocket(0, HOST)) {
            int[] ports = {Processes.freePort(), Processes.freePort()};
            link.forward(ada, ben, ports[0]);
            link.forward(ben, ada, ports[1]);
            MurmurClient client =
                    MurmurClient.at(processes.agent("ada", ports[0], ada.getLocalPort(), ada.getLocalPort()));
            processes.worker(processes.agent("ben", ports[1], ben.getLocalPort(), ada.getLocalPort()));
            SwarmCalls calls = client.calls();
            Processes.await(() -> calls.call("echo", ""));
            byte[] body = new byte[1 << 20];
            new Random(1).nextBytes(body);
            for (int i = 0; i < 7; i++) {
                long startNanos = System.nanoTime();
                link.bytes.set(0);
                boolean intact =
                        Arrays.equals(body, calls.call("echo", body).body().bytes());
                System.out.printf(
                        "intact: %s; %.1f s; %.2f times the bytes; incarnations, which a suspicion raises: %s%n",
                        intact,
                        (System.nanoTime() - startNanos) / 1e9,
                        link.bytes.get() / 2.0 / body.length,
                        client.members().stream()
                                .map(member -> member.incarnation())
                                .toList());
            }
        }
    }

    /** Passes what arrives at an agent's advertised address to its port, as if from the other agent's address. */
    private void forward(DatagramSocket in, DatagramSocket out, int port) throws IOException {
        in.setReceiveBufferSize(4 << 20);
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    DatagramPacket packet = new DatagramPacket(new byte[2_048], 2_048);
                    in.receive(packet);
                    bytes.addAndGet(packet.getLength() + PACKET_HEADER_BYTES);
                    boolean fromItself = packet.getPort() == port;
                    packet.setPort(port);
                    if (random.nextDouble() >= 0.05) {
                        Callable<Boolean> send = () -> {
                            (fromItself ? in : out).send(packet);
                            return true;
                        };
                        var _ = delay.schedule(send, 40, TimeUnit.MILLISECONDS);
                    }
                }
            } catch (IOException e) {
                // the link is closed
            }
        });
    }
}
