package io.murmur.sim.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.murmur.sim.chronicle.RunListener;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Serves a page that shows a run while it goes on, on this machine only. The page gets each change of the picture as a
 * server-sent event. The run never waits for it: what a slow page misses is in its next event.
 */
public final class LivePage implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long PAUSE_MILLIS = 100;
    /** A page has so long to take the last picture. */
    private static final long FAREWELL_MILLIS = 1_000;

    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    /** Names of this machine. Another name would be a page of somebody else that reads this one. */
    private static final Pattern OWN = Pattern.compile("(127\\.0\\.0\\.1|localhost|\\[::1])(:\\d+)?");

    private final LivePicture picture = new LivePicture();
    private final CountDownLatch over = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;

    /**
     * Opens the page.
     *
     * @param port 0 for any free one
     * @throws IOException if the port is not free
     */
    public LivePage(int port) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    /** Returns what must follow the runs. */
    public RunListener scribe() {
        return picture;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String host = exchange.getRequestHeaders().getFirst("Host");
            if (host == null || !OWN.matcher(host).matches()) {
                exchange.sendResponseHeaders(FORBIDDEN, -1);
                return;
            }
            switch (exchange.getRequestURI().getPath()) {
                case "/" -> page(exchange);
                case "/changes" -> changes(exchange);
                default -> exchange.sendResponseHeaders(NOT_FOUND, -1);
            }
        }
    }

    private static void page(HttpExchange exchange) throws IOException {
        try (InputStream in = LivePage.class.getResourceAsStream("/report/live.html")) {
            if (in == null) {
                throw new IOException("missing in this build: live.html");
            }
            byte[] page = in.readAllBytes();
            exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
            exchange.sendResponseHeaders(OK, page.length);
            exchange.getResponseBody().write(page);
        }
    }

    /** Tells a page all changes until the last run is over, and then that it is. */
    private void changes(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.sendResponseHeaders(OK, 0);
        OutputStream out = exchange.getResponseBody();
        int run = 0;
        byte[] shown = new byte[0];
        boolean ended = false;
        while (!ended) {
            ended = waited();
            LivePicture.Frame frame = picture.frame();
            boolean fresh = frame.run() != run;
            if (fresh) {
                run = frame.run();
                shown = new byte[frame.pixels().length];
            }
            event(out, ended ? "end" : "picture", fresh, shown, frame.pixels());
        }
    }

    /** Waits for the next picture. Returns whether it is the last. */
    private boolean waited() throws IOException {
        try {
            return over.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the simulator ends", e);
        }
    }

    /**
     * Tells a page what has changed.
     *
     * @param fresh whether the picture is of another run than before, and begins with nothing
     */
    private void event(OutputStream out, String name, boolean fresh, byte[] shown, byte[] now) throws IOException {
        ObjectNode data = MAPPER.valueToTree(picture.status());
        data.put("agents", now.length);
        data.put("fresh", fresh);
        data.put("changes", Base64.getEncoder().encodeToString(PixelChanges.take(shown, now)));
        out.write(("event: " + name + "\ndata: " + data + "\n\n").getBytes(UTF_8));
        out.flush();
    }

    /** Tells open pages that all runs are over, and closes the port. */
    @Override
    public void close() {
        over.countDown();
        threads.shutdown();
        try {
            if (!threads.awaitTermination(FAREWELL_MILLIS, TimeUnit.MILLISECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        server.stop(0);
    }
}
