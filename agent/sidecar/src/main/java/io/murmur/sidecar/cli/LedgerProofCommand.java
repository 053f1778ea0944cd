package io.murmur.sidecar.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "proof",
        description = "Print a proof of a key's value or absence, in JSON, for `murmur ledger verify`.")
final class LedgerProofCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Override
    public Integer call() {
        out().println(client().get("/v1/ledger-proofs/" + Client.escaped(key)));
        return 0;
    }
}
