package io.murmur.sidecar.cli.kv;

import picocli.CommandLine.Option;

/** The number of agents that must have a write before the command returns. */
public final class CopiesOptions {
    @Option(
            names = "--copies",
            paramLabel = "N",
            description = "Wait until N agents, including this one, have the change. Fails after 5 seconds.")
    private int copies = 1;

    /** Returns the query parameter with a leading ampersand; empty for the default. */
    public String parameter() {
        return copies == 1 ? "" : "&copies=" + copies;
    }
}
