package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.voting.DecisionDocuments.RevocationDocument;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "revoke", description = "Tell the swarm which passports hold no longer. One agent is enough.")
public final class RevokeCommand extends ApiCommand {
    @Parameters(paramLabel = "FILE", arity = "1..*", description = "What `murmur ca revoke` made.")
    private List<Path> files = new ArrayList<>();

    @Override
    public Integer call() {
        // all are read before any is told, so that a wrong name leaves nothing half done
        List<byte[]> all = files.stream().map(ApiCommand::content).toList();
        for (byte[] revocation : all) {
            show(
                    client().post("/v1/revocations", revocation),
                    RevocationDocument.class,
                    (revoked, out) -> out.println("the passport of agent " + revoked.agent() + " is revoked"
                            + (revoked.renewed() ? ". It has a later one, which still counts: revoke that" : "")));
        }
        return 0;
    }
}
