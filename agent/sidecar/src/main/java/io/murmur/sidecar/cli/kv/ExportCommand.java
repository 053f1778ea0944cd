package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.feature.admin.HealthDocuments.TroubleDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.host.node.MemoryTrouble;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "export", description = "Print keys, counters, sets, maps, maxima and minima as JSON Lines.")
public final class ExportCommand extends TransferCommand {
    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys and names with this prefix. Repeatable.")
    private List<String> prefixes = List.of();

    /** The agent waits seconds for an unavailable value, so several are read at once. */
    private static final int READS_MAX = 8;

    /** A longer value is read in its turn, which bounds the memory. */
    private static final int READ_AHEAD_BYTES_MAX = 1 << 20;

    private long records;
    private long skipped;
    private @Nullable String partial;

    /** A page of any list. Here and in its items, what the response lacks is null. */
    private record Page(
            List<String> names, List<EntryDocument> entries, List<Item> elements, List<Item> fields, String next) {}

    private record Item(String element, String field, String value, String valueBase64) {
        ExportLine in(String kind, String name) {
            return new ExportLine(kind, name, null, element != null ? element : field, value, valueBase64, null, null);
        }
    }

    @Override
    public Integer call() {
        HealthDocument health = Json.read(send(Client::health), HealthDocument.class);
        boolean mayLack = health.troubles().stream().anyMatch(ExportCommand::mayHideEntries);
        partial = mayLack || !health.ready() ? "the agent is unready, nearly full or cut off" : null;
        out().println(ExportFile.HEADER);
        // Counters come first, so that an import's additions do not queue behind its other writes.
        for (String kind : List.of("counter", "maximum", "minimum", "set", "map")) {
            list(ExportLine.route(kind), "", page -> page.names.forEach(name -> export(kind, name)));
        }
        String query = Client.repeated("prefix", prefixes);
        list("/v1/entries", query, page -> export(page.entries));
        list("/v1/entries", query + "&scope=group", page -> export(page.entries));
        out().println(Json.text(new ExportFile.End(records, partial)));
        warn("not exported: the ledger, aggregates, owned and ephemeral keys, keys of scope agent or of other groups");
        String summary = "records exported: " + records + "; owned or ephemeral keys skipped: " + skipped;
        warn(partial == null ? summary : summary + "; the export is partial: " + partial);
        return partial == null ? 0 : Failure.NEGATIVE;
    }

    private static boolean mayHideEntries(TroubleDocument trouble) {
        return trouble.trouble().matches("memory|isolated|lost")
                && !trouble.reason().startsWith(MemoryTrouble.LARGE_VALUES);
    }

    private void list(String path, String query, Consumer<Page> visitor) {
        for (String after = ""; after != null; ) {
            Page page = read(path + "?limit=10000" + query + after, Page.class);
            visitor.accept(page);
            after = page.next == null ? null : Client.parameter("after", page.next);
        }
    }

    private void export(String kind, String name) {
        if (!prefixes.isEmpty() && prefixes.stream().noneMatch(name::startsWith)) {
            return;
        }
        String path = ExportLine.route(kind) + "/" + Client.escaped(name);
        switch (kind) {
            case "set" -> list(path, "", page -> page.elements.forEach(item -> print(item.in(kind, name))));
            case "map" -> list(path, "", page -> page.fields.forEach(item -> print(item.in(kind, name))));
            default -> print(read(path, Item.class).in(kind, name));
        }
    }

    private void export(List<EntryDocument> page) {
        List<EntryDocument> entries = page.stream()
                .filter(entry -> entry.writers() == null && entry.lifetime() == null)
                .toList();
        skipped += page.size() - entries.size();
        Iterator<EntryDocument> ahead =
                entries.stream().filter(ExportCommand::isReadAhead).iterator();
        Deque<CompletableFuture<ExportLine>> reads = new ArrayDeque<>();
        for (EntryDocument entry : entries) {
            while (reads.size() < READS_MAX && ahead.hasNext()) {
                EntryDocument next = ahead.next();
                reads.add(CompletableFuture.supplyAsync(() -> withValue(next), Thread::startVirtualThread));
            }
            export(entry, () -> isReadAhead(entry) ? join(reads.remove()) : withValue(entry));
        }
    }

    private static boolean isReadAhead(EntryDocument entry) {
        return Objects.requireNonNullElse(entry.referenceBytes(), Long.MAX_VALUE) <= READ_AHEAD_BYTES_MAX;
    }

    private static ExportLine join(CompletableFuture<ExportLine> read) {
        try {
            return read.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof Failure failure ? failure : e;
        }
    }

    private ExportLine withValue(EntryDocument entry) {
        if (entry.reference() == null) {
            return line(entry, entry.value(), entry.valueBase64());
        }
        String path = line(entry, null, null).path();
        byte[] value = send(api -> api.bytes(path));
        String text = Encodings.utf8OrNull(value);
        // The key may have been written since it was listed, with another expiry.
        return line(read(path, EntryDocument.class), text, text == null ? Encodings.base64(value) : null);
    }

    private void export(EntryDocument entry, Supplier<ExportLine> line) {
        try {
            print(line.get());
        } catch (Failure e) {
            if (e.is("elsewhere")) {
                partial = "some large values could not be fetched";
                warn("left out " + entry.label() + ": " + e.getMessage());
            } else if (!e.is("not-found")) {
                throw e;
            }
        }
    }

    private static ExportLine line(EntryDocument of, @Nullable String text, @Nullable String base64) {
        return new ExportLine("key", of.key(), of.keyBase64(), null, text, base64, of.scope(), of.endsMillis());
    }

    private void print(ExportLine line) {
        out().println(Json.text(line));
        showProgress(++records);
    }
}
