package io.murmur.sidecar.cli.swarm;

import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.MemberPages;
import io.murmur.sidecar.feature.swarm.MemberDocuments.LostDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "forget",
        description = {
            "Remove a dead member that will not return, from any group, or a lost group.",
            "The swarm marks it as left and stops waiting for it. If it does return, it rejoins."
        })
public final class ForgetCommand extends ApiCommand {
    /** Bounds the search for an address among the dead members. */
    private static final int SEARCHED_MAX = 100_000;

    @Parameters(
            paramLabel = "MEMBER",
            description =
                    "The member's name, id or address, as `murmur members` shows them. With --group, the group's id.")
    private String selector = "";

    @Option(names = "--group", description = "Forget a lost group, as `murmur doctor` shows it.")
    private boolean group;

    @Override
    public Integer call() {
        if (group) {
            show(
                    client().delete("/v1/groups/" + Client.escaped(selector), Map.of()),
                    LostDocument.class,
                    (forgotten, out) -> out.println("group " + forgotten.group() + " is forgotten"));
            return 0;
        }
        MemberDocument member = choose(candidates());
        show(
                client().delete("/v1/members/" + member.id(), Map.of()),
                MemberDocument.class,
                (forgotten, out) -> out.println(
                        forgotten.name() + " " + forgotten.id() + " at " + forgotten.address() + " is forgotten"));
        return 0;
    }

    /** Returns members among which are all that match. Groups cannot be asked for an address, only for their dead. */
    private List<MemberDocument> candidates() {
        List<String> filters = new ArrayList<>();
        if (GatherParameters.id(selector).isPresent()) {
            filters.add("&id=" + selector);
        }
        if (selector.contains(":")) {
            filters.addAll(List.of("&status=dead", "&group=true"));
        }
        if (!selector.isEmpty()) {
            filters.add("&name=" + Client.escaped(selector));
        }
        Map<String, MemberDocument> byId = new LinkedHashMap<>();
        for (String filter : filters) {
            MembersDocument found = new MemberPages(client(), filter, Duration.ZERO).readAll(SEARCHED_MAX);
            found.members().stream().filter(this::matches).forEach(member -> byId.putIfAbsent(member.id(), member));
            if (byId.values().stream().anyMatch(MemberDocument::isDead)) {
                break;
            }
            warnIfPartial(found.coverage());
        }
        return List.copyOf(byId.values());
    }

    /** Prefers the dead member if several match. */
    private MemberDocument choose(List<MemberDocument> found) {
        List<MemberDocument> dead =
                found.stream().filter(MemberDocument::isDead).toList();
        if (found.isEmpty()) {
            throw Failure.negative("no member has the name, id or address " + selector + "; see `murmur members`");
        }
        if (dead.size() > 1) {
            List<String> ids = dead.stream().map(MemberDocument::id).toList();
            throw Failure.negative(
                    "several dead members match " + selector + "; specify one by id: " + String.join(", ", ids));
        }
        return dead.isEmpty() ? found.getFirst() : dead.getFirst();
    }

    private boolean matches(MemberDocument member) {
        return List.of(member.id(), member.name(), member.address()).contains(selector);
    }
}
