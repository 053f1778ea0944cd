package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.service.ServiceDocuments.ServiceDocument;
import io.murmur.sidecar.service.ServiceDocuments.ServicesDocument;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

@Command(
        name = "service",
        description = "List the services of the swarm, or do one of these:",
        subcommands = {
            ServiceRegisterCommand.class,
            ServiceDeregisterCommand.class,
            ServiceBeatCommand.class,
            ServiceListCommand.class,
            ServiceFindCommand.class,
            ServiceWatchCommand.class
        })
public final class ServiceCommand extends ApiCommand {
    @Override
    public Integer call() {
        return list(this);
    }

    /** Lists all services, with the options of a command. */
    static int list(ApiCommand by) {
        by.show(by.client().get("/v1/services"), ServicesDocument.class, ServiceCommand::print);
        return 0;
    }

    private static void print(ServicesDocument services, PrintWriter out) {
        Table table = new Table("SERVICE", "HEALTHY");
        for (ServiceDocument service : services.services()) {
            table.row(service.name(), service.healthy() + " of " + service.instances());
        }
        table.print(out);
    }
}
