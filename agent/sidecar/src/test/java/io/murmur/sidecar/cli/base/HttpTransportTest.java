package io.murmur.sidecar.cli.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class HttpTransportTest {
    @Test
    void aWriteWhoseResponseIsLostIsSentOnce() throws IOException {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            received.add(exchange.getRequestMethod());
            exchange.close();
        });
        server.start();
        try {
            HttpTransport transport =
                    new HttpTransport("http://127.0.0.1:" + server.getAddress().getPort(), "");
            List<String> methods = List.of("DELETE", "PUT", "POST");
            for (String method : methods) {
                var request = new ApiTransport.Request(method, "/v1/counters/c", null, Map.of(), Duration.ofMinutes(1));
                assertThrows(IOException.class, () -> transport.send(request));
            }
            assertEquals(methods, received);
        } finally {
            server.stop(0);
        }
    }
}
