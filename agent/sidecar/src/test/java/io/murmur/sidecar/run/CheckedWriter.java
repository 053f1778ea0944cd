package io.murmur.sidecar.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/** A client that writes its own keys, and tracks the values that an agent may validly have for each. */
final class CheckedWriter {
    private static final String NOTHING = "";
    private static final int KEYS = 10;

    /** Long enough to be stored by reference. */
    private static final int LARGE_CHARS = 20_000;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, List<String>> possible = new HashMap<>();
    private final String urlPrefix;
    private final Random random;
    private int writes;

    CheckedWriter(String api, long seed) {
        this.urlPrefix = api + "/v1/entries/" + Long.toHexString(seed) + "-";
        this.random = new Random(seed);
    }

    /**
     * Runs all writers concurrently. After {@code acks} acknowledgements, stops the agent, which ends the writers.
     */
    static void write(List<CheckedWriter> writers, int acks, Stopper stopper) throws Exception {
        Semaphore acknowledged = new Semaphore(0);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> writing = new ArrayList<>();
            for (CheckedWriter writer : writers) {
                writing.add(threads.submit(() -> writer.writeUntilItFails(acknowledged)));
            }
            acknowledged.acquire(acks);
            stopper.stop();
            for (Future<?> each : writing) {
                each.get();
            }
        }
    }

    /** Stops an agent. */
    interface Stopper {
        void stop() throws Exception;
    }

    private int writeUntilItFails(Semaphore acknowledged) throws InterruptedException {
        try {
            while (true) {
                write("%s%d".formatted(urlPrefix, random.nextInt(KEYS)));
                acknowledged.release();
            }
        } catch (IOException killed) {
            return writes;
        }
    }

    private void write(String address) throws IOException, InterruptedException {
        List<String> held = possible.computeIfAbsent(address, none -> new ArrayList<>(List.of(NOTHING)));
        int draw = random.nextInt(10);
        String value = draw < 2 ? NOTHING : writes++ + "x".repeat(draw == 2 ? LARGE_CHARS : 50);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address));
        held.add(value);
        int status = http.send(
                        (value.isEmpty() ? request.DELETE() : request.PUT(BodyPublishers.ofString(value))).build(),
                        BodyHandlers.discarding())
                .statusCode();
        assertTrue(status == 200 || (status == 404 && value.isEmpty()), "status " + status);
        held.clear();
        held.add(value);
    }

    /** Checks that the agent has, for every key, the last acknowledged value or the one that was in flight. */
    static void compare(List<CheckedWriter> writers) throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Integer>> reading = writers.stream()
                    .map(writer -> (Callable<Integer>) writer::compare)
                    .toList();
            for (Future<Integer> each : threads.invokeAll(reading)) {
                each.get();
            }
        }
    }

    private int compare() throws IOException, InterruptedException {
        for (Map.Entry<String, List<String>> key : possible.entrySet()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(key.getKey()))
                    .header("Accept", "application/octet-stream")
                    .build();
            HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
            String held = response.statusCode() == 404 ? NOTHING : response.body();
            assertEquals(response.statusCode() == 404 ? 404 : 200, response.statusCode(), held);
            assertTrue(key.getValue().contains(held), () -> "lost: " + key + ", there is " + held);
            key.setValue(new ArrayList<>(List.of(held)));
        }
        return possible.size();
    }
}
