package io.murmur.sidecar.cli.event;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Shown;
import io.murmur.sidecar.cli.base.TagText;
import io.murmur.sidecar.event.EventDocuments.EventDocument;
import io.murmur.sidecar.http.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "event", description = "Tell the agents that run an event, or follow the events for this agent.")
public final class EventCommand extends ApiCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "What the event is about.")
    private @Nullable String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TEXT",
            description = "What to tell with it, up to 512 bytes.")
    private @Nullable String payload;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Only to agents of this zone, and of those within it.")
    private @Nullable String zone;

    @Option(
            names = "--where",
            paramLabel = "TAG",
            description = "Only to agents with such a tag: role=worker, or role!=worker.")
    private List<String> where = new ArrayList<>();

    @Option(
            names = "--watch",
            description = "Follow events until interrupted. With a NAME only those that are called so.")
    private boolean watch;

    @Option(names = "--count", paramLabel = "N", description = "With --watch: end after so many events.")
    private @Nullable Long count;

    @Override
    public Integer call() throws IOException {
        if (watch) {
            if (payload != null || zone != null || !where.isEmpty()) {
                throw new Failure(Failure.MISUSE, "--watch sends nothing: leave out TEXT, --zone and --where");
            }
            follow(count == null ? Long.MAX_VALUE : count);
            return 0;
        }
        if (name == null || count != null) {
            throw new Failure(
                    Failure.MISUSE, name == null ? "event needs a NAME, or --watch" : "--count needs --watch");
        }
        String wanted = (zone == null ? "" : "&zone=" + Client.escaped(zone)) + TagText.parameters(where);
        String path = "/v1/events/" + Client.escaped(name) + wanted.replaceFirst("&", "?");
        byte[] body = (payload == null ? "" : payload).getBytes(StandardCharsets.UTF_8);
        show(
                client().post(path, body),
                EventDocument.class,
                (event, out) -> out.println(event.name() + " sent, version " + event.version()));
        return 0;
    }

    private void follow(long most) throws IOException {
        String path = "/v1/events" + (name == null ? "" : "?name=" + Client.escaped(name));
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(client().stream(path, ""), StandardCharsets.UTF_8))) {
            String kind = "";
            long left = most;
            String line;
            while (left > 0 && (line = lines.readLine()) != null) {
                if (line.startsWith("event: ")) {
                    kind = line.substring(7);
                } else if (line.startsWith("data: ") && kind.equals("event")) {
                    left--;
                    String data = line.substring(6);
                    out().println(json() ? data : words(Json.read(data, EventDocument.class)));
                } else if (line.startsWith("data: ") && kind.equals("reset")) {
                    out().println(json() ? line.substring(6) : "reset: events were missed");
                }
            }
        }
    }

    private static String words(EventDocument event) {
        return Shown.line(event.name() + " " + event.content()) + "  (from " + event.owner() + " after "
                + event.delayMillis() + " ms)";
    }
}
