package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.watch.WatchDocuments.ChangeDocument;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "watch",
        description = "Print changes as they reach this agent, until interrupted.",
        footerHeading = "%nExamples:%n",
        footer = {"  murmur watch --prefix config/", "  murmur watch --of members"})
public final class WatchCommand extends ApiCommand {
    /** The kinds of change to watch. */
    enum Subject {
        ENTRIES,
        MEMBERS,
        ALL
    }

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix. Repeatable.")
    private List<String> prefixes = List.of();

    @Option(
            names = "--of",
            paramLabel = "KIND",
            description = "What to watch: entries, members or all (default: entries).")
    private Subject of = Subject.ENTRIES;

    @Option(
            names = "--since",
            paramLabel = "ID",
            description = "Resume after the event with this id, which --json prints.")
    private String since = "";

    @Option(names = "--count", paramLabel = "N", description = "Exit after N changes.")
    private long count = Long.MAX_VALUE;

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Mixin
    private WritersOptions writers = new WritersOptions();

    @Override
    public Integer call() throws IOException {
        String path = "/v1/watch?of=" + Encodings.lower(of) + "&" + scope.parameter() + writers.parameter()
                + Client.repeated("prefix", prefixes);
        WriterNames names = new WriterNames(client());
        EventStream.followWithIds(client().stream(path, since), count, event -> print(event, names));
        return 0;
    }

    /** Prints an event, and returns whether it was a change. */
    private boolean print(EventStream.Event event, WriterNames names) {
        if (event.type().equals("reset")) {
            out().println(json() ? event.json() : "reset: changes were missed, read the current state again");
        } else if (event.type().equals("change")) {
            out().println(json() ? event.json() : format(Json.read(event.data(), ChangeDocument.class), names));
        }
        return event.type().equals("change");
    }

    private static String format(ChangeDocument change, WriterNames names) {
        EntryDocument entry = change.entry();
        MemberDocument member = change.member();
        if (entry != null) {
            String value = change.change().equals("put") ? " = " + entry.content() : "";
            List<String> only = entry.writers();
            // The writers come first, where a crafted key or value cannot imitate them.
            return (only == null ? "" : "only by " + names.of(only) + ": ") + change.change() + " " + entry.label()
                    + value + "  (after " + change.delayMillis() + " ms)";
        }
        return member == null
                ? change.change()
                : "member " + member.name() + " " + member.address() + " is " + member.status();
    }
}
