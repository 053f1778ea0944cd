package io.murmur.sidecar.cli.kv;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The mutually exclusive preconditions of a write. */
final class ConditionOptions {
    @Option(
            names = {"--if-match", "--if-version"},
            paramLabel = "VERSION",
            description = "Write only if this agent's copy of the entry has this version.")
    private @Nullable String version;

    @Option(names = "--if-absent", description = "Write only if this agent has no entry with this key.")
    private boolean absent;

    /** Returns the precondition as request headers. */
    Map<String, String> headers() {
        return version != null
                ? Map.of("If-Match", '"' + version + '"')
                : absent ? Map.of("If-None-Match", "*") : Map.of();
    }
}
