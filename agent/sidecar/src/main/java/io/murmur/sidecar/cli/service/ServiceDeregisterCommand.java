package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.ApiCommand;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "deregister", description = "Take back a service of the agent.")
final class ServiceDeregisterCommand extends ApiCommand {
    @Mixin
    private ServiceName service = new ServiceName();

    @Override
    public Integer call() {
        client().delete(service.path(""), Map.of());
        return 0;
    }
}
