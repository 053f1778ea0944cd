package io.murmur.sidecar.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.manual.Page;
import io.murmur.sidecar.os.health.Trouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every link from a page of the manual to a file of the repository, or to a heading in one, leads there. */
class LinksTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```|^ {4}[^\n]*|`[^`\n]*`");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*)$");
    private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(Page.root().resolve("docs"))) {
            return Stream.concat(Stream.of("README.md", "agent/README.md").map(Page.root()::resolve), files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList();
        }
    }

    private static List<String> deadLinks(Path page) throws IOException {
        List<String> dead = new ArrayList<>();
        Matcher link = LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll(""));
        while (link.find()) {
            String target = link.group(1);
            if (!target.matches("[a-z]+:.*") && !leadsSomewhere(page, target)) {
                dead.add(Page.root().relativize(page) + ": " + target);
            }
        }
        return dead;
    }

    private static boolean leadsSomewhere(Path page, String target) throws IOException {
        int hash = target.indexOf('#');
        String name = hash < 0 ? target : target.substring(0, hash);
        Path file = name.isEmpty() ? page : page.resolveSibling(name).normalize();
        return Files.exists(file)
                && (hash < 0 || anchors(Files.readString(file)).contains(target.substring(hash + 1)));
    }

    /** The anchors of a page, as GitHub makes them: of two equal headings, the second gets a number. */
    private static Set<String> anchors(String text) {
        Set<String> anchors = new HashSet<>();
        ANCHOR.matcher(text).results().forEach(anchor -> anchors.add(anchor.group(1)));
        String withoutBlocks = text.replaceAll("(?ms)^```.*?^```", "");
        HEADING.matcher(withoutBlocks).results().forEach(heading -> {
            String anchor = heading.group(1)
                    .strip()
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("\\]\\([^)]*\\)", "")
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            String free = anchor;
            for (int number = 1; !anchors.add(free); number++) {
                free = anchor + "-" + number;
            }
        });
        return anchors;
    }

    @Test
    void everyLinkLeadsSomewhere() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pages()) {
            dead.addAll(deadLinks(page));
        }
        assertEquals(List.of(), dead);
    }

    @Test
    void theIndexLinksEveryPage() throws IOException {
        Path docs = Page.root().resolve("docs");
        String index = Files.readString(docs.resolve("README.md"));
        List<Path> missing = pages().stream()
                .map(docs::relativize)
                .filter(page -> page.getNameCount() == 2 && !page.startsWith("..") && !index.contains("(" + page + ")"))
                .toList();
        assertEquals(List.of(), missing);
    }

    @Test
    void troubleshootingCoversEveryTrouble() throws IOException {
        String page = Files.readString(Page.root().resolve("docs/operate/troubleshooting.md"));
        for (Trouble trouble : Trouble.values()) {
            assertTrue(page.contains("| `" + trouble.name().toLowerCase(Locale.ROOT) + "` |"), trouble::name);
        }
    }

    @Test
    void anchorsAreThoseOfGitHub() {
        assertEquals(
                Set.of("is-it-well", "is-it-well-1", "get-v1count", "by-hand"),
                anchors(
                        "# Is it well?\n<a id=\"by-hand\"></a>\n## Is it *well*\n```\n# no heading\n```\n### `GET /v1/count`\n"));
        assertFalse(anchors("# One").contains("two"));
    }
}
