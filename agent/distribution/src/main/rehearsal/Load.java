import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The clients of a training run. They write and read keys until either limit is reached, and ignore the status of
 * responses. They use plain sockets, because an HTTP client would take the cores from the agents.
 *
 * <p>Usage: Load CLIENTS REQUESTS SECONDS URL..., where a key is appended to each URL
 */
record Load(AtomicInteger requests, long endNanos) {
    private static final String VALUE = "v".repeat(100);
    private static final String LENGTH = "content-length:";

    static void main(String[] words) {
        Load load = new Load(
                new AtomicInteger(Integer.parseInt(words[1])),
                System.nanoTime() + Long.parseLong(words[2]) * 1_000_000_000);
        try (ExecutorService clients = Executors.newCachedThreadPool()) {
            for (int client = 0; client < Integer.parseInt(words[0]); client++) {
                URI url = URI.create(words[3 + client % (words.length - 3)] + client + "-");
                clients.execute(() -> load.run(url));
            }
        }
    }

    private void run(URI url) {
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            socket.setSoTimeout(30_000);
            InputStream in = new BufferedInputStream(socket.getInputStream());
            for (int n = 0; requests.getAndDecrement() > 0 && System.nanoTime() - endNanos < 0; n++) {
                boolean read = n % 8 == 7;
                String body = read ? "" : VALUE;
                String request =
                        (read ? "GET " : "PUT ") + url.getPath() + (read ? n - 1 : n) % 40 + " HTTP/1.1\r\nHost: "
                                + url.getAuthority() + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                skipResponse(in);
            }
        } catch (IOException e) {
            System.err.println("rehearse: a client of " + url + " stops: " + e);
        }
    }

    private static void skipResponse(InputStream in) throws IOException {
        int length = 0;
        for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
            if (line.startsWith(LENGTH)) {
                length = Integer.parseInt(line.substring(LENGTH.length()).strip());
            }
        }
        in.skipNBytes(length);
    }

    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip().toLowerCase(Locale.ROOT);
    }
}
