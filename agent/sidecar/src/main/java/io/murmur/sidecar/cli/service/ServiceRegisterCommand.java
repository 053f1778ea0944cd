package io.murmur.sidecar.cli.service;

import io.murmur.config.Tags;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.service.ServiceDocuments.CheckDocument;
import io.murmur.sidecar.service.ServiceDocuments.InstanceDocument;
import io.murmur.sidecar.service.ServiceDocuments.RegistrationDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "register",
        description = {
            "Tell the swarm of a service beside the agent, or change what it knows.",
            "Returns after the first check, with code 1 if that found it not healthy."
        })
final class ServiceRegisterCommand extends ApiCommand {
    private static final String TCP = "tcp://";

    @Mixin
    private ServiceName service = new ServiceName();

    @Option(names = "--port", paramLabel = "PORT", required = true, description = "Where the service listens.")
    private int port;

    @Option(names = "--address", paramLabel = "IP", description = "Where the service is (default: where the agent is).")
    private @Nullable String address;

    @Option(names = "--tag", paramLabel = "NAME=VALUE", description = "What else is said of the service.")
    private List<String> tags = new ArrayList<>();

    @Option(
            names = "--check",
            paramLabel = "URL",
            description = "Healthy while this answers: http://HOST:PORT/PATH, https://... or tcp://HOST:PORT.")
    private @Nullable String check;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "Healthy for so long after each `murmur service beat`, such as 30s.")
    private @Nullable String ttl;

    @Option(names = "--every", paramLabel = "TIME", description = "The time between two checks (default: 10s).")
    private @Nullable String every;

    @Option(names = "--within", paramLabel = "TIME", description = "How long a check may take (default: 2s).")
    private @Nullable String within;

    @Override
    public Integer call() {
        if (check == null && (every != null || within != null)) {
            throw new Failure(Failure.MISUSE, "--every and --within need a --check");
        }
        String answer =
                client().put("/v1/services/" + Client.escaped(service.name()), Json.bytes(registration()), Map.of());
        InstanceDocument told = show(
                answer,
                InstanceDocument.class,
                (one, out) -> out.println(service.name() + " at " + ServiceTable.place(one)
                        + (one.healthy() ? " is registered" : " is registered, but not healthy: " + one.reason())));
        return told.healthy() ? 0 : Failure.NO;
    }

    private RegistrationDocument registration() {
        boolean tcp = check != null && check.startsWith(TCP);
        CheckDocument checked = check == null && ttl == null
                ? null
                : new CheckDocument(
                        tcp ? null : check,
                        tcp ? String.valueOf(check).substring(TCP.length()) : null,
                        ttl,
                        every,
                        within);
        try {
            Map<String, String> said = Tags.parse(String.join(",", tags)).values();
            return new RegistrationDocument(port, service.id(), address, said, checked);
        } catch (IllegalArgumentException e) {
            throw new Failure(Failure.MISUSE, String.valueOf(e.getMessage()));
        }
    }
}
