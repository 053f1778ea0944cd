package io.murmur.ledger.link;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
@Tag("slow")
class PeerLinksIT {
    private static final PeerRequest REQUEST = new PeerRequest("a~1", "", 0, new PeerRequest.ShowCharter());

    @Test
    void aConnectionThatStallsInItsHandshakeIsReopened() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                PeerLinks links = new PeerLinks(null);
                Socket first = nextConnection(links, silent);
                Socket second = nextConnection(links, silent)) {
            assertNotEquals(first.getPort(), second.getPort());
        }
    }

    private static Socket nextConnection(PeerLinks links, ServerSocket server) throws IOException {
        server.setSoTimeout(100);
        for (int attempt = 0; attempt < 300; attempt++) {
            assertInstanceOf(
                    PeerReply.Declined.class,
                    links.send("127.0.0.1:" + server.getLocalPort(), REQUEST, Optional.empty(), Duration.ofSeconds(1))
                            .join());
            try {
                return server.accept();
            } catch (SocketTimeoutException _) {
                // Connections are checked only when a request is sent.
            }
        }
        throw new AssertionError("no new connection");
    }
}
