package io.murmur.sidecar.http;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import java.util.Base64;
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

/** A real browser with one page, steered by the DevTools protocol. It finds no other site than this machine. */
final class Chromium implements AutoCloseable, WebSocket.Listener {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PATIENCE_SECONDS = 60;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<Integer, CompletableFuture<JsonNode>> asked = new ConcurrentHashMap<>();
    private final AtomicInteger last = new AtomicInteger();
    private final StringBuilder message = new StringBuilder();
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private final Process process;
    private final WebSocket socket;

    /**
     * Starts a browser. The test is skipped if there is none.
     *
     * @param folder for its files
     */
    Chromium(Path folder) throws Exception {
        String browser = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(path -> Stream.of("chromium", "chromium-browser", "google-chrome")
                        .map(name -> Path.of(path, name)))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElse("");
        assumeTrue(!browser.isEmpty(), "skipped: there is no Chromium on the PATH to open the page with");
        process = new ProcessBuilder(command(browser, folder))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("browser.log").toFile())
                .start();
        boolean begun = false;
        try {
            socket = http.newWebSocketBuilder()
                    .buildAsync(page(port(folder.resolve("profile/DevToolsActivePort"))), this)
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            call("Runtime.enable", Map.of());
            call("Log.enable", Map.of());
            begun = true;
        } finally {
            if (!begun) {
                process.destroyForcibly();
            }
        }
    }

    private static List<String> command(String browser, Path folder) {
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
                "--user-data-dir=" + folder.resolve("profile")));
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--no-sandbox"); // Chromium does not start as root otherwise
        }
        command.add("about:blank");
        return command;
    }

    /** Waits for the file in which the browser says its port. */
    private int port(Path file) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (System.nanoTime() < end && !process.waitFor(50, TimeUnit.MILLISECONDS)) {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            if (lines.size() >= 2) {
                return Integer.parseInt(lines.getFirst());
            }
        }
        throw new IOException("the browser does not start; see " + file.resolveSibling("../browser.log"));
    }

    private URI page(int port) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json"))
                .build();
        for (JsonNode target :
                JSON.readTree(http.send(request, BodyHandlers.ofString()).body())) {
            if (target.get("type").asText().equals("page")) {
                return URI.create(target.get("webSocketDebuggerUrl").asText());
            }
        }
        throw new IOException("the browser has no page");
    }

    /** Asks the browser to do something, and returns its answer. */
    JsonNode call(String method, Map<String, ?> parameters) throws Exception {
        JsonNode answer = ask(method, parameters);
        assertTrue(answer.has("result"), () -> method + ": " + answer);
        return answer.get("result");
    }

    private JsonNode ask(String method, Map<String, ?> parameters) throws Exception {
        int id = last.incrementAndGet();
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        asked.put(id, answer);
        socket.sendText(JSON.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true)
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    void open(String address) throws Exception {
        call("Page.navigate", Map.of("url", address));
    }

    /** Shows the page on a screen of this size. */
    void show(int width, int height, boolean dark) throws Exception {
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 500));
        Map<String, String> scheme = Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
        call("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
    }

    /** Returns what an expression of the page is, or becomes if it is a promise. */
    JsonNode look(String expression) throws Exception {
        JsonNode answer = evaluate(expression);
        assertTrue(answer.at("/result/exceptionDetails").isMissingNode(), () -> expression + ": " + answer);
        return answer.at("/result/result/value");
    }

    private JsonNode evaluate(String expression) throws Exception {
        return ask("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
    }

    /** Waits until an expression of the page is true. It may fail before, as while another page is being loaded. */
    void await(String expression) throws Exception {
        String look = "new Promise(done => setTimeout(() => done(Boolean(" + expression + ")), 50))";
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!evaluate(look).at("/result/result/value").asBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError(
                        "still not " + expression + ". The page says: " + look("document.body.innerText"));
            }
        }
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

    void picture(Path file) throws Exception {
        JsonNode picture = call("Page.captureScreenshot", Map.of("format", "png"));
        Files.write(file, Base64.getDecoder().decode(picture.get("data").asText()));
    }

    /** Returns what the page did wrong: exceptions, and what its policy forbids. */
    List<String> faults() {
        return List.copyOf(faults);
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean whole) {
        message.append(data);
        if (whole) {
            take(message.toString());
            message.setLength(0);
        }
        from.request(1);
        return null;
    }

    private void take(String text) {
        try {
            JsonNode told = JSON.readTree(text);
            String method = told.path("method").asText();
            CompletableFuture<JsonNode> answer = asked.remove(told.path("id").asInt());
            if (answer != null) {
                answer.complete(told);
            } else if (method.equals("Runtime.exceptionThrown")
                    || (method.equals("Log.entryAdded")
                            && told.at("/params/entry/source").asText().equals("security"))) {
                faults.add(text);
            }
        } catch (IOException e) {
            faults.add(e + ": " + text);
        }
    }

    @Override
    public void close() {
        process.destroy(); // a browser ends properly when it is asked so
        process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join();
        process.destroyForcibly().onExit().join();
        socket.abort();
        http.close();
    }
}
