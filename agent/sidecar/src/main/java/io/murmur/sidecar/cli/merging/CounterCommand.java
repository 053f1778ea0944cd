package io.murmur.sidecar.cli.merging;

import io.murmur.crdt.counter.Counter;
import io.murmur.crdt.part.ValueKind;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.merging.CounterDocuments.AddedDocument;
import io.murmur.sidecar.feature.merging.CounterDocuments.AdditionDocument;
import io.murmur.sidecar.feature.merging.CounterDocuments.CounterDocument;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "counter",
        description = {
            "Add to counters and read them. Concurrent additions all count.",
            "Without a command, lists the names of the counters."
        },
        subcommands = {
            CounterCommand.Add.class,
            CounterCommand.Get.class,
            CounterCommand.Delete.class,
            CounterCommand.Watch.class
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur counter add jobs 3 --id j17", "  murmur counter add jobs -1", "  murmur counter get jobs"})
public final class CounterCommand extends ValueCommand {
    public CounterCommand() {
        super(ValueKind.COUNTER, "/v1/counters");
    }

    @Command(name = "add", description = "Add to a counter, and print its value at this agent.")
    static final class Add extends Change {
        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "AMOUNT",
                description = "A signed 64-bit integer (default: 1).")
        private long amount = 1;

        @Option(
                names = "--id",
                paramLabel = "ID",
                description = "Identifies the addition, so that a retry at the same agent counts once.")
        private @Nullable String id;

        @Option(
                names = "--age",
                paramLabel = "TIME",
                description =
                        "For a retry: the time since the first attempt. Exits with 3 if the agent may have lost its id.")
        private @Nullable String age;

        @Option(
                names = "--ttl",
                paramLabel = "TIME",
                description = "Delete the counter after this time, unless an addition gives it a later deadline.")
        private @Nullable String ttl;

        @Override
        public Integer call() {
            String retry = age == null ? "" : "&age=" + Client.escaped(age);
            String expiry = ttl == null ? "" : "&ttl=" + Client.escaped(ttl);
            String response =
                    client().post(path() + query() + retry + expiry, Json.bytes(new AdditionDocument(amount, id)));
            show(response, AddedDocument.class, (added, out) -> out.println(added.value()));
            return 0;
        }
    }

    @Command(name = "get", description = "Print the value of a counter.")
    static final class Get extends Read {
        @Override
        public Integer call() {
            read(
                    path() + "?",
                    CounterDocument.class,
                    this::verify,
                    (found, out) -> out.println(found.value().toString()));
            return 0;
        }

        private void verify(CounterDocument found) {
            if (found.equals(CounterDocument.of(name, Counter.of(List.of()), List.of()))) {
                return; // absence cannot be proved
            }
            if (found.proofs() != null && found.proofs().size() < found.parts()) {
                throw Failure.negative("NOT PROVED: a response holds only "
                        + found.proofs().size() + " of the " + found.parts() + " parts");
            }
            proofs.check(
                    ValueKind.COUNTER,
                    name,
                    found,
                    found.proofs(),
                    parts -> CounterDocument.of(name, Counter.of(parts), found.proofs()));
        }
    }

    @Command(name = "delete", description = "Delete a counter, and print its last value at this agent.")
    static final class Delete extends Change {
        @Override
        public Integer call() {
            String response = client().delete(path() + query(), Map.of());
            show(response, CounterDocument.class, (counter, out) -> out.println(counter.value()));
            return 0;
        }
    }

    @Command(name = "watch", description = "Print the value and then each new one, until interrupted.")
    static final class Watch extends Follow {
        @Override
        String line(String change) {
            return Json.read(change, CounterDocument.class).value().toString();
        }
    }
}
