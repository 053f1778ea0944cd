package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.TagText;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Selects where a service is. */
final class SearchOptions {
    @Parameters(paramLabel = "NAME", description = "The name of the service.")
    private String name = "";

    @Option(
            names = "--where",
            paramLabel = "TAG",
            description = "Only those with such a tag, or whose agents have it: role=worker or role!=worker.")
    private List<String> where = new ArrayList<>();

    @Option(names = "--all", description = "Those that are not healthy, too.")
    private boolean all;

    @Option(names = "--shuffle", description = "Those that are equally near in a random order.")
    private boolean shuffle;

    @Option(names = "--most", paramLabel = "N", defaultValue = "100", description = "The most to show (default: 100).")
    private int most;

    /** Returns the path of the question, or of the watch. */
    String path(String watch) {
        return "/v1/services/" + Client.escaped(name) + watch + "?most=" + most + (all ? "&health=any" : "")
                + (shuffle ? "&order=shuffled" : "") + TagText.parameters(where);
    }
}
