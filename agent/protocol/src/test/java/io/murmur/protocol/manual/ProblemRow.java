package io.murmur.protocol.manual;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** A row of the table of problems in the HTTP API's reference, against which every client is tested. */
public record ProblemRow(int status, String kind, String effect, boolean retry) {
    public static List<ProblemRow> all() throws IOException {
        List<ProblemRow> rows = Pattern.compile("(?m)^\\| (\\d{3}) \\| `([a-z-]+)` \\| (\\w+) \\| (yes|no) \\|")
                .matcher(Files.readString(Page.root().resolve("docs/reference/http-api.md")))
                .results()
                .map(row -> new ProblemRow(
                        Integer.parseInt(row.group(1)),
                        row.group(2),
                        row.group(3),
                        row.group(4).equals("yes")))
                .toList();
        assertTrue(rows.size() > 80);
        return rows;
    }

    public String document() {
        return "{\"type\":\"urn:murmur:problem:%s\",\"title\":\"Title\",\"status\":%d,\"detail\":\"detail\"}"
                .formatted(kind, status);
    }
}
