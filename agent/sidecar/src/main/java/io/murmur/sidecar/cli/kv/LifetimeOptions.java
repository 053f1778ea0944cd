package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.Client;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for entries that end by themselves. */
final class LifetimeOptions {
    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "The entry ends by itself after this time, such as 30s, 10m or 1d.")
    private @Nullable String ttl;

    @Option(
            names = "--with-owner",
            description = "The entry is there only while the agent that writes it is a live member.")
    private boolean withOwner;

    /** Returns the options as parameters of the API. */
    String parameter() {
        return (ttl == null ? "" : "&ttl=" + Client.escaped(ttl)) + (withOwner ? "&lifetime=owner" : "");
    }
}
