package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.cli.base.MissingOption;
import io.murmur.sidecar.cli.base.Paging;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerKeyDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerKeysDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.StepDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.TransactionDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.TransactionResultDocument;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code murmur ledger} that read and write keys. */
final class KeyCommands {
    private KeyCommands() {}

    @Command(name = "put", description = "Write a key. On success, a quorum has stored it.")
    static final class Put extends ApiCommand {
        @Parameters(index = "0", paramLabel = "KEY")
        private String key = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "VALUE",
                description = "The value as text. See also --file.")
        private @Nullable String value;

        @Option(
                names = "--file",
                paramLabel = "FILE",
                description = "Read the value from a file; - for standard input.")
        private @Nullable String file;

        @Option(
                names = {"--if-match", "--if-version"},
                paramLabel = "N",
                description = "Only if the key has this version; 0 if it must be missing.")
        private @Nullable Long version;

        @Option(names = "--if-absent", description = "Only if the key is missing.")
        private boolean absent;

        @Override
        public Integer call() {
            if ((value == null) == (file == null)) {
                throw Failure.misuse("put needs either a VALUE or --file");
            }
            if (absent && version != null) {
                throw Failure.misuse("--if-absent cannot be used with --if-match");
            }
            byte[] bytes = value == null
                    ? new InputFile(String.valueOf(file)).bytes()
                    : value.getBytes(StandardCharsets.UTF_8);
            show(
                    client().put(path(key), bytes, absent ? expecting(0L) : expecting(version)),
                    LedgerKeyDocument.class,
                    KeyCommands::printWritten);
            return 0;
        }
    }

    @Command(name = "get", description = "Read a key. The result reflects every acknowledged write.")
    static final class Get extends ApiCommand {
        @Parameters(paramLabel = "KEY")
        private String key = "";

        @Option(names = "--raw", description = "Print the value's bytes and nothing else.")
        private boolean raw;

        @Override
        public Integer call() {
            String path = path(key);
            if (raw) {
                out().printRaw(client().bytes(path));
            } else if (json()) {
                out().println(client().get(path));
            } else {
                out().printValue(client().bytes(path));
            }
            return 0;
        }
    }

    @Command(name = "cas", description = "Compare and set: write a key only if it has the expected value.")
    static final class Cas extends ApiCommand {
        @Parameters(index = "0", paramLabel = "KEY")
        private String key = "";

        @Parameters(index = "1", paramLabel = "EXPECTED")
        private String expected = "";

        @Parameters(index = "2", paramLabel = "VALUE")
        private String value = "";

        @Override
        public Integer call() {
            byte[] body = Json.bytes(new TransactionDocument(List.of(step("expect", expected), step("put", value))));
            return transact(this, body, (results, out) -> printWritten(results.getLast(), out));
        }

        private StepDocument step(String op, String text) {
            return new StepDocument(op, key, text, null, null, null, null, null);
        }
    }

    @Command(name = "delete", description = "Delete a key.")
    static final class Delete extends ApiCommand {
        @Parameters(paramLabel = "KEY")
        private String key = "";

        @Option(
                names = {"--if-match", "--if-version"},
                paramLabel = "N",
                description = "Only if the key has this version.")
        private @Nullable Long version;

        @Mixin
        private MissingOption missing = new MissingOption();

        @Override
        public Integer call() {
            return missing.runIfPresent(this, () -> client().get(path(key)), this::delete);
        }

        private int delete() {
            LedgerKeyDocument deleted = show(
                    client().delete(path(key), expecting(version)),
                    LedgerKeyDocument.class,
                    (was, out) -> out.println(key + (was.version() == 0 ? " was missing" : " deleted")));
            return missing.exitCode(deleted.version() != 0);
        }
    }

    @Command(name = "add", description = "Add to a counter, and print the sum. A missing key counts as 0.")
    static final class Add extends ApiCommand {
        @Parameters(index = "0", paramLabel = "KEY")
        private String key = "";

        @Parameters(index = "1", arity = "0..1", paramLabel = "AMOUNT", description = "An integer (default: 1).")
        private long amount = 1;

        @Override
        public Integer call() {
            StepDocument step = new StepDocument("add", key, null, null, null, null, amount, null);
            return transact(
                    this,
                    Json.bytes(new TransactionDocument(List.of(step))),
                    (results, out) -> out.println(results.getLast().value()));
        }
    }

    @Command(name = "list", description = "List keys in sorted order.")
    static final class ListKeys extends ApiCommand {
        @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix.")
        private String prefix = "";

        @Mixin
        private Paging paging = new Paging();

        private @Nullable String snapshot = "new";

        @Override
        public Integer call() {
            if (paging.isSet()) {
                String response = client().get("/v1/ledger?prefix=" + Client.escaped(prefix) + paging.parameters());
                warnIfMore(show(response, LedgerKeysDocument.class, ListKeys::print)
                        .next());
                return 0;
            }
            String first = client().get(pagePath(""));
            if (Json.read(first, LedgerKeysDocument.class).next() == null) {
                show(first, LedgerKeysDocument.class, ListKeys::print);
                return 0;
            }
            for (String after = ""; after != null; ) {
                LedgerKeysDocument page = show(page(after), LedgerKeysDocument.class, ListKeys::print);
                snapshot = page.snapshot();
                after = page.next();
            }
            return 0;
        }

        /** Continues without the snapshot if it is unavailable: the agent is older, or the snapshot has expired. */
        private String page(String after) {
            if (snapshot != null) {
                try {
                    return client().get(pagePath(after) + "&snapshot=" + snapshot);
                } catch (Failure e) {
                    warn("the pages are not from one snapshot: " + e.getMessage());
                }
            }
            return client().get(pagePath(after));
        }

        private String pagePath(String after) {
            return "/v1/ledger?limit=1000&prefix=" + Client.escaped(prefix) + "&after=" + Client.escaped(after);
        }

        private static void print(LedgerKeysDocument page, PrintWriter out) {
            page.keys().forEach(key -> out.println(format(key)));
        }
    }

    @Command(name = "transact", description = "Apply several steps atomically.")
    static final class Transact extends ApiCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "FILE",
                description = "The transaction in JSON, as the API accepts it (default: standard input).")
        private String file = "-";

        @Override
        public Integer call() {
            InputFile input = new InputFile(file);
            String text = input.text();
            var _ = InputFile.parse(
                    input,
                    text,
                    TransactionDocument.class); // Validated here, because the agent's error could not name the file.
            return transact(
                    this,
                    text.getBytes(StandardCharsets.UTF_8),
                    (results, out) -> results.forEach(key -> out.println(format(key))));
        }
    }

    private static String path(String key) {
        return "/v1/ledger/" + Client.escaped(key);
    }

    private static Map<String, String> expecting(@Nullable Long version) {
        return version == null ? Map.of() : Map.of("If-Match", "\"" + version + "\"");
    }

    /** Formats a key as one human-readable line. */
    static String format(LedgerKeyDocument key) {
        if (key.value() != null || key.valueBase64() != null) {
            return key.key() + " = " + Encodings.displayBytes(key.bytes());
        }
        return key.key() + (key.version() == 0 ? " is missing" : ", version " + key.version());
    }

    private static void printWritten(LedgerKeyDocument key, PrintWriter out) {
        out.println(key.key() + " written, version " + key.version());
    }

    /** Sends a transaction and prints its results. Fails if it is rejected. */
    private static int transact(ApiCommand command, byte[] body, ApiCommand.Printer<List<LedgerKeyDocument>> printer) {
        TransactionResultDocument result = command.show(
                command.client().post("/v1/ledger", body), TransactionResultDocument.class, (response, out) -> {
                    if (response.committed()) {
                        printer.print(response.results(), out);
                    }
                });
        if (!result.committed()) {
            throw Failure.negative("nothing was changed: " + result.reason());
        }
        return 0;
    }
}
