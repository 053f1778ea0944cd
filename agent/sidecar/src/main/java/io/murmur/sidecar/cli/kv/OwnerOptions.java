package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.Failure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Adds {@code --of} for commands that read an owned key. */
final class OwnerOptions extends WritersOptions {
    @Option(
            names = "--of",
            paramLabel = "AGENT",
            description = "Select the key that AGENT owns. AGENT is a name or an id.")
    private @Nullable String owner;

    @Override
    @Nullable
    String chosen() {
        String writers = super.chosen();
        if (owner != null && writers != null) {
            throw Failure.misuse("--of cannot be used with --writers");
        }
        return owner == null ? writers : owner;
    }
}
