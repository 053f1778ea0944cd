package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.TagText;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.service.ServiceDocuments.TagsDocument;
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
            "Show or change the tags of the agent, by which others choose it.",
            "A change lasts until the agent starts again, or reads other tags from its configuration."
        })
public final class TagCommand extends ApiCommand {
    @Parameters(paramLabel = "NAME=VALUE", description = "Give the agent this tag. Without any, the tags are shown.")
    private List<String> tags = new ArrayList<>();

    @Option(names = "--remove", paramLabel = "NAME", description = "Take a tag from the agent.")
    private List<String> removed = new ArrayList<>();

    @Override
    public Integer call() {
        for (String tag : tags) {
            if (tag.indexOf('=') < 1) {
                throw new Failure(Failure.MISUSE, "a tag has the form name=value: " + tag);
            }
        }
        for (String tag : tags) {
            int equals = tag.indexOf('=');
            byte[] value = tag.substring(equals + 1).getBytes(StandardCharsets.UTF_8);
            client().put(path(tag.substring(0, equals)), value, Map.of());
        }
        removed.forEach(name -> client().delete(path(name), Map.of()));
        String answer = client().get("/v1/tags");
        out().println(
                        json()
                                ? answer
                                : TagText.of(
                                        Json.read(answer, TagsDocument.class).tags()));
        return 0;
    }

    private static String path(String name) {
        return "/v1/tags/" + Client.escaped(name);
    }
}
