package io.murmur.sidecar.api.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Measures the page's frame rate and memory in Chromium while a synthetic swarm changes a hundred times a second. */
public final class PageFrames {
    private static final int SAMPLES = 10;

    /** Counts frames for MILLIS milliseconds. */
    private static final String FRAMES = """
            new Promise(done => requestAnimationFrame(first => {
              let frames = 0, last = first, longest = 0;
              requestAnimationFrame(function count(now) {
                frames++;
                longest = Math.max(longest, now - last);
                last = now;
                if (now - first < MILLIS) requestAnimationFrame(count);
                else done((1000 * frames / (now - first)).toFixed(1) + ' frames/s, longest ' + longest.toFixed() + ' ms');
              });
            }))""";

    /** The browser must respond within a minute, which limits the length of a sample. */
    private static final int SAMPLE_MILLIS_MAX = 30_000;

    private PageFrames() {}

    public static void measure(int members, int seconds) throws Exception {
        Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "page");
        try (SyntheticSwarm swarm = new SyntheticSwarm(0, members);
                Chromium browser = new Chromium(directory)) {
            browser.show(1200, 900, false);
            swarm.change(100);
            browser.open(swarm.address());
            browser.await("document.querySelector('#delays canvas')");
            int millis = Math.min(SAMPLE_MILLIS_MAX, seconds * 1_000 / SAMPLES);
            for (int passed = millis; passed <= seconds * 1_000; passed += millis) {
                String frames = browser.evaluate(FRAMES.replace("MILLIS", Integer.toString(millis)))
                        .asText();
                System.out.printf("page: %d members, %d s: %s; %s%n", members, passed / 1_000, frames, memory(browser));
            }
            browser.screenshot(directory.resolve("page.png"));
            System.out.printf("page: faults %s, picture in %s%n", browser.errors(), directory);
        }
    }

    private static String memory(Chromium browser) throws Exception {
        browser.call("HeapProfiler.collectGarbage", Map.of());
        JsonNode heap = browser.call("Runtime.getHeapUsage", Map.of());
        JsonNode document = browser.call("Memory.getDOMCounters", Map.of());
        return "heap of scripts %d KB, of the document %d KB, %s nodes, %s listeners"
                .formatted(
                        heap.path("usedSize").asLong() / 1_000,
                        heap.path("embedderHeapUsedSize").asLong() / 1_000,
                        document.path("nodes"),
                        document.path("jsEventListeners"));
    }
}
