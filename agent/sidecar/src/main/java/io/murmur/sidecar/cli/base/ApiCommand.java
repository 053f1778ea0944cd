package io.murmur.sidecar.cli.base;

import io.murmur.config.text.TextFile;
import io.murmur.sidecar.http.Json;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The base of all commands that call the API of a running agent. */
public abstract class ApiCommand implements Callable<Integer> {
    private static final String USUAL = "http://127.0.0.1:7947";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--api",
            paramLabel = "URL",
            defaultValue = "${env:MURMUR_API:-" + USUAL + "}",
            description =
                    "Where the agent's API is: an address, https://HOST:PORT or unix:FILE (default: ${DEFAULT-VALUE}).")
    private String api = "";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "The file with your token, where the API asks for one (default: the variable MURMUR_TOKEN).")
    private @Nullable Path tokenFile;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "For https: the certificates of the authorities to trust (default: the variable MURMUR_CA, or"
                    + " else the authorities that this machine trusts).")
    private @Nullable String authorities;

    @Option(names = "--json", description = "Print JSON, as the API answers it.")
    private boolean json;

    /** Returns where an agent's API is if no option says it. */
    public static String address(Map<String, String> environment) {
        return environment.getOrDefault("MURMUR_API", USUAL);
    }

    /** Returns the file with the authorities to trust if no option says it; empty if there is none. */
    public static String authorities(Map<String, String> environment) {
        return environment.getOrDefault("MURMUR_CA", "");
    }

    /** Returns the token to send if no option says it; empty if there is none. */
    public static String token(Map<String, String> environment) {
        return TextFile.withoutMark(environment.getOrDefault("MURMUR_TOKEN", ""))
                .strip();
    }

    public Client client() {
        return client(api);
    }

    private Client client(String address) {
        return new Client(address, token(), authorities == null ? authorities(System.getenv()) : authorities);
    }

    /** Calls an agent that is at an address unless the user says another one. */
    public Client clientAt(String address) {
        boolean said = spec.commandLine().getParseResult().hasMatchedOption("--api")
                || System.getenv().containsKey("MURMUR_API");
        return said ? client() : client(address);
    }

    /** A token is never an argument, because everybody on a machine can see the arguments of its processes. */
    private String token() {
        return tokenFile == null
                ? token(System.getenv())
                : new InputFile(tokenFile.toString()).text().strip();
    }

    public boolean json() {
        return json;
    }

    public Output out() {
        return (Output) spec.commandLine().getOut();
    }

    /** Prints an answer as JSON, or for people. */
    public <T> T show(String answer, Class<T> type, Shape<T> forPeople) {
        T document = Json.read(answer, type);
        if (json) {
            out().println(answer);
        } else {
            forPeople.print(document, out());
        }
        return document;
    }

    /** Reads a file that an agent is to get as it is. */
    public static byte[] content(Path file) {
        return new InputFile(file.toString()).bytes();
    }

    /** Formats a document for people. */
    public interface Shape<T> {
        void print(T document, PrintWriter out);
    }
}
