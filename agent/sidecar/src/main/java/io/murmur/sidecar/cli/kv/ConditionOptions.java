package io.murmur.sidecar.cli.kv;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the condition of a write. Only one of them can be used. */
final class ConditionOptions {
    @Option(
            names = "--if-match",
            paramLabel = "VERSION",
            description = "Only if this is the version of the entry that the agent holds.")
    private @Nullable String version;

    @Option(names = "--if-absent", description = "Only if the agent holds no entry with this key.")
    private boolean absent;

    /** Returns the options as headers of the API. */
    Map<String, String> headers() {
        return version != null
                ? Map.of("If-Match", '"' + version + '"')
                : absent ? Map.of("If-None-Match", "*") : Map.of();
    }
}
