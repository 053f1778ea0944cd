package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.kv.BatchDocuments.ChangesDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.ElementsDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.WantedElement;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Consecutive lines that one request writes: different keys, or different elements of one set or map. */
final class ImportBatch {
    private static final int LINES_MAX = 128;

    /** A full batch of such values fits into a request. */
    private static final int VALUE_BYTES_MAX = 4_096;

    private final SequencedMap<Integer, ExportLine> lines = new LinkedHashMap<>();
    private final Set<List<@Nullable String>> names = new HashSet<>();

    /** Returns the lines by their numbers. */
    SequencedMap<Integer, ExportLine> lines() {
        return lines;
    }

    /** Adds a line, and returns true, if it may travel with the others. */
    boolean add(int number, ExportLine line) {
        boolean fits = (line.kind().equals("key") || line.element() != null)
                && lines.size() < LINES_MAX
                && (lines.isEmpty() || sharesRoute(lines.firstEntry().getValue(), line))
                && line.valueBytes().length <= VALUE_BYTES_MAX
                && names.add(Arrays.asList(line.key(), line.keyBase64(), line.scope(), line.element()));
        if (fits) {
            lines.put(number, line);
        }
        return fits;
    }

    private static boolean sharesRoute(ExportLine one, ExportLine other) {
        return one.kind().equals(other.kind()) && (one.element() == null || Objects.equals(one.key(), other.key()));
    }

    /** Sends the request. Each attempt has shorter TTLs. */
    String post(Client api) {
        ExportLine first = lines.firstEntry().getValue();
        if (first.element() == null) {
            return api.post(
                    "/v1/entries",
                    Json.bytes(new ChangesDocument(
                            lines.values().stream().map(ExportLine::change).toList())));
        }
        List<WantedElement> elements =
                lines.values().stream().map(ExportLine::wantedElement).toList();
        String name = Client.escaped(Objects.requireNonNull(first.key()));
        return api.post(ExportLine.route(first.kind()) + "/" + name, Json.bytes(new ElementsDocument(elements)));
    }
}
