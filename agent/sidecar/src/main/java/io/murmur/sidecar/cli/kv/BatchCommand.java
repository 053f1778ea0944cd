package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.feature.kv.BatchDocuments.ChangesDocument;
import io.murmur.sidecar.feature.kv.BatchDocuments.WantedChange;
import io.murmur.sidecar.feature.kv.BatchDocuments.WrittenDocument;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "batch",
        description = {
            "Write and delete several entries atomically.",
            "The input has one JSON change per line, such as {\"key\":\"a\",\"value\":\"1\"} or {\"key\":\"b\",\"delete\":true}. A JSON array of changes also works."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur batch changes.json", "  echo '{\"key\":\"a\",\"value\":\"1\"}' | murmur batch"})
public final class BatchCommand extends ApiCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            defaultValue = "-",
            description = "The file of changes, or - for standard input (default: ${DEFAULT-VALUE}).")
    private String file = "-";

    @Override
    public Integer call() {
        List<WantedChange> changes = changes(new InputFile(file));
        if (changes.isEmpty()) {
            throw Failure.misuse("the batch is empty: expected one JSON change per line");
        }
        show(
                client().post("/v1/entries", Json.bytes(new ChangesDocument(changes))),
                WrittenDocument.class,
                (written, out) -> written.entries()
                        .forEach(entry -> out.println(entry.label()
                                + (entry.kind().equals("tombstone") ? " deleted" : " written") + ", version "
                                + entry.version())));
        return 0;
    }

    private static List<WantedChange> changes(InputFile input) {
        String text = input.text();
        if (text.stripLeading().startsWith("[")) {
            List<WantedChange> changes = Arrays.asList(InputFile.parse(input, text, WantedChange[].class));
            if (changes.contains(null)) {
                throw Failure.misuse(input + ": [" + changes.indexOf(null) + "] must be an object");
            }
            return changes;
        }
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isBlank())
                .mapToObj(i -> InputFile.parse(input + ":" + (i + 1), lines.get(i), WantedChange.class))
                .toList();
    }
}
