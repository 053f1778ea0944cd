package io.murmur.sidecar.cli.merging;

import io.murmur.crdt.part.ValueKind;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.MissingOption;
import io.murmur.sidecar.feature.merging.MergingDocuments.ElementChangeDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.ElementDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.SetDocument;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "set",
        description = {
            "Change and read sets, which merge concurrent changes.",
            "Without a command, lists the names of the sets."
        },
        subcommands = {
            SetCommand.Add.class,
            SetCommand.Remove.class,
            SetCommand.Contains.class,
            SetCommand.ListAll.class,
            SetCommand.Watch.class
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur set add blocked 10.0.0.7", "  murmur set list blocked"})
public final class SetCommand extends ValueCommand {
    public SetCommand() {
        super(ValueKind.SET, "/v1/sets");
    }

    private static String elementPath(String setPath, String element) {
        return setPath + "/elements/" + Client.escaped(element);
    }

    /** Returns the text of the element. */
    private static String check(ProofOptions proofs, String name, ElementDocument element) {
        proofs.check(
                ValueKind.SET,
                name,
                element,
                element.proofs(),
                parts -> ElementDocument.of(parts.getFirst(), element.proofs()));
        return element.element();
    }

    @Command(name = "add", description = "Add an element to a set.")
    static final class Add extends Change {
        @Parameters(index = "1", paramLabel = "ELEMENT", description = "The element to add.")
        private String element = "";

        @Override
        public Integer call() {
            show(
                    client().put(elementPath(path(), element) + query(), new byte[0], Map.of()),
                    ElementChangeDocument.class,
                    (_, out) -> out.println(element + " added to " + name));
            return 0;
        }
    }

    @Command(name = "remove", description = "Remove an element from a set. A concurrent addition survives.")
    static final class Remove extends Change {
        @Parameters(index = "1", paramLabel = "ELEMENT", description = "The element to remove.")
        private String element = "";

        @Mixin
        private MissingOption missing = new MissingOption();

        @Override
        public Integer call() {
            return missing.run(
                    this,
                    () -> show(
                            client().delete(elementPath(path(), element) + query(), Map.of()),
                            ElementChangeDocument.class,
                            (_, out) -> out.println(element + " removed from " + name)));
        }
    }

    @Command(name = "contains", description = "Check whether a set contains an element. Exits with 1 if it does not.")
    static final class Contains extends Read {
        @Parameters(index = "1", paramLabel = "ELEMENT", description = "The element to look for.")
        private String element = "";

        @Override
        public Integer call() {
            read(
                    elementPath(path(), element) + "?",
                    ElementDocument.class,
                    found -> {
                        proofs.checkSame(element, found.element());
                        check(proofs, name, found);
                    },
                    (_, out) -> out.println(element + " is in " + name));
            return 0;
        }
    }

    @Command(name = "list", description = "List the elements of a set, one a line.")
    static final class ListAll extends Read {
        @Mixin
        private PageOptions page = new PageOptions();

        @Override
        public Integer call() {
            SetDocument set = read(
                    path() + page.query() + "&",
                    SetDocument.class,
                    this::verify,
                    (found, out) -> found.elements().forEach(each -> out.println(each.element())));
            warnIfMore(set.next());
            return 0;
        }

        private void verify(SetDocument set) {
            proofs.checkSame(name, set.name());
            proofs.checkPage(page, set.elements(), set.size(), set.next(), element -> check(proofs, name, element));
        }
    }

    @Command(name = "watch", description = "Print the changes to a set as they reach this agent, until interrupted.")
    static final class Watch extends Follow {
        @Override
        String line(String change) {
            ElementChangeDocument document = Json.read(change, ElementChangeDocument.class);
            return document.change() + " " + document.element();
        }
    }
}
