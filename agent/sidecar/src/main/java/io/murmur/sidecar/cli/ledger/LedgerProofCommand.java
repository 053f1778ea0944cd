package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "proof",
        description = "Print a proof of a key's value or absence, in JSON, for `murmur ledger verify`.")
final class LedgerProofCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Option(
            names = "--at-version",
            paramLabel = "N",
            description = "Prove the write with this version, even if the key has changed since.")
    private @Nullable Long version;

    @Override
    public Integer call() {
        out().println(client().get(
                        "/v1/ledger-proofs/" + Client.escaped(key) + (version == null ? "" : "?version=" + version)));
        return 0;
    }
}
