package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.service.ServiceDocuments.InstancesDocument;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "watch", description = "Show where a service is, now and after each change, until interrupted.")
final class ServiceWatchCommand extends ApiCommand {
    private static final String DATA = "data: ";

    @Mixin
    private SearchOptions search = new SearchOptions();

    @Option(names = "--count", paramLabel = "N", description = "End after so many lists.")
    private long count = Long.MAX_VALUE;

    @Override
    public Integer call() throws IOException {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(client().stream(search.path("/watch"), ""), StandardCharsets.UTF_8))) {
            String line;
            while (count > 0 && (line = lines.readLine()) != null) {
                if (line.startsWith(DATA)) {
                    count--;
                    String data = line.substring(DATA.length());
                    if (json()) {
                        out().println(data);
                    } else {
                        ServiceTable.print(Json.read(data, InstancesDocument.class), out());
                        out().println();
                    }
                }
            }
        }
        return 0;
    }
}
