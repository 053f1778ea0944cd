package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.feature.merging.CounterDocuments.AdditionDocument;
import io.murmur.sidecar.feature.merging.CounterDocuments.CounterDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.OfferDocument;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "import", description = "Check an export, and then write its values. It is safe to repeat.")
public final class ImportCommand extends TransferCommand {
    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The export, or - for standard input (the default).")
    private String file = "-";

    /** Sends one request at a time, which keeps the order of the lines, while the next is read. */
    private final Executor sender =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());

    private CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);
    private ImportBatch batch = new ImportBatch();
    private final AtomicLong records = new AtomicLong();
    private long expired;
    private int copies;

    @Override
    public Integer call() {
        InputFile input = new InputFile(file);
        try (var content = input.seekable()) {
            ExportFile export = new ExportFile(input, content);
            String partial = export.read((_, _) -> {}).partial();
            HealthDocument health = Json.read(send(Client::health), HealthDocument.class);
            if (!health.ready()) {
                throw Failure.negative("the agent is not ready; `murmur health` says why");
            }
            copies = Math.clamp(health.members(), 1, 128);
            export.read(this::add);
            flush();
            awaitSent();
            String summary = "records imported: " + records + "; expired keys skipped: " + expired;
            warn(partial == null ? summary : summary + "; the export was partial: " + partial);
            return 0;
        } catch (IOException e) {
            throw Failure.misuse("cannot read " + input + ": " + InputFile.reason(e));
        }
    }

    private void add(int number, ExportLine line) {
        if (line.endsMillis() != null && line.endsMillis() <= System.currentTimeMillis()) {
            expired++;
        } else if (!batch.add(number, line)) {
            flush();
            if (!batch.add(number, line)) {
                start(() -> write(number, line));
            }
        }
        showProgress(records.get());
    }

    private void flush() {
        ImportBatch full = batch;
        if (!full.lines().isEmpty()) {
            batch = new ImportBatch();
            start(() -> write(full));
        }
    }

    private void start(Runnable request) {
        awaitSent();
        sent = CompletableFuture.runAsync(request, sender);
    }

    private void awaitSent() {
        try {
            sent.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof Failure failure ? failure : e;
        }
    }

    private void write(ImportBatch full) {
        try {
            send(full::post);
            records.addAndGet(full.lines().size());
        } catch (Failure e) {
            full.lines().forEach(this::write); // finds the line at fault, or succeeds if only the batch was
        }
    }

    private void write(int number, ExportLine line) {
        try {
            send(api -> switch (line.kind()) {
                case "key" -> api.put(line.path() + Client.parameter("ttl", line.ttl()), line.valueBytes());
                case "set", "map" -> isPresent(line) ? "" : api.put(line.path(), line.valueBytes(), Map.of());
                case "counter" -> setCounter(api, line);
                default -> api.post(line.path(), Json.bytes(new OfferDocument(Long.parseLong(line.value()))));
            });
        } catch (Failure e) {
            if (!e.is("copies")) {
                String where = "stopped at line " + number + ", after " + records + " records: ";
                throw new Failure(e.code(), where + e.getMessage());
            }
            warn("not every member has confirmed the counters, so repeat this import only at this agent");
            copies = 1;
        }
        records.incrementAndGet();
    }

    /** Writing an element again would take room, and leave a tombstone. */
    private boolean isPresent(ExportLine line) {
        try {
            return Arrays.equals(read(line.path(), ExportLine.class).valueBytes(), line.valueBytes());
        } catch (Failure e) {
            return false; // the write reports any cause other than absence
        }
    }

    /** Adds the difference. The copies keep an import at another member from adding it again. */
    private String setCounter(Client api, ExportLine line) {
        CounterDocument held = read(line.path(), CounterDocument.class);
        BigInteger difference = new BigInteger(line.value()).subtract(held.value());
        boolean fits = difference.bitLength() < Long.SIZE; // otherwise it takes several additions
        long amount = fits ? difference.longValue() : difference.signum() * Long.MAX_VALUE;
        byte[] body = Json.bytes(new AdditionDocument(amount, null));
        String added = amount == 0 && held.additions() > 0 ? "" : api.post(line.path() + "?copies=" + copies, body);
        return fits ? added : setCounter(api, line);
    }
}
