package io.murmur.sidecar.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.manual.Page;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands that a newcomer copies from the first pages work as they are written. */
class FirstStepsIT {
    private static final Pattern SCRIPT = Pattern.compile("(?s)Save this as `([^`]+)`:\\s+```sh\\n(.*?)```");

    @TempDir
    Path folder = Path.of("");

    /** What the commands of a page printed. Those of the simulator are tested where it is. */
    private Map<String, String> follow(String page) throws Exception {
        Map<String, String> printed = new HashMap<>();
        try (Newcomer newcomer = new Newcomer(folder)) {
            for (Listing part : Listing.of(page)) {
                if (part.commands().stream().noneMatch(command -> command.line().startsWith("./murmur sim"))) {
                    printed.putAll(newcomer.follow(part));
                }
            }
        }
        return printed;
    }

    private static void assertContains(String expected, @Nullable String printed) {
        assertTrue(printed != null && printed.contains(expected), () -> "no '" + expected + "' in: " + printed);
    }

    @Test
    @Timeout(600)
    @Tag("slow")
    void gettingStarted() throws Exception {
        Map<String, String> printed = follow("docs/start/getting-started.md");
        assertContains("holding the lock", printed.get("./murmur lock backup -- echo holding the lock"));
        assertEquals("red\n", printed.get("./murmur ledger get colour --api http://127.0.0.1:7951"));
    }

    @Test
    @Timeout(600)
    @Tag("slow")
    void plainAgents() throws Exception {
        Map<String, String> printed = follow("docs/operate/plain-agents.md");
        assertEquals("hello\n", printed.get("./murmur get greeting --api http://127.0.0.1:7967"));
        assertContains("\"value\":\"hello\"", printed.get("curl http://127.0.0.1:7957/v1/entries/greeting"));
        assertContains("ada", printed.get("./murmur tree --api http://127.0.0.1:7957"));
        assertContains(" leads", printed.get("./murmur leader --api http://127.0.0.1:7957"));
    }

    @Test
    @Timeout(600)
    @Tag("slow")
    void recipes() throws Exception {
        String page = "docs/guides/recipes.md";
        for (MatchResult script : SCRIPT.matcher(Files.readString(Page.root().resolve(page)))
                .results()
                .toList()) {
            Files.writeString(folder.resolve(script.group(1)), script.group(2));
        }
        // all recipes use the agent that the page starts first
        List<Listing.Command> commands = Listing.of(page).stream()
                .flatMap(part -> part.commands().stream())
                .toList();
        try (Newcomer newcomer = new Newcomer(folder)) {
            Map<String, String> printed = newcomer.follow(new Listing(page, commands));
            assertEquals("on\n", printed.get("./murmur get flags/dark-mode"));
            assertContains(":9000", printed.get("./murmur service find worker"));
            assertEquals("42\n", printed.get("./murmur ledger get jobs/next"));
        }
    }
}
