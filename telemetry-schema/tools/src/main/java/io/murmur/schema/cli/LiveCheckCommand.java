package io.murmur.schema.cli;

import io.murmur.schema.check.Level;
import io.murmur.schema.live.AdminServer;
import io.murmur.schema.live.Ending;
import io.murmur.schema.live.OtlpServer;
import io.murmur.schema.live.Report;
import io.murmur.schema.live.Session;
import io.murmur.schema.registry.Checked;
import io.murmur.schema.registry.Resolved;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code murmur schema live-check}: checks signals received over OTLP against the registry. */
@Command(
        name = "live-check",
        description = {
            "Listens for OTLP on loopback, over gRPC and HTTP, and checks the signals against a registry.",
            "Stops on Ctrl-C, POST /stop to the admin port, or a timeout. Exits with 1 on a violation."
        })
final class LiveCheckCommand implements Callable<Integer> {
    private static final int PORT_MAX = 65_535;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private RegistryOption registry = new RegistryOption();

    @Option(
            names = "--grpc-port",
            paramLabel = "PORT",
            defaultValue = "4317",
            description = "The port for OTLP over gRPC; 0 picks a free one. Default: ${DEFAULT-VALUE}.")
    private int grpcPort;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "4318",
            description = "The port for OTLP over HTTP, in binary protobuf. Default: ${DEFAULT-VALUE}.")
    private int httpPort;

    @Option(
            names = "--admin-port",
            paramLabel = "PORT",
            defaultValue = "4320",
            description = "The port for POST /stop and GET /health. Default: ${DEFAULT-VALUE}.")
    private int adminPort;

    @Option(names = "--seconds", paramLabel = "N", description = "Stop after N seconds.")
    private @Nullable Integer seconds;

    @Option(
            names = "--inactivity-timeout",
            paramLabel = "N",
            description = "Stop when nothing has arrived for N seconds.")
    private @Nullable Integer inactivity;

    @Option(
            names = "--json",
            description = "Print every sample and its findings, in the format of Weaver's live-check.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        for (int port : new int[] {grpcPort, httpPort, adminPort}) {
            if (port < 0 || port > PORT_MAX) {
                throw new ParameterException(spec.commandLine(), "Invalid port: " + port);
            }
        }
        Session session = new Session(Resolved.schema(Checked.read(registry.folder())), json);
        Ending ending = new Ending(duration(seconds), duration(inactivity));
        CompletableFuture<Integer> ended = new CompletableFuture<>();
        Thread interrupted = new Thread(() -> interrupted(ending, ended), "interrupted");
        Runtime.getRuntime().addShutdownHook(interrupted);
        int code = ExitCode.SOFTWARE;
        try {
            listen(session, ending);
            code = print(session.report());
        } finally {
            ended.complete(code);
            removeHook(interrupted);
        }
        return code;
    }

    private void listen(Session session, Ending ending) throws IOException, InterruptedException {
        try (OtlpServer otlp = new OtlpServer(grpcPort, httpPort, samples -> {
                    ending.active();
                    session.add(samples);
                });
                AdminServer admin = new AdminServer(adminPort, ending)) {
            spec.commandLine()
                    .getErr()
                    .printf(
                            "listening on 127.0.0.1: OTLP over gRPC at %d, over HTTP at %d, admin at %d%n",
                            otlp.grpcPort(), otlp.httpPort(), admin.port());
            spec.commandLine().getErr().flush();
            ending.await();
        }
    }

    private int print(Report report) throws IOException {
        if (json) {
            report.writeJson(spec.commandLine().getOut());
        } else {
            report.print(spec.commandLine().getOut());
        }
        spec.commandLine().getOut().flush();
        return report.statistics().findings(Level.VIOLATION) > 0 ? SchemaCommand.FOUND : 0;
    }

    /** Stops listening on Ctrl-C, and waits for the report before exiting. */
    private static void interrupted(Ending ending, CompletableFuture<Integer> ended) {
        ending.ask();
        Runtime.getRuntime().halt(ended.join());
    }

    private static void removeHook(Thread interrupted) {
        try {
            Runtime.getRuntime().removeShutdownHook(interrupted);
        } catch (IllegalStateException running) {
            // The hook is already running; it waits for the exit code and halts the JVM.
        }
    }

    private static @Nullable Duration duration(@Nullable Integer seconds) {
        return seconds == null ? null : Duration.ofSeconds(seconds);
    }
}
