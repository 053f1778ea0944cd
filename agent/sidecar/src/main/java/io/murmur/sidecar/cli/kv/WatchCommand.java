package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.watch.WatchDocuments.ChangeDocument;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "watch", description = "Follow changes as they reach the agent, until interrupted.")
public final class WatchCommand extends ApiCommand {
    /** The changes that can be watched. */
    enum Subject {
        ENTRIES,
        MEMBERS,
        ALL
    }

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys that begin so. Name it again for others.")
    private List<String> prefixes = List.of();

    @Option(names = "--of", description = "Follow ${COMPLETION-CANDIDATES} (default: ENTRIES).")
    private Subject of = Subject.ENTRIES;

    @Option(names = "--since", paramLabel = "ID", description = "Go on after an event of an earlier watch.")
    private String since = "";

    @Option(names = "--count", paramLabel = "N", description = "End after so many changes.")
    private long count = Long.MAX_VALUE;

    @Mixin
    private ScopeOption scoped = new ScopeOption();

    @Mixin
    private WritersOptions writers = new WritersOptions();

    @Override
    public Integer call() throws IOException {
        String path = "/v1/watch?of=" + of.name().toLowerCase(Locale.ROOT) + "&" + scoped.parameter()
                + writers.parameter() + Client.repeated("prefix", prefixes);
        WriterNames names = new WriterNames(client());
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(client().stream(path, since), StandardCharsets.UTF_8))) {
            String event = "";
            String line;
            while (count > 0 && (line = lines.readLine()) != null) {
                if (line.startsWith("event: ")) {
                    event = line.substring(7);
                } else if (line.startsWith("data: ")) {
                    print(event, line.substring(6), names);
                }
            }
        }
        return 0;
    }

    private void print(String event, String data, WriterNames names) {
        if (event.equals("reset")) {
            out().println(json() ? data : "reset: changes were missed, read everything anew");
        } else if (event.equals("change")) {
            count--;
            out().println(json() ? data : words(Json.read(data, ChangeDocument.class), names));
        }
    }

    private static String words(ChangeDocument change, WriterNames names) {
        EntryDocument entry = change.entry();
        MemberDocument member = change.member();
        if (entry != null) {
            String value = change.change().equals("put") ? " = " + entry.content() : "";
            List<String> only = entry.writers();
            // it comes first, where no key or value of another entry can pretend it
            return (only == null ? "" : "only by " + names.of(only) + ": ") + change.change() + " " + entry.label()
                    + value + "  (after " + change.delayMillis() + " ms)";
        }
        return member == null
                ? change.change()
                : "member " + member.name() + " " + member.address() + " is " + member.status();
    }
}
