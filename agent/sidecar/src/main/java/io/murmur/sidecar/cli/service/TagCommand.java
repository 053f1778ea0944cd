package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.TagText;
import io.murmur.sidecar.feature.service.ServiceDocuments.TagsDocument;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "tag",
        description = {
            "Show or change this agent's tags.",
            "Other commands select agents by tag with --where. A change lasts until the agent restarts, or reloads different tags from its configuration."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur tag role=worker skills=search,code", "  murmur tag --remove rack"})
public final class TagCommand extends ApiCommand {
    @Parameters(paramLabel = "NAME=VALUE", description = "A tag to set. Repeatable.")
    private List<String> tags = new ArrayList<>();

    @Option(names = "--remove", paramLabel = "NAME", description = "A tag to remove. Repeatable.")
    private List<String> removed = new ArrayList<>();

    @Override
    public Integer call() {
        for (String tag : tags) {
            if (tag.indexOf('=') < 1) {
                throw Failure.misuse("a tag must have the form NAME=VALUE: " + tag);
            }
        }
        for (String tag : tags) {
            int equals = tag.indexOf('=');
            byte[] value = tag.substring(equals + 1).getBytes(StandardCharsets.UTF_8);
            client().put(path(tag.substring(0, equals)), value, Map.of());
        }
        removed.forEach(name -> client().delete(path(name), Map.of()));
        String response = client().get("/v1/tags");
        out().println(
                        json()
                                ? response
                                : TagText.of(
                                        Json.read(response, TagsDocument.class).tags()));
        return 0;
    }

    private static String path(String name) {
        return "/v1/tags/" + Client.escaped(name);
    }
}
