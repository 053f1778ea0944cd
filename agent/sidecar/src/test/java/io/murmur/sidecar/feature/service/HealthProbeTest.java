package io.murmur.sidecar.feature.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.murmur.config.ServiceSpec;
import io.murmur.sidecar.os.process.Processes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class HealthProbeTest {
    /** For checks that must not time out, even while classes are loaded on a busy machine. */
    private static final String PATIENT = "every: 1m, within: 30s, ";

    @TempDir
    private Path folder = Path.of("");

    private static CheckResult run(String check) throws Exception {
        return HealthProbe.run(ServiceSpec.read("web", "{port: 80, address: 127.0.0.1, check: {" + check + "}}"));
    }

    @Test
    void anHttpCheckPassesOnlyOn2xxAndFollowsNoRedirect() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        AtomicInteger status = new AtomicInteger(204);
        AtomicInteger followed = new AtomicInteger();
        server.createContext("/health", exchange -> {
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(status.get(), -1);
            exchange.close();
        });
        server.createContext("/elsewhere", exchange -> {
            followed.incrementAndGet();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        String check = PATIENT
                + "http: 'http://127.0.0.1:%d/health'"
                        .formatted(server.getAddress().getPort());
        try {
            assertEquals(CheckResult.HEALTHY, run(check));
            status.set(503);
            assertEquals(CheckResult.unhealthy("answers 503"), run(check));
            status.set(302);
            assertEquals(CheckResult.unhealthy("answers 302"), run(check));
            assertEquals(0, followed.get());
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aSilentServerFailsAnHttpCheckButPassesATcpCheck() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String check = "http: 'http://127.0.0.1:%d/', within: 200ms".formatted(silent.getLocalPort());
            assertFalse(run(check).healthy());
            assertTrue(run(PATIENT + "tcp: '127.0.0.1:%d'".formatted(silent.getLocalPort()))
                    .healthy());
        }
    }

    @Test
    @Tag("slow")
    void aCheckLeavesNoProcessBehind() throws Exception {
        Path pids = folder.resolve("pids");
        String background = "command: [/bin/sh, -c, '(sleep 300 & echo $! >>" + pids + ")";
        assertEquals(CheckResult.HEALTHY, run(PATIENT + background + "']"));
        assertFalse(run(background + "; sleep 300'], within: 3s").healthy());
        assertEquals(2, Processes.lines(pids).size());
        Processes.lines(pids).forEach(Processes::awaitEnd);
    }

    @Test
    void aCommandRunsWithoutAShell() throws Exception {
        Path made = folder.resolve("made");
        assertEquals(
                CheckResult.HEALTHY,
                run(PATIENT + "command: [/bin/sh, -c, 'test $MURMUR_SERVICE:$MURMUR_PORT = web:80']"));
        assertEquals(
                CheckResult.unhealthy("exited with code 1"),
                run(PATIENT + "command: [/bin/false, '; touch " + made + "']"));
        assertFalse(Files.exists(made));
        assertEquals(
                CheckResult.unhealthy("took longer than 100ms"), run("command: [/bin/sleep, '60'], within: 100ms"));
        assertFalse(run("command: [" + folder.resolve("nothing") + "]").healthy());
    }
}
