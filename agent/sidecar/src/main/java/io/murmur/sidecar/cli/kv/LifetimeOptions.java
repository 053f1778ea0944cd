package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.Client;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that make an entry expire. */
final class LifetimeOptions {
    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "Expire the entry after this time, such as 30s, 10m or 1d.")
    private @Nullable String ttl;

    @Option(
            names = {"--ephemeral", "--with-owner"},
            description = "Keep the entry only while the writing agent is a live member.")
    private boolean ephemeral;

    /** Returns the query parameters, each with a leading ampersand. */
    String parameter() {
        return (ttl == null ? "" : "&ttl=" + Client.escaped(ttl)) + (ephemeral ? "&lifetime=ephemeral" : "");
    }
}
