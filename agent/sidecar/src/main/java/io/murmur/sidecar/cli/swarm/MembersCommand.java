package io.murmur.sidecar.cli.swarm;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.cli.base.TagText;
import io.murmur.sidecar.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.swarm.MemberDocuments.MembersDocument;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "members",
        description = {"List the members of the swarm that this agent knows.", "An asterisk marks this agent."},
        footerHeading = "%nExamples:%n",
        footer = "  murmur members --where role=worker")
public final class MembersCommand extends ApiCommand {
    @Option(
            names = "--where",
            paramLabel = "TAG",
            description =
                    "Only members whose tags match, such as role=worker or role!=worker. Repeat to require several.")
    private List<String> where = new ArrayList<>();

    @Override
    public Integer call() {
        show(
                client().get("/v1/members" + Client.repeated("where", where).replaceFirst("&", "?")),
                MembersDocument.class,
                MembersCommand::print);
        return 0;
    }

    private static void print(MembersDocument members, PrintWriter out) {
        boolean tagged = members.members().stream().anyMatch(member -> member.tags() != null);
        Table table = new Table("NAME", "ZONE", "ID", "ADDRESS", "STATUS", "INCARNATION", tagged ? "TAGS" : "");
        List<MemberDocument> byName = members.members().stream()
                .sorted(Comparator.comparing(MemberDocument::name))
                .toList();
        for (MemberDocument member : byName) {
            table.row(
                    member.name() + (member.self() ? " *" : ""),
                    member.zone(),
                    member.id(),
                    member.address(),
                    member.status(),
                    Long.toString(member.incarnation()),
                    TagText.of(member.tags()));
        }
        table.print(out);
        out.println(members.live() + " live of " + members.members().size() + " known");
    }
}
