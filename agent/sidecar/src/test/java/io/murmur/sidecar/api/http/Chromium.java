package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.os.process.Processes;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A real browser with one page, driven over the DevTools protocol. It resolves no host but 127.0.0.1. */
public final class Chromium implements AutoCloseable, WebSocket.Listener {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TIMEOUT_SECONDS = 60;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<Integer, CompletableFuture<JsonNode>> pending = new ConcurrentHashMap<>();
    private final AtomicInteger last = new AtomicInteger();
    private final StringBuilder message = new StringBuilder();
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private final Process process;
    private final WebSocket socket;

    /**
     * Starts a browser, or skips the test if none is installed.
     *
     * @param directory for its profile and log
     */
    public Chromium(Path directory) throws Exception {
        String browser = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(path -> Stream.of("chromium", "chromium-browser", "google-chrome")
                        .map(name -> Path.of(path, name)))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElse("");
        assumeTrue(!browser.isEmpty(), "skipped: there is no Chromium on the PATH to open the page with");
        process = new ProcessBuilder(command(browser, directory))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("browser.log").toFile())
                .start();
        boolean started = false;
        try {
            socket = http.newWebSocketBuilder()
                    .buildAsync(page(port(directory.resolve("profile/DevToolsActivePort"))), this)
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            call("Runtime.enable", Map.of());
            call("Log.enable", Map.of());
            started = true;
        } finally {
            if (!started) {
                process.destroyForcibly();
            }
        }
    }

    private static List<String> command(String browser, Path directory) {
        List<String> command = new ArrayList<>(List.of(
                browser,
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--remote-debugging-port=0",
                "--user-data-dir=" + directory.resolve("profile")));
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--no-sandbox"); // Chromium does not start as root otherwise
        }
        command.add("about:blank");
        return command;
    }

    /** Waits for the file to which the browser writes its port. */
    private int port(Path file) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (System.nanoTime() < end && !process.waitFor(50, TimeUnit.MILLISECONDS)) {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            if (lines.size() >= 2) {
                return Integer.parseInt(lines.getFirst());
            }
        }
        throw new IOException("the browser did not start; see " + file.resolveSibling("../browser.log"));
    }

    /** Waits for the first page, which the browser opens after it has started to listen. */
    private URI page(int port) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json"))
                .build();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        do {
            for (JsonNode target :
                    JSON.readTree(http.send(request, BodyHandlers.ofString()).body())) {
                if (target.get("type").asText().equals("page")) {
                    return URI.create(target.get("webSocketDebuggerUrl").asText());
                }
            }
        } while (System.nanoTime() < end && !process.waitFor(50, TimeUnit.MILLISECONDS));
        throw new IOException("the browser has no page");
    }

    /** Calls a DevTools method and returns its result. */
    JsonNode call(String method, Map<String, ?> parameters) throws Exception {
        JsonNode response = send(method, parameters);
        assertTrue(response.has("result"), () -> method + ": " + response);
        return response.get("result");
    }

    private JsonNode send(String method, Map<String, ?> parameters) throws Exception {
        int id = last.incrementAndGet();
        CompletableFuture<JsonNode> response = new CompletableFuture<>();
        pending.put(id, response);
        socket.sendText(JSON.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true)
                .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        return response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    public void open(String address) throws Exception {
        call("Page.navigate", Map.of("url", address));
    }

    /** Emulates a screen of this size. */
    public void show(int width, int height, boolean dark) throws Exception {
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 500));
        Map<String, String> scheme = Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
        call("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
    }

    /** Evaluates an expression in the page, awaiting it if it is a promise. */
    public JsonNode evaluate(String expression) throws Exception {
        JsonNode response = tryEvaluate(expression);
        assertTrue(response.at("/result/exceptionDetails").isMissingNode(), () -> expression + ": " + response);
        return response.at("/result/result/value");
    }

    private JsonNode tryEvaluate(String expression) throws Exception {
        return send("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
    }

    /** Waits until an expression is true. Errors are ignored, since a page may still be loading. */
    public void await(String expression) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!tryEvaluate("Boolean(" + expression + ")")
                .at("/result/result/value")
                .asBoolean()) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                throw new AssertionError(
                        "still not " + expression + ". The page shows: " + evaluate("document.body.innerText"));
            }
        }
    }

    /** Returns the text of the first element that a selector matches; empty if there is none. */
    String text(String selector) throws Exception {
        return evaluate(find(selector) + "?.textContent ?? ''").asText();
    }

    void awaitText(String selector, String part) throws Exception {
        await(find(selector) + ".textContent.includes(" + JSON.writeValueAsString(part) + ")");
    }

    /** Waits for an element, and clicks it. */
    void click(String selector) throws Exception {
        await("(" + find(selector) + ".click(), true)");
    }

    private static String find(String selector) throws IOException {
        return "document.querySelector(" + JSON.writeValueAsString(selector) + ")";
    }

    /** Reloads the page, and waits until the old one is gone. */
    void reload() throws Exception {
        evaluate("window.old = true");
        call("Page.reload", Map.of());
        await("!window.old");
    }

    /** Presses and releases a key. */
    void press(String key) throws Exception {
        int code = key.equals("Tab") ? '\t' : key.equals("Enter") ? '\r' : 0;
        for (String type : List.of(key.equals("Enter") ? "keyDown" : "rawKeyDown", "keyUp")) {
            call(
                    "Input.dispatchKeyEvent",
                    Map.of(
                            "type",
                            type,
                            "key",
                            key,
                            "code",
                            key,
                            "windowsVirtualKeyCode",
                            code,
                            "text",
                            key.equals("Enter") && type.equals("keyDown") ? "\r" : ""));
        }
    }

    void type(String text) throws Exception {
        call("Input.insertText", Map.of("text", text));
    }

    /** Returns the page's uncaught exceptions and security policy violations. */
    public List<String> errors() {
        return List.copyOf(faults);
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean isLast) {
        message.append(data);
        if (isLast) {
            onMessage(message.toString());
            message.setLength(0);
        }
        from.request(1);
        return null;
    }

    private void onMessage(String text) {
        try {
            JsonNode received = JSON.readTree(text);
            String method = received.path("method").asText();
            CompletableFuture<JsonNode> response =
                    pending.remove(received.path("id").asInt());
            if (response != null) {
                response.complete(received);
            } else if (method.equals("Runtime.exceptionThrown")
                    || (method.equals("Log.entryAdded")
                            && received.at("/params/entry/source").asText().equals("security"))) {
                faults.add(text);
            }
        } catch (IOException e) {
            faults.add(e + ": " + text);
        }
    }

    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroy(); // SIGTERM lets the browser shut down cleanly
        process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join();
        process.destroyForcibly().onExit().join();
        // They outlive the browser, and would write to its profile while the test deletes it.
        children.forEach(ProcessHandle::destroyForcibly);
        children.forEach(child -> Processes.awaitEnd(Long.toString(child.pid())));
        socket.abort();
        http.close();
    }
}
