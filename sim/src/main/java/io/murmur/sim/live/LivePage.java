package io.murmur.sim.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.murmur.sim.recording.RunListener;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Serves a live view of a run on the loopback interface. Changes to the picture are streamed as server-sent events. The
 * run never waits for a client: a slow client gets the accumulated changes in its next event.
 */
public final class LivePage implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long PAUSE_MILLIS = 100;
    /** How long clients have to receive the final picture. */
    private static final long DRAIN_MILLIS = 1_000;

    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    /** The accepted Host headers. Rejecting others prevents DNS rebinding. */
    private static final Pattern LOOPBACK_HOST = Pattern.compile("(127\\.0\\.0\\.1|localhost|\\[::1])(:\\d+)?");

    private final LivePicture picture = new LivePicture();
    private final CountDownLatch finished = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;

    /**
     * Starts the server.
     *
     * @param port 0 for any free port
     * @throws IOException if the port is in use
     */
    public LivePage(int port) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    /** Returns the listener that must be attached to the runs. */
    public RunListener listener() {
        return picture;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String host = exchange.getRequestHeaders().getFirst("Host");
            if (host == null || !LOOPBACK_HOST.matcher(host).matches()) {
                exchange.sendResponseHeaders(FORBIDDEN, -1);
                return;
            }
            switch (exchange.getRequestURI().getPath()) {
                case "/" -> resource(exchange, "live.html", "text/html");
                case "/live.js" -> resource(exchange, "live.js", "text/javascript");
                case "/changes" -> changes(exchange);
                default -> exchange.sendResponseHeaders(NOT_FOUND, -1);
            }
        }
    }

    private static void resource(HttpExchange exchange, String name, String type) throws IOException {
        try (InputStream in = LivePage.class.getResourceAsStream("/report/" + name)) {
            if (in == null) {
                throw new IOException("missing in this build: " + name);
            }
            byte[] page = in.readAllBytes();
            exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
            exchange.sendResponseHeaders(OK, page.length);
            exchange.getResponseBody().write(page);
        }
    }

    /** Streams changes until the last run finishes, then sends an {@code end} event. */
    private void changes(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.sendResponseHeaders(OK, 0);
        OutputStream out = exchange.getResponseBody();
        Client client = new Client();
        boolean ended = false;
        while (!ended) {
            ended = awaitNextPicture();
            ObjectNode data = MAPPER.valueToTree(picture.status());
            client.update(picture.frame(), data);
            out.write(("event: " + (ended ? "end" : "picture") + "\ndata: " + data + "\n\n").getBytes(UTF_8));
            out.flush();
        }
    }

    /** Waits until the next picture is due. Returns whether it is the last. */
    private boolean awaitNextPicture() throws IOException {
        try {
            return finished.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the simulator is shutting down", e);
        }
    }

    /** What one client has been sent. */
    private static final class Client {
        private int run;
        private int[] pixels = new int[0];
        private int[] groupOf = new int[0];
        private LiveTree tree = LiveTree.NONE;

        /** Adds the changes since the previous event. With {@code fresh}, the client first clears its picture. */
        @SuppressWarnings("ReferenceEquality") // each round has its own tree
        void update(LivePicture.Frame frame, ObjectNode data) {
            int agents = frame.pixels().length;
            data.put("agents", agents).put("fresh", frame.run() != run);
            if (frame.run() != run) {
                run = frame.run();
                pixels = new int[agents];
                groupOf = new int[agents];
            }
            data.put("changes", PixelChanges.diff(pixels, frame.pixels()));
            if (frame.tree() != tree) {
                tree = frame.tree();
                data.put("moves", PixelChanges.diff(groupOf, tree.groupOf()));
                data.set("tiles", MAPPER.valueToTree(tree.tiles()));
            }
        }
    }

    /** Sends the {@code end} event to connected clients and stops the server. */
    @Override
    public void close() {
        finished.countDown();
        threads.shutdown();
        try {
            if (!threads.awaitTermination(DRAIN_MILLIS, TimeUnit.MILLISECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        server.stop(0);
    }
}
