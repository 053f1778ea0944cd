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
            "Take a dead member out of service: nobody waits for it any more.",
            "A member that comes back all the same is a member again."
        })
public final class ForgetCommand extends ApiCommand {
    private static final String DEAD = "dead";

    @Parameters(paramLabel = "MEMBER", description = "Its name, id or address, as `murmur members` shows them.")
    private String wanted = "";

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

    /** Picks the dead member if several members have the name. */
    private MemberDocument choose(List<MemberDocument> members) {
        List<MemberDocument> found = members.stream().filter(this::isWanted).toList();
        List<MemberDocument> dead =
                found.stream().filter(member -> member.status().equals(DEAD)).toList();
        if (found.isEmpty()) {
            throw new Failure(Failure.NO, "no member has the name, id or address " + wanted + "; see `murmur members`");
        }
        if (dead.size() > 1) {
            List<String> ids = dead.stream().map(MemberDocument::id).toList();
            throw new Failure(
                    Failure.NO,
                    "several dead members are called " + wanted + "; say which one: " + String.join(", ", ids));
        }
        return dead.isEmpty() ? found.getFirst() : dead.getFirst();
    }

    private boolean isWanted(MemberDocument member) {
        return List.of(member.id(), member.name(), member.address()).contains(wanted);
    }
}
