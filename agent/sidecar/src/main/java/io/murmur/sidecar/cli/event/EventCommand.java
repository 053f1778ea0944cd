package io.murmur.sidecar.cli.event;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.AgentFilter;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.event.EventDocuments.EventDocument;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "event",
        description = {
            "Broadcast an event to the running agents, or follow the events that this agent receives.",
            "Each agent receives an event at most once. Agents that start later do not receive it."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur event deploy v1.2 --where role=web", "  murmur event --watch deploy"})
public final class EventCommand extends ApiCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The event's name.")
    private @Nullable String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "TEXT", description = "The payload, up to 512 bytes.")
    private @Nullable String payload;

    @Mixin
    private AgentFilter filter = new AgentFilter();

    @Option(
            names = "--watch",
            description = "Print events as they arrive, until interrupted. With NAME, only events with that name.")
    private boolean watch;

    @Option(names = "--count", paramLabel = "N", description = "With --watch, exit after N events.")
    private @Nullable Long count;

    @Override
    public Integer call() throws IOException {
        if (watch) {
            if (payload != null || !filter.parameters().isEmpty()) {
                throw Failure.misuse("--watch cannot be used with TEXT, --zone or --where");
            }
            follow(count == null ? Long.MAX_VALUE : count);
            return 0;
        }
        if (name == null || count != null) {
            throw Failure.misuse(name == null ? "event needs a NAME, or --watch" : "--count needs --watch");
        }
        String path = "/v1/events/" + Client.escaped(name) + filter.parameters().replaceFirst("&", "?");
        byte[] body = (payload == null ? "" : payload).getBytes(StandardCharsets.UTF_8);
        show(
                client().post(path, body),
                EventDocument.class,
                (event, out) -> out.println(event.name() + " sent, version " + event.version()));
        return 0;
    }

    private void follow(long limit) throws IOException {
        String path = "/v1/events" + (name == null ? "" : "?name=" + Client.escaped(name));
        EventStream.follow(client().stream(path, ""), limit, (type, data) -> {
            if (type.equals("event")) {
                out().println(json() ? data : format(Json.read(data, EventDocument.class)));
            } else if (type.equals("reset")) {
                out().println(json() ? data : "reset: events were missed");
            }
            return type.equals("event");
        });
    }

    private static String format(EventDocument event) {
        return Display.line(event.name() + " " + event.content()) + "  (from " + event.owner() + " after "
                + event.delayMillis() + " ms)";
    }
}
