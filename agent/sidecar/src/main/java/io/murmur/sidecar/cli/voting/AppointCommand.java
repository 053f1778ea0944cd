package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.authority.Members;
import io.murmur.sidecar.cli.authority.SigningCommand;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.trust.authority.Authority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "appoint",
        description = {
            "Make running members the voters, through any one agent.",
            "A new voter has a stake of 1. For other stakes, principals or weight rules, use `murmur ca found`."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur voters appoint ada ben cy dee --key authority.key",
            "  murmur voters appoint ada ben cy eve --key authority.key --replace"
        })
final class AppointCommand extends ApiCommand {
    @Parameters(paramLabel = "MEMBER", arity = "1..*", description = "All voters: their names or ids, or self.")
    private List<String> members = new ArrayList<>();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "The authority's secret key, which is not sent (default: ./" + SigningCommand.KEY_FILE + ").")
    private Path key = Path.of(SigningCommand.KEY_FILE);

    @Option(
            names = "--replace",
            description = "Replace the current voters. Those that stay keep their stakes and principals.")
    private boolean replace;

    @Override
    public Integer call() throws IOException {
        Authority authority = SigningCommand.authority(key);
        List<Long> ids = new ArrayList<>();
        for (String member : members) {
            ids.add(Members.id(client(), member));
        }
        show(Appointments.appoint(client(), authority, ids, replace), EpochDocument.class, (epoch, out) -> {
            out.println(VotingText.summary(epoch));
            if (replace) {
                out.println("they take over once a quorum of the current voters agrees; check with `murmur voters`");
            }
        });
        return 0;
    }
}
