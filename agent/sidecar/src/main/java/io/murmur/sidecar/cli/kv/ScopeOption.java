package io.murmur.sidecar.cli.kv;

import io.murmur.protocol.state.Scope;
import java.util.Locale;
import picocli.CommandLine.Option;

/** The scope of a key, for all commands about keys. A key names an entry only together with its scope. */
final class ScopeOption {
    @Option(names = "--scope", description = "The scope of the key: ${COMPLETION-CANDIDATES} (default: SWARM).")
    private Scope scope = Scope.SWARM;

    Scope scope() {
        return scope;
    }

    /** Returns the option as a parameter of the API. */
    String parameter() {
        return "scope=" + scope.name().toLowerCase(Locale.ROOT);
    }
}
