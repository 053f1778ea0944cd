package io.murmur.sidecar.cli.event;

import io.murmur.sidecar.cli.base.AgentFilter;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.GatherOptions;
import io.murmur.sidecar.feature.event.EventDocuments.QueryDocument;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "query",
        description = {
            "Send a query to the running agents, and print their responses.",
            "Exits with 1 if no agent responds."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur query uptime", "  murmur query load --where role=worker --within 5s"})
public final class QueryCommand extends ApiCommand {
    /** The agent counts the recipients before the query, and looks up their names after it. */
    private static final Duration COUNT_TIME = Duration.ofSeconds(10);

    @Parameters(
            index = "0",
            paramLabel = "NAME",
            description =
                    "The query: version, uptime, load, or the name of a query handler in the agents' configuration.")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "TEXT", description = "The payload, up to 512 bytes.")
    private String text = "";

    @Option(
            names = "--within",
            paramLabel = "TIME",
            description = "How long to wait for responses (default: ${DEFAULT-VALUE}).")
    private String within = "2s";

    @Mixin
    private AgentFilter filter = new AgentFilter();

    @Override
    public Integer call() {
        String path = "/v1/queries/" + Client.escaped(name) + "?within=" + Client.escaped(within) + filter.parameters();
        String response = client().post(
                        path,
                        text.getBytes(StandardCharsets.UTF_8),
                        GatherOptions.timeout(within).plus(COUNT_TIME));
        QueryDocument query = show(response, QueryDocument.class, QueryCommand::print);
        warnIfPartial(query.coverage());
        return query.answered() == 0 ? Failure.NEGATIVE : 0;
    }

    private static void print(QueryDocument query, PrintWriter out) {
        query.answers().forEach(reply -> {
            String agent = reply.agentName() == null ? reply.agentId() : reply.agentName();
            out.println(agent + ": " + Display.line(reply.content()).strip());
        });
        Integer asked = query.asked();
        out.println(query.answered() + (asked == null ? "" : " of " + asked) + " agents responded"
                + (query.oneIn() > 1 ? ", in a sample of 1 in " + query.oneIn() + " of " + query.matching() : ""));
    }
}
