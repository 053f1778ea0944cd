package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.service.ServiceDocuments.InstancesDocument;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "find",
        description = "Show where a service is healthy, the nearest first. Ends with code 1 if it is nowhere.")
final class ServiceFindCommand extends ApiCommand {
    @Mixin
    private SearchOptions search = new SearchOptions();

    @Override
    public Integer call() {
        String answer = client().get(search.path(""));
        boolean nowhere = Json.read(answer, InstancesDocument.class).instances().isEmpty();
        if (nowhere && !json()) {
            throw new Failure(Failure.NO, "nobody tells of such a healthy service; `murmur service` lists them all");
        }
        show(answer, InstancesDocument.class, ServiceTable::print);
        return nowhere ? Failure.NO : 0;
    }
}
