package io.murmur.sidecar.cli.merging;

import io.murmur.crdt.part.ValueKind;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.cli.base.MissingOption;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.merging.MergingDocuments.ConcurrentValueDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.FieldChangeDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.FieldDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.MapDocument;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "map",
        description = {
            "Change and read maps, which merge concurrent changes.",
            "Without a command, lists the names of the maps."
        },
        subcommands = {
            MapCommand.Put.class,
            MapCommand.Get.class,
            MapCommand.Remove.class,
            MapCommand.ListAll.class,
            MapCommand.Watch.class
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur map put owners billing ada", "  murmur map list owners"})
public final class MapCommand extends ValueCommand {
    public MapCommand() {
        super(ValueKind.MAP, "/v1/maps");
    }

    private static String fieldPath(String mapPath, String field) {
        return mapPath + "/fields/" + Client.escaped(field);
    }

    /** Returns the name of the field. */
    private static String check(ProofOptions proofs, String name, FieldDocument field) {
        proofs.check(ValueKind.MAP, name, field, field.proofs(), parts -> FieldDocument.of(parts, field.proofs()));
        return field.field();
    }

    private static List<String> concurrent(FieldDocument field) {
        return Objects.requireNonNullElse(field.concurrent(), List.<ConcurrentValueDocument>of()).stream()
                .map(ConcurrentValueDocument::content)
                .toList();
    }

    private static void print(MapDocument map, PrintWriter out) {
        boolean conflicts = map.fields().stream().anyMatch(field -> field.concurrent() != null);
        Table table = conflicts ? new Table("FIELD", "VALUE", "CONCURRENT") : new Table("FIELD", "VALUE");
        for (FieldDocument field : map.fields()) {
            table.row(field.field(), field.content(), String.join(", ", concurrent(field)));
        }
        table.print(out);
    }

    @Command(
            name = "put",
            description = "Write a field of a map. It replaces every value of the field that this agent has seen.")
    static final class Put extends Change {
        @Parameters(index = "1", paramLabel = "FIELD", description = "The field to write.")
        private String field = "";

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = "VALUE",
                description = "The value, unless --file is given.")
        private @Nullable String value;

        @Option(
                names = "--file",
                paramLabel = "FILE",
                description = "Read the value from this file, or from standard input if FILE is -.")
        private @Nullable String file;

        @Override
        public Integer call() {
            if ((value == null) == (file == null)) {
                throw Failure.misuse("map put needs either a VALUE or --file");
            }
            byte[] body = value != null
                    ? value.getBytes(StandardCharsets.UTF_8)
                    : new InputFile(String.valueOf(file)).bytes();
            show(
                    client().put(fieldPath(path(), field) + query(), body, Map.of()),
                    FieldChangeDocument.class,
                    (_, out) -> out.println(field + " written to " + name));
            return 0;
        }
    }

    @Command(
            name = "get",
            description = "Print the latest value of a field. Any that were written concurrently go to standard error.")
    static final class Get extends Read {
        @Parameters(index = "1", paramLabel = "FIELD", description = "The field to read.")
        private String field = "";

        @Override
        public Integer call() {
            read(fieldPath(path(), field) + "?", FieldDocument.class, this::verify, (found, _) -> printValue(found));
            return 0;
        }

        private void verify(FieldDocument found) {
            proofs.checkSame(field, found.field());
            check(proofs, name, found);
        }

        private void printValue(FieldDocument found) {
            String text = found.value();
            byte[] value = text == null
                    ? Base64.getDecoder().decode(found.valueBase64())
                    : text.getBytes(StandardCharsets.UTF_8);
            if (proofs.isWanted()) {
                out().printValueAsLine(value); // the verdict follows
            } else {
                out().printValue(value);
            }
            concurrent(found).forEach(other -> warn("another value was written concurrently: " + other));
        }
    }

    @Command(name = "remove", description = "Remove a field from a map. A concurrent write survives.")
    static final class Remove extends Change {
        @Parameters(index = "1", paramLabel = "FIELD", description = "The field to remove.")
        private String field = "";

        @Mixin
        private MissingOption missing = new MissingOption();

        @Override
        public Integer call() {
            return missing.run(
                    this,
                    () -> show(
                            client().delete(fieldPath(path(), field) + query(), Map.of()),
                            FieldChangeDocument.class,
                            (_, out) -> out.println(field + " removed from " + name)));
        }
    }

    @Command(name = "list", description = "List the fields of a map with their values.")
    static final class ListAll extends Read {
        @Mixin
        private PageOptions page = new PageOptions();

        @Override
        public Integer call() {
            MapDocument map = read(path() + page.query() + "&", MapDocument.class, this::verify, MapCommand::print);
            warnIfMore(map.next());
            return 0;
        }

        private void verify(MapDocument map) {
            proofs.checkSame(name, map.name());
            proofs.checkPage(page, map.fields(), map.size(), map.next(), field -> check(proofs, name, field));
        }
    }

    @Command(name = "watch", description = "Print the changes to a map as they reach this agent, until interrupted.")
    static final class Watch extends Follow {
        @Override
        String line(String change) {
            FieldChangeDocument document = Json.read(change, FieldChangeDocument.class);
            FieldDocument current = document.current();
            return document.change() + " " + document.field() + (current == null ? "" : " = " + current.content());
        }
    }
}
