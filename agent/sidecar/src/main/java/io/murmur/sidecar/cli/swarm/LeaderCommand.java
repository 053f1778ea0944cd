package io.murmur.sidecar.cli.swarm;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.swarm.MemberDocuments.LostDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.LeaderDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.NodeDocument;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "leader",
        description = {
            "Show the leader of this agent's group, or of the swarm.",
            "Also shows the term, which can serve as a fencing token. Exits with 1 if there is no leader."
        })
public final class LeaderCommand extends ApiCommand {
    @Option(names = "--top", description = "Show the leader of the swarm, with its generation and the lost groups.")
    private boolean top;

    @Option(names = "--watch", description = "Print the leader again after each change, until interrupted.")
    private boolean watch;

    @Option(names = "--count", paramLabel = "N", description = "With --watch, exit after N lines.")
    private long count = Long.MAX_VALUE;

    @Override
    public Integer call() throws IOException {
        if (watch) {
            follow();
            return 0;
        }
        return print(client().get("/v1/leader" + level())).leader() == null ? Failure.NEGATIVE : 0;
    }

    private String level() {
        return top ? "?level=top" : "";
    }

    private void follow() throws IOException {
        EventStream.follow(client().stream("/v1/leader/watch" + level(), ""), count, (_, data) -> {
            print(data);
            return true;
        });
    }

    private LeaderDocument print(String response) {
        return show(response, LeaderDocument.class, (document, out) -> out.println(format(document)));
    }

    private static String format(LeaderDocument document) {
        NodeDocument leader = document.leader();
        if (document.group() == null) {
            return "not a member of any group";
        }
        if (leader == null) {
            return "no leader, " + term(document) + lost(document);
        }
        String own = document.acts() ? ", this agent, acts" : document.leads() ? ", this agent, does not act" : "";
        return leader.label() + " leads" + (leader.address() == null ? "" : " at " + leader.address()) + ", "
                + term(document) + own + lost(document);
    }

    private static String term(LeaderDocument document) {
        return (document.generation() == null ? "" : "generation " + document.generation() + ", ") + "term "
                + document.term();
    }

    private static String lost(LeaderDocument document) {
        List<LostDocument> lost = document.lostGroups();
        return lost == null || lost.isEmpty()
                ? ""
                : lost.stream().map(LostDocument::group).collect(Collectors.joining(", ", "; lost groups: ", ""));
    }
}
