package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.ApiCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "beat", description = "Say that a service of the agent is alive, if it was registered with --ttl.")
final class ServiceBeatCommand extends ApiCommand {
    @Mixin
    private ServiceName service = new ServiceName();

    @Override
    public Integer call() {
        client().post(service.path("/beat"), new byte[0]);
        return 0;
    }
}
