package io.murmur.sidecar.os.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SocketOwnerIT {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAnOpenConnectionHasAnOwner(boolean dualStack) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            InetSocketAddress to = (InetSocketAddress) server.getLocalSocketAddress();
            InetSocketAddress from;
            try (SocketChannel client =
                    dualStack ? SocketChannel.open() : SocketChannel.open(StandardProtocolFamily.INET)) {
                client.connect(to);
                from = (InetSocketAddress) client.getLocalAddress();
                assertEquals(OptionalInt.of(Account.ownUser()), SocketOwner.query(from, to));
                assertEquals(OptionalInt.of(Account.ownUser()), SocketOwner.scan(from, to));
            }

            assertEquals(OptionalInt.empty(), SocketOwner.of(from, to), "a closed socket");
            assertEquals(OptionalInt.empty(), SocketOwner.of(to, to), "a listener");
        }
    }
}
