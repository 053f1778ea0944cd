package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.Client;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Names a service of the agent. */
final class ServiceName {
    @Parameters(paramLabel = "NAME", description = "The service's name: lower-case letters, digits and dashes.")
    private String name = "";

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Tells it from others with that name at the same agent (default: its name).")
    private @Nullable String id;

    String name() {
        return name;
    }

    @Nullable
    String id() {
        return id;
    }

    /** Returns the path of the service, or of something about it. */
    String path(String about) {
        return "/v1/services/" + Client.escaped(name) + about + (id == null ? "" : "?id=" + Client.escaped(id));
    }
}
