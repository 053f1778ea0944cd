package io.murmur.sidecar.cli.kv;

import picocli.CommandLine.Option;

/** The options for the number of agents that must hold a write before the command ends. */
final class CopiesOptions {
    @Option(
            names = "--copies",
            paramLabel = "N",
            description =
                    "Wait until so many agents hold it, this one included; fails if they do not within 5 seconds.")
    private int copies = 1;

    /** Returns the options as parameters of the API. */
    String parameter() {
        return copies == 1 ? "" : "&copies=" + copies;
    }
}
