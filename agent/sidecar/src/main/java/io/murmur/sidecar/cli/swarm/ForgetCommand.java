package io.murmur.sidecar.cli.swarm;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.swarm.MemberDocuments.MembersDocument;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "forget",
        description = {
            "Remove a dead member that will not return.",
            "The swarm marks it as left and stops waiting for it. If it does return, it rejoins."
        })
public final class ForgetCommand extends ApiCommand {
    private static final String DEAD = "dead";

    @Parameters(
            paramLabel = "MEMBER",
            description = "The member's name, id or address, as `murmur members` shows them.")
    private String selector = "";

    @Override
    public Integer call() {
        String members = client().get("/v1/members");
        MemberDocument member = choose(Json.read(members, MembersDocument.class).members());
        show(
                client().delete("/v1/members/" + member.id(), Map.of()),
                MemberDocument.class,
                (forgotten, out) -> out.println(
                        forgotten.name() + " " + forgotten.id() + " at " + forgotten.address() + " is forgotten"));
        return 0;
    }

    /** Prefers the dead member if several match. */
    private MemberDocument choose(List<MemberDocument> members) {
        List<MemberDocument> found = members.stream().filter(this::matches).toList();
        List<MemberDocument> dead =
                found.stream().filter(member -> member.status().equals(DEAD)).toList();
        if (found.isEmpty()) {
            throw new Failure(
                    Failure.NEGATIVE, "no member has the name, id or address " + selector + "; see `murmur members`");
        }
        if (dead.size() > 1) {
            List<String> ids = dead.stream().map(MemberDocument::id).toList();
            throw new Failure(
                    Failure.NEGATIVE,
                    "several dead members match " + selector + "; specify one by id: " + String.join(", ", ids));
        }
        return dead.isEmpty() ? found.getFirst() : dead.getFirst();
    }

    private boolean matches(MemberDocument member) {
        return List.of(member.id(), member.name(), member.address()).contains(selector);
    }
}
