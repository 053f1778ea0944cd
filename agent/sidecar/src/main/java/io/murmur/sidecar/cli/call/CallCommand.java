package io.murmur.sidecar.cli.call;

import io.murmur.protocol.call.CallRequest;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.cli.base.StepTimeout;
import io.murmur.sidecar.feature.call.CallDocuments.PartDocument;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "call",
        description = {
            "Call a service or an agent, and print the response.",
            "The response is printed unchanged, without a line feed. With exit code 1, 2 or 3 the call did not start; with 5 it ran and failed; with 6 it may have run. Ctrl-C cancels it, with 130."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur call summarise 'a long text'",
            "  murmur call llm --where skills=code --timeout 10m < prompt.txt",
            "  murmur call summarise -- '- a body that starts with a dash'",
            "  murmur call @ben 'how far are you?'"
        })
public final class CallCommand extends ApiCommand {
    private static final String AGENT_ID = "Murmur-Agent-Id";
    private static final String AGENT_NAME = "Murmur-Agent-Name";

    @Parameters(
            index = "0",
            paramLabel = "SERVICE",
            description = "The service, or @AGENT for the only one that an agent serves.")
    private String target = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "BODY",
            description = "The request, up to 1 MiB (default: standard input, unless that is a terminal).")
    private @Nullable String body;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Read the request from this file, or from standard input if FILE is -.")
    private @Nullable String file;

    @Option(names = "--agent", paramLabel = "AGENT", description = "Call only the agent with this name or id.")
    private @Nullable String agent;

    @Option(
            names = "--where",
            paramLabel = "TAG",
            description = "Only instances whose tags match, such as skills=code. Repeat to require several.")
    private List<String> where = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Cancel the call after this time, at most 1h (default: ${DEFAULT-VALUE}).")
    private String timeout = "1m";

    @Option(names = "--idempotent", description = "Let the call go to another instance although it may have run.")
    private boolean idempotent;

    @Option(names = "--wait", description = "Wait for a worker with a free place, within --timeout.")
    private boolean waits;

    @Option(
            names = "--stream",
            description =
                    "Print each part of the response as it arrives. Only exit code 0 means that it is complete. With --json, print a line for each part, then one with the callee.")
    private boolean streams;

    /** What {@code --json} prints. The body is in Base64 unless it is UTF-8. */
    public record ResponseDocument(
            String agent,
            String agentName,
            @Nullable String body,
            @Nullable String bodyBase64) {}

    @Override
    public Integer call() {
        Duration wait = StepTimeout.duration("--timeout", timeout);
        if (wait.isZero() || wait.toNanos() > CallRequest.TIMEOUT_NANOS_MAX) {
            throw Failure.misuse("--timeout must be 1ms to 1h");
        }
        String path =
                (streams ? "/v1/call-streams" : "/v1/calls") + "?timeout=" + Client.escaped(timeout) + "&idempotent="
                        + idempotent + callee() + Client.repeated("where", where) + (waits ? "&wait=true" : "");
        byte[] request = request();
        Client client = client();
        // an agent that is unreachable now has certainly not got the call
        var _ = client.tracedBy(null).get("/v1/access");
        Map<String, String> headers = new HashMap<>(Map.of(AGENT_ID, "", AGENT_NAME, ""));
        try {
            if (streams) {
                follow(client.postForStream(path, request, wait));
            } else {
                print(client.exchange("POST", path, request, wait, headers), headers);
            }
            return 0;
        } catch (Failure failure) {
            throw explained(failure);
        }
    }

    private void follow(InputStream events) {
        try {
            EventStream.follow(events, 1, (type, data) -> {
                if (type.equals("error")) {
                    throw new Failure(Json.read(data, Problem.class));
                }
                if (json()) {
                    out().println(data);
                } else if (type.equals("part")) {
                    PartDocument part = Json.read(data, PartDocument.class);
                    String text = part.body();
                    out().printRaw(
                                    text != null
                                            ? text.getBytes(StandardCharsets.UTF_8)
                                            : Base64.getDecoder().decode(Objects.requireNonNull(part.bodyBase64())));
                }
                return type.equals("end");
            });
        } catch (IOException | IllegalArgumentException e) {
            throw new Failure(Failure.UNREACHABLE, "the stream ended within an event");
        }
    }

    private String callee() {
        if (!target.startsWith("@")) {
            if (agent != null && agent.isEmpty()) {
                throw Failure.misuse("--agent needs a name or id");
            }
            return "&service=" + Client.escaped(target) + (agent == null ? "" : "&agent=" + Client.escaped(agent));
        }
        if (agent != null) {
            throw Failure.misuse("give either @AGENT, or a service and --agent");
        }
        return "&agent=" + Client.escaped(target.substring(1));
    }

    private byte[] request() {
        if (body != null && file != null) {
            throw Failure.misuse("give either a BODY or --file");
        }
        byte[] bytes = body != null || (file == null && InputFile.isStandardInputATerminal())
                ? Objects.requireNonNullElse(body, "").getBytes(StandardCharsets.UTF_8)
                : new InputFile(Objects.requireNonNullElse(file, "-")).bytes();
        if (bytes.length > CallRequest.BODY_BYTES_MAX) {
            throw Failure.misuse("a request can have at most 1 MiB, not " + bytes.length + " bytes");
        }
        return bytes;
    }

    private void print(byte[] response, Map<String, String> headers) {
        if (json()) {
            String text = Encodings.utf8OrNull(response);
            out().println(Json.text(new ResponseDocument(
                            headers.getOrDefault(AGENT_ID, ""),
                            URLDecoder.decode(headers.getOrDefault(AGENT_NAME, ""), StandardCharsets.UTF_8),
                            text,
                            text == null ? Encodings.base64(response) : null))
                    .strip());
        } else {
            out().printRaw(response);
        }
    }

    /** Only a problem from the agent can tell that the call did not start. */
    private Failure explained(Failure failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure.is("call-failed")) {
            return new Failure(Failure.CALL_FAILED, message);
        }
        if (Stream.of("call-timeout", "outcome-unknown", "internal").anyMatch(failure::is)) {
            return new Failure(Failure.CALL_UNKNOWN, message);
        }
        if (failure.is("no-instance") && agent == null && !target.startsWith("@")) {
            return new Failure(
                    failure.code(), message + "; `murmur service list` shows the services, and @NAME calls an agent");
        }
        if (failure.isProblem()) {
            return failure;
        }
        String why = failure.code() == Failure.UNREACHABLE ? "the connection to the agent was lost" : message;
        return new Failure(Failure.CALL_UNKNOWN, "the call may have run: " + why);
    }
}
