package io.murmur.sidecar.cli.base;

import io.murmur.config.text.TextFile;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Json;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The base class of commands that call a running agent's API. */
public abstract class ApiCommand extends CliCommand {
    static final String DEFAULT_ADDRESS = "http://127.0.0.1:7947";

    @Option(
            names = "--api",
            paramLabel = "URL",
            defaultValue = "${env:MURMUR_API:-" + DEFAULT_ADDRESS + "}",
            description =
                    "The agent's API: HOST:PORT, an http:// or https:// URL, or unix:FILE. Overrides MURMUR_API (default: ${DEFAULT-VALUE}).")
    private String api = "";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "The file that contains your API token (default: the token in MURMUR_TOKEN).")
    private @Nullable Path tokenFile;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description =
                    "The CA certificates to trust for HTTPS (default: the file in MURMUR_CA, or else the system's).")
    private @Nullable String authorities;

    @Option(names = "--json", description = "Print the API's JSON response.")
    private boolean json;

    @Option(names = "--trace", description = "Print the trace of the command's requests to standard error.")
    private boolean traced;

    /** Null until a command with {@code --trace} has a client. */
    private volatile @Nullable CommandTrace trace;

    private volatile @Nullable Client tracedClient;

    /** Returns the API address to use without {@code --api}. */
    public static String address(Map<String, String> environment) {
        return environment.getOrDefault("MURMUR_API", DEFAULT_ADDRESS);
    }

    /** Returns the CA file to use without {@code --ca}; empty if there is none. */
    public static String authorities(Map<String, String> environment) {
        return environment.getOrDefault("MURMUR_CA", "");
    }

    /** Returns the token to use without {@code --token-file}; empty if there is none. */
    public static String token(Map<String, String> environment) {
        return TextFile.withoutMark(environment.getOrDefault("MURMUR_TOKEN", ""))
                .strip();
    }

    public Client client() {
        if (api.isEmpty() && spec.commandLine().getParseResult().hasMatchedOption("--api")) {
            throw Failure.misuse("--api is empty");
        }
        return client(api);
    }

    private synchronized Client client(String address) {
        Client client = new Client(address, token(), authorities == null ? authorities(System.getenv()) : authorities);
        if (traced) {
            trace = trace == null ? CommandTrace.start(System.getenv()) : trace;
            tracedClient = client;
        }
        return client.tracedBy(trace);
    }

    /** Lets a child process continue the trace that {@code --trace} asks for. */
    public void passTrace(Map<String, String> environment) {
        CommandTrace open = trace;
        if (open != null) {
            open.headers().forEach((name, value) -> environment.put(name.toUpperCase(Locale.ROOT), value));
        }
    }

    /**
     * Prints the trace that {@code --trace} asks for, after the command has succeeded or failed.
     *
     * @param insideLine whether standard output, which may share a terminal with {@code err}, lacks a last line feed
     */
    public void printTrace(PrintWriter err, boolean insideLine) {
        CommandTrace ended = trace;
        if (ended != null && tracedClient != null && ended.hasResponses()) {
            if (insideLine) {
                err.println();
            }
            ended.print(tracedClient, err);
        }
        trace = null;
    }

    /** Names the trace of a command that a signal ends. Its requests are still open, so they have no spans yet. */
    public void nameTrace(PrintWriter err) {
        CommandTrace open = trace;
        if (open != null) {
            err.println("murmur: for the trace, run: murmur trace " + open.id());
        }
    }

    /** Returns a client for {@code address}, unless {@code --api} or {@code MURMUR_API} overrides it. */
    public Client clientAt(String address) {
        boolean overridden = spec.commandLine().getParseResult().hasMatchedOption("--api")
                || !System.getenv().getOrDefault("MURMUR_API", "").isEmpty();
        return overridden ? client() : client(address);
    }

    /** A token is never an argument, because every local user can read a process's arguments. */
    private String token() {
        if (tokenFile == null) {
            return token(System.getenv());
        }
        String token = new InputFile(tokenFile.toString()).text().strip();
        if (token.isEmpty()) { // a request without a token may have a wider role
            throw Failure.misuse("--token-file has no token");
        }
        return token;
    }

    public boolean json() {
        return json;
    }

    @Override
    public Output out() {
        return (Output) super.out();
    }

    /** Prints a line of progress at once, unless the output is JSON. */
    public void say(String line) {
        if (!json) {
            out().println(line);
            out().flush();
        }
    }

    /** Prints a response, as JSON with {@code --json} and otherwise as text, and returns it parsed. */
    public <T> T show(String response, Class<T> type, Printer<T> printer) {
        T document = Json.read(response, type);
        if (json) {
            out().println(response);
        } else {
            printer.print(document, out());
        }
        return document;
    }

    /**
     * Says on standard error that an answer is partial, and why.
     *
     * @param coverage null if the agent is of a release that reports none
     */
    public void warnIfPartial(@Nullable CoverageDocument coverage) {
        if (coverage != null && coverage.partial()) {
            warn("the answer is partial: " + coverage.explanation());
        }
    }

    /** Says on standard error how to continue a list. {@code next} is null after its last page. */
    public void warnIfMore(@Nullable String next) {
        if (next != null && !json) {
            warn("there are more; continue with --after " + next);
        }
    }

    /** Reads a file to send to the agent unchanged. */
    public static byte[] content(Path file) {
        return new InputFile(file.toString()).bytes();
    }

    /** Prints a document in human-readable form. */
    public interface Printer<T> {
        void print(T document, PrintWriter out);
    }
}
