package io.murmur.sidecar.cli.service;

import io.murmur.config.HostPort;
import io.murmur.sidecar.cli.base.Shown;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.cli.base.TagText;
import io.murmur.sidecar.service.ServiceDocuments.InstanceDocument;
import io.murmur.sidecar.service.ServiceDocuments.InstancesDocument;
import java.io.PrintWriter;

/** Where a service is, for people. */
final class ServiceTable {
    private ServiceTable() {}

    /** Returns where one listens, with an IPv6 address in brackets. */
    static String place(InstanceDocument one) {
        return new HostPort(one.address(), one.port()).toString();
    }

    static void print(InstancesDocument service, PrintWriter out) {
        Table table = new Table("PLACE", "AGENT", "ZONE", "ID", "HEALTH", "TAGS");
        for (InstanceDocument one : service.instances()) {
            table.row(
                    place(one),
                    Shown.line(one.agentName()),
                    Shown.line(one.zone()),
                    one.id(),
                    one.healthy() ? "good" : Shown.line(String.valueOf(one.reason())),
                    TagText.of(one.tags()));
        }
        table.print(out);
    }
}
