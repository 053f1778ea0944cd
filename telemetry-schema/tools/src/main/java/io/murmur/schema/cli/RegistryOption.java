package io.murmur.schema.cli;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --registry} option, shared by all commands. */
public final class RegistryOption {
    @Option(
            names = "--registry",
            paramLabel = "DIR",
            defaultValue = "${sys:murmur.root:-.}/telemetry-schema/registry",
            description = "The registry's directory. Default: that of this checkout.")
    private Path folder = Path.of("");

    public Path folder() {
        return folder;
    }
}
