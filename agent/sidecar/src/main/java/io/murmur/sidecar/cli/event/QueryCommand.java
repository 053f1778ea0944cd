package io.murmur.sidecar.cli.event;

import io.murmur.config.ConfigDuration;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Shown;
import io.murmur.sidecar.cli.base.TagText;
import io.murmur.sidecar.event.EventDocuments.QueryDocument;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "query",
        description = "Ask all agents something, and gather their answers. Ends with 1 if nobody answers.")
public final class QueryCommand extends ApiCommand {
    @Parameters(
            index = "0",
            paramLabel = "NAME",
            description = "version, uptime, load, or what handlers of the agents answer.")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TEXT",
            description = "What to send with it, up to 512 bytes.")
    private String text = "";

    @Option(names = "--within", paramLabel = "TIME", description = "How long to wait (default: ${DEFAULT-VALUE}).")
    private String within = "2s";

    @Option(names = "--zone", paramLabel = "ZONE", description = "Only agents of this zone, and of those within it.")
    private @Nullable String zone;

    @Option(
            names = "--where",
            paramLabel = "TAG",
            description = "Only agents with such a tag: role=worker, or role!=worker.")
    private List<String> where = new ArrayList<>();

    @Override
    public Integer call() {
        String path = "/v1/queries/" + Client.escaped(name) + "?within=" + Client.escaped(within)
                + (zone == null ? "" : "&zone=" + Client.escaped(zone)) + TagText.parameters(where);
        String answer = client().post(path, text.getBytes(StandardCharsets.UTF_8), patience());
        return show(answer, QueryDocument.class, QueryCommand::print).answered() == 0 ? Failure.NO : 0;
    }

    private Duration patience() {
        try {
            return Duration.ofNanos(ConfigDuration.parse(within).nanos());
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new Failure(Failure.MISUSE, "--within must be a time such as 500ms or 2s, not " + within);
        }
    }

    private static void print(QueryDocument query, PrintWriter out) {
        query.answers().forEach(reply -> {
            String agent = reply.agent() == null ? reply.id() : reply.agent();
            out.println(agent + ": " + Shown.line(reply.content()).strip());
        });
        Integer asked = query.asked();
        out.println(query.answered() + (asked == null ? "" : " of " + asked) + " agents answered");
    }
}
