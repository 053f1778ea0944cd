package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.Failure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The same options for commands that read, which can also name a single owner. */
final class OwnerOptions extends WritersOptions {
    @Option(names = "--of", paramLabel = "AGENT", description = "The owner of the key, by name or id.")
    private @Nullable String owner;

    @Override
    @Nullable
    String chosen() {
        String writers = super.chosen();
        if (owner != null && writers != null) {
            throw new Failure(Failure.MISUSE, "--of names one owner and --writers several; use one of the two");
        }
        return owner == null ? writers : owner;
    }
}
