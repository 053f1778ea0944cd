package io.murmur.sidecar.cli.admin;

import io.murmur.config.Size;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admin.CapacityDocuments.CapacityChangeDocument;
import io.murmur.sidecar.feature.admin.CapacityDocuments.CapacityDocument;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "capacity",
        description = {
            "Show or change how much the swarm stores.",
            "All agents reject writes at the capacity. Each entry counts as its size plus 256 bytes. In a swarm from `murmur init`, change it at an issuer."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur capacity", "  murmur capacity 32MiB"})
public final class CapacityCommand extends ApiCommand {
    @Parameters(paramLabel = "SIZE", arity = "0..1", description = "The new capacity for entries, such as 32MiB.")
    private @Nullable String entries;

    @Option(
            names = "--large-values",
            paramLabel = "SIZE",
            description = "The new capacity for large values (default: half of that for entries, up to 64MiB).")
    private @Nullable String largeValues;

    @Override
    public Integer call() {
        show(entries == null ? current() : change(entries), CapacityDocument.class, (capacity, out) -> {
            out.println(new CapacityCheck(capacity).use());
            new CapacityCheck(capacity).warning().ifPresent(out::println);
        });
        return 0;
    }

    private String current() {
        if (largeValues != null) {
            throw Failure.misuse("--large-values needs the SIZE for entries too");
        }
        return client().get(CapacityCheck.PATH);
    }

    private String change(String size) {
        var change = new CapacityChangeDocument(bytes(size), largeValues == null ? null : bytes(largeValues));
        try {
            var _ = change.capacity();
        } catch (IllegalArgumentException e) {
            throw Failure.misuse(String.valueOf(e.getMessage()));
        }
        return client().put(CapacityCheck.PATH, Json.text(change).getBytes(StandardCharsets.UTF_8), Map.of());
    }

    private static long bytes(String size) {
        try {
            return Size.parse(size).bytes();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw Failure.misuse(size + " is not a size: use a whole number of KiB, MiB or GiB, as in 32MiB");
        }
    }
}
