package io.murmur.sidecar.cli.merging;

import io.murmur.crdt.part.ValueKind;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.merging.MergingDocuments.ExtremeDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.OfferDocument;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands for maxima and minima, which differ only in their direction. */
public abstract class ExtremeCommand extends ValueCommand {
    ExtremeCommand(ValueKind kind, String root) {
        super(kind, root);
    }

    @Command(
            name = "max",
            description = {
                "Raise and read maxima: the highest number that any agent has offered.",
                "Without a command, lists their names."
            },
            subcommands = {Raise.class, Get.class, Watch.class},
            footerHeading = "%nExamples:%n",
            footer = {"  murmur max raise offset 42", "  murmur max get offset"})
    public static final class Max extends ExtremeCommand {
        public Max() {
            super(ValueKind.MAXIMUM, "/v1/maxima");
        }
    }

    @Command(
            name = "min",
            description = {
                "Lower and read minima: the lowest number that any agent has offered.",
                "Without a command, lists their names."
            },
            subcommands = {Lower.class, Get.class, Watch.class},
            footerHeading = "%nExamples:%n",
            footer = {"  murmur min lower first-failure 1767225600", "  murmur min get first-failure"})
    public static final class Min extends ExtremeCommand {
        public Min() {
            super(ValueKind.MINIMUM, "/v1/minima");
        }
    }

    abstract static class Offer extends Change {
        @Parameters(index = "1", paramLabel = "NUMBER", description = "A signed 64-bit integer.")
        private long number;

        @Override
        public Integer call() {
            String response = client().post(path() + query(), Json.bytes(new OfferDocument(number)));
            show(response, ExtremeDocument.class, (extreme, out) -> out.println(extreme.value()));
            return 0;
        }
    }

    @Command(name = "raise", description = "Raise a maximum, unless it is already as high. Prints its value.")
    static final class Raise extends Offer {}

    @Command(name = "lower", description = "Lower a minimum, unless it is already as low. Prints its value.")
    static final class Lower extends Offer {}

    @Command(name = "get", description = "Print the value.")
    static final class Get extends Read {
        @Override
        public Integer call() {
            read(path() + "?", ExtremeDocument.class, this::verify, (found, out) -> out.println(found.value()));
            return 0;
        }

        private void verify(ExtremeDocument found) {
            proofs.check(
                    kind(), name, found, found.proofs(), parts -> ExtremeDocument.of(parts.getFirst(), found.proofs()));
        }
    }

    @Command(name = "watch", description = "Print the value and then each new one, until interrupted.")
    static final class Watch extends Follow {
        @Override
        String line(String change) {
            return Long.toString(Json.read(change, ExtremeDocument.class).value());
        }
    }
}
