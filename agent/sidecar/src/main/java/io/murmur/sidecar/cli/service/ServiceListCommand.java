package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.ApiCommand;
import picocli.CommandLine.Command;

@Command(name = "list", description = "List the services of the swarm.")
final class ServiceListCommand extends ApiCommand {
    @Override
    public Integer call() {
        return ServiceCommand.list(this);
    }
}
