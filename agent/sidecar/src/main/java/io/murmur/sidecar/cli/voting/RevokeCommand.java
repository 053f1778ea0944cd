package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.voting.DecisionDocuments.RevocationDocument;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "revoke", description = "Publish revocations to the swarm, through any one agent.")
public final class RevokeCommand extends ApiCommand {
    @Parameters(paramLabel = "FILE", arity = "1..*", description = "The output of `murmur ca revoke`.")
    private List<Path> files = new ArrayList<>();

    @Override
    public Integer call() {
        // Read all files first, so that a mistyped name leaves nothing half done.
        List<byte[]> all = files.stream().map(ApiCommand::content).toList();
        for (byte[] revocation : all) {
            show(
                    client().post("/v1/revocations", revocation),
                    RevocationDocument.class,
                    (revoked, out) -> out.println("the passport of agent " + revoked.agent() + " is revoked"
                            + (revoked.renewed()
                                    ? ". It has a later one, which is still valid: revoke that too"
                                    : "")));
        }
        return 0;
    }
}
