package io.murmur.sidecar.cli.swarm;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.GatherOptions;
import io.murmur.sidecar.cli.base.MemberPages;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.cli.base.TagText;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "members",
        description = {
            "List the members of the swarm.",
            "An asterisk marks this agent. If some groups do not respond, a warning says so."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur members --where role=worker", "  murmur members --status dead", "  murmur members --group"})
public final class MembersCommand extends ApiCommand {
    /** Without {@code --limit}, no further page is requested once there are this many members. */
    private static final int LISTED_MAX = 10_000;

    @Option(
            names = "--where",
            paramLabel = "TAG",
            description =
                    "Only members whose tags match, such as role=worker or role!=worker. Repeat to require several.")
    private List<String> where = new ArrayList<>();

    @Option(names = "--name", paramLabel = "NAME", description = "Only members with this name, in any case.")
    private @Nullable String name;

    @Option(names = "--id", paramLabel = "ID", description = "Only the member with this id. Repeat for several.")
    private List<String> ids = new ArrayList<>();

    @Option(names = "--status", paramLabel = "STATUS", description = "Only members that are live, or dead.")
    private @Nullable String status;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description =
                    "List at most N members, those with the lowest ids (default: all of a flat swarm, 10000 of a tree).")
    private @Nullable Integer limit;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Continue a list that ended with this cursor.")
    private String after = "";

    @Mixin
    private GatherOptions gather = new GatherOptions();

    @Override
    public Integer call() {
        if (limit != null && limit < 1) {
            throw Failure.misuse("--limit must be at least 1");
        }
        String parameters = Client.repeated("where", where)
                + (name == null ? "" : "&name=" + Client.escaped(name))
                + (ids.isEmpty() ? "" : "&id=" + Client.escaped(String.join(",", ids)))
                + (status == null ? "" : "&status=" + Client.escaped(status))
                + gather.parameters();
        MemberPages pages = new MemberPages(client(), parameters, gather.timeout());
        MembersDocument members = limit == null && after.isEmpty()
                ? pages.readAll(LISTED_MAX)
                : pages.read(limit == null ? LISTED_MAX : limit, after);
        if (json()) {
            out().println(Json.text(members));
        } else {
            print(members, out());
        }
        warnIfPartial(members.coverage());
        return 0;
    }

    private static void print(MembersDocument members, PrintWriter out) {
        CoverageDocument coverage = members.coverage();
        boolean tagged = members.members().stream().anyMatch(member -> member.tags() != null);
        boolean mixed = members.members().stream().anyMatch(MemberDocument::isEphemeral);
        boolean grouped = coverage != null && coverage.groups() > 1;
        List<String> header = new ArrayList<>(List.of("NAME", "ZONE", "ID", "ADDRESS", "STATUS", "INCARNATION"));
        header.addAll(grouped ? List.of("GROUP") : List.of());
        header.addAll(mixed ? List.of("KIND") : List.of());
        header.add(tagged ? "TAGS" : "");
        Map<String, String> names = new HashMap<>();
        members.members().stream()
                .filter(member -> member.status().equals("alive"))
                .forEach(member -> names.put(member.address(), member.name()));
        Table table = new Table(header.toArray(String[]::new));
        members.members().stream()
                .sorted(Comparator.comparing(MemberDocument::name))
                .forEach(member -> table.row(cells(member, grouped, mixed, names)));
        table.print(out);
        out.println(members.live() + " live of " + members.total() + " known"
                + (coverage != null && coverage.coversGroupOnly() ? " in this agent's group" : ""));
        if (members.next() != null) {
            out.println("more: --after " + members.next());
        }
    }

    private static String[] cells(MemberDocument member, boolean grouped, boolean mixed, Map<String, String> names) {
        List<String> cells = new ArrayList<>(List.of(
                member.name() + (member.self() ? " *" : ""),
                member.zone(),
                member.id(),
                member.relay() == null ? member.address() : "via:" + names.getOrDefault(member.relay(), member.relay()),
                member.status(),
                Long.toString(member.incarnation())));
        if (grouped) {
            cells.add(Objects.requireNonNullElse(member.group(), ""));
        }
        if (mixed) {
            cells.add(member.isEphemeral() ? "ephemeral" : "lasting");
        }
        cells.add(TagText.of(member.tags()));
        return cells.toArray(String[]::new);
    }
}
