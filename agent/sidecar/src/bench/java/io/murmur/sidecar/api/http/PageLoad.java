package io.murmur.sidecar.api.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** Measures how soon Chromium shows the page's first view of a made-up tree, beside that of a single group. */
public final class PageLoad {
    private static final int GROUP = 100;

    /** Notes the frame after the one in which the view has its data from the whole swarm. */
    private static final String STOPWATCH = """
            new MutationObserver((_, observer) => {
              if (document.querySelector('#children li') || /^\\d/.test(document.querySelector('#headline')?.textContent)) {
                observer.disconnect();
                requestAnimationFrame(() => setTimeout(() => window.shown = performance.now()));
              }
            }).observe(document, {subtree: true, childList: true, characterData: true})""";

    private static final String TRAFFIC = """
            performance.getEntriesByType('resource').filter(one => one.name.includes('/v1/'))
              .reduce((sum, one) => [sum[0] + 1, sum[1] + one.decodedBodySize], [0, 0])""";

    private PageLoad() {}

    public static void measure(int agents, int runs) throws Exception {
        Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "page");
        try (Chromium browser = new Chromium(directory)) {
            browser.show(1200, 900, false);
            browser.call("Page.enable", Map.of());
            browser.call("Page.addScriptToEvaluateOnNewDocument", Map.of("source", STOPWATCH));
            browser.call("Network.enable", Map.of());
            browser.call("Network.setCacheDisabled", Map.of("cacheDisabled", true));
            for (int size : new int[] {GROUP, agents}) {
                try (SyntheticSwarm swarm = new SyntheticSwarm(new SyntheticTree(size))) {
                    measure(browser, swarm.address() + "ui/#/", size + " agents, overview", runs);
                    measure(browser, swarm.address() + "ui/#/tree", size + " agents, tree", runs);
                }
            }
            System.out.printf("page-load: faults %s%n", browser.errors());
        }
    }

    private static void measure(Chromium browser, String address, String label, int runs) throws Exception {
        long[] millis = new long[runs];
        for (int run = 0; run < runs; run++) {
            browser.open("about:blank");
            browser.await("location.href === 'about:blank'");
            browser.open(address);
            browser.await("window.shown");
            millis[run] = browser.evaluate("shown").asLong();
        }
        JsonNode traffic = browser.evaluate(TRAFFIC);
        long first = millis[0];
        Arrays.sort(millis);
        System.out.printf(
                "page-load: %s: first %d ms, median %d ms, worst %d ms; %s requests to the API, %d KB%n",
                label,
                first,
                millis[runs / 2],
                millis[runs - 1],
                traffic.get(0),
                traffic.get(1).asLong() / 1_000);
    }
}
