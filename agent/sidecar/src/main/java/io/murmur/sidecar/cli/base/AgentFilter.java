package io.murmur.sidecar.cli.base;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select agents by zone and tag. */
public final class AgentFilter {
    @Option(names = "--zone", paramLabel = "ZONE", description = "Only agents in this zone or its subzones.")
    private @Nullable String zone;

    @Option(
            names = "--where",
            paramLabel = "TAG",
            description =
                    "Only agents whose tags match, such as role=worker or role!=worker. Repeat to require several.")
    private List<String> where = new ArrayList<>();

    /** Returns the query parameters, each with a leading ampersand; empty if all agents are selected. */
    public String parameters() {
        return (zone == null ? "" : "&zone=" + Client.escaped(zone)) + Client.repeated("where", where);
    }
}
