package io.murmur.sidecar.cli.merging;

import io.murmur.hierarchical.merging.part.ValueKind;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.kv.CopiesOptions;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.merging.MergingDocuments.ExtremeDocument;
import io.murmur.sidecar.merging.MergingDocuments.OfferDocument;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The commands for maxima and minima, which differ only in their direction. */
public abstract class ExtremeCommand extends ApiCommand {
    private final ValueKind kind;
    private final String root;

    @Mixin
    private PageOptions page = new PageOptions();

    ExtremeCommand(ValueKind kind, String root) {
        this.kind = kind;
        this.root = root;
    }

    @Override
    public Integer call() {
        return page.listNames(this, root);
    }

    private String path(String name) {
        return root + "/" + Client.escaped(name);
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

    abstract static class Offer extends ApiCommand {
        @ParentCommand
        private ExtremeCommand parent = new Max();

        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the value.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "NUMBER", description = "A signed 64-bit integer.")
        private long number;

        @Mixin
        private CopiesOptions copies = new CopiesOptions();

        @Override
        public Integer call() {
            String response =
                    client().post(parent.path(name) + "?" + copies.parameter(), Json.bytes(new OfferDocument(number)));
            show(response, ExtremeDocument.class, (extreme, out) -> out.println(extreme.value()));
            return 0;
        }
    }

    @Command(name = "raise", description = "Raise a maximum, unless it is already as high. Prints its value.")
    static final class Raise extends Offer {}

    @Command(name = "lower", description = "Lower a minimum, unless it is already as low. Prints its value.")
    static final class Lower extends Offer {}

    @Command(name = "get", description = "Print the value.")
    static final class Get extends ApiCommand {
        @ParentCommand
        private ExtremeCommand parent = new Max();

        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the value.")
        private String name = "";

        @Mixin
        private ProofOptions proofs = new ProofOptions();

        @Override
        public Integer call() {
            String response = client().get(parent.path(name) + "?" + proofs.parameter());
            ExtremeDocument found = Json.read(response, ExtremeDocument.class);
            proofs.check(
                    parent.kind,
                    name,
                    found,
                    found.proofs(),
                    parts -> ExtremeDocument.of(parts.getFirst(), found.proofs()));
            out().println(json() ? response : Long.toString(found.value()));
            proofs.report(this);
            return 0;
        }
    }

    @Command(name = "watch", description = "Print the value and then each new one, until interrupted.")
    static final class Watch extends ApiCommand {
        @ParentCommand
        private ExtremeCommand parent = new Max();

        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the value.")
        private String name = "";

        @Mixin
        private WatchOptions watch = new WatchOptions();

        @Override
        public Integer call() throws IOException {
            return watch.follow(
                    this,
                    parent.path(name) + "/watch",
                    ExtremeDocument.class,
                    extreme -> Long.toString(extreme.value()));
        }
    }
}
