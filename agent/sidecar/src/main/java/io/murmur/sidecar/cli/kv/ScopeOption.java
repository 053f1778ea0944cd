package io.murmur.sidecar.cli.kv;

import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.http.Encodings;
import picocli.CommandLine.Option;

/** The scope of a key. An entry is identified by its scope and key together. */
final class ScopeOption {
    @Option(
            names = "--scope",
            paramLabel = "SCOPE",
            description = "The key's scope, which is how far it is replicated: agent, group or swarm (default: swarm).")
    private Scope scope = Scope.SWARM;

    Scope scope() {
        return scope;
    }

    /** Returns the query parameter, without a leading ampersand. */
    String parameter() {
        return "scope=" + Encodings.lower(scope);
    }
}
