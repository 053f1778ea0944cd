package io.murmur.sidecar.cli.voting;

import io.murmur.bls.Bls;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.cli.authority.SigningCommand;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.trust.authority.RollRequest;
import io.murmur.sidecar.trust.roll.RollFile;
import io.murmur.sidecar.trust.roll.RollRow;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.census.proof.RollHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "roll", description = "Sign the roll: the list of the agents that vote in a census.")
public final class RollCommand extends SigningCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description =
                    "Requests from `murmur census request`: a file with one or more, a directory with files *.roll-request, or - for standard input.")
    private List<String> sources = new ArrayList<>();

    @Option(
            names = "--weight",
            paramLabel = "ID=N",
            description = "The weight of the agent with this id (default: 1). Repeatable.")
    private Map<String, Integer> weights = new LinkedHashMap<>();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Where to write the roll, replacing an older one (default: ${DEFAULT-VALUE}).")
    private Path file = Path.of("swarm.roll");

    @Override
    public Integer call() throws IOException {
        if (weights.values().stream().anyMatch(weight -> weight < 1 || weight > RollRow.WEIGHT_MAX)) {
            throw usageError("--weight must be from 1 to " + RollRow.WEIGHT_MAX);
        }
        OwnerKey key = key();
        Map<String, RollRequest> requests = byId(RollRequests.read(sources));
        if (requests.size() > RollHeader.SIZE_MAX) {
            throw Failure.misuse("a roll has at most " + RollHeader.SIZE_MAX + " agents");
        }
        for (String id : weights.keySet()) {
            if (!requests.containsKey(id)) {
                throw usageError("--weight names " + id + ", which is not the id of a request");
            }
        }
        Bls.requireLibrary();
        List<RollRow> rows = requests.entrySet().parallelStream()
                .map(each -> row(each.getKey(), each.getValue()))
                .toList();
        RollHeader header = RollFile.write(file, rows, key);
        print(requests, header);
        return 0;
    }

    /** Drops repeated requests. Two places with one key would count one signature twice. */
    private static Map<String, RollRequest> byId(List<RollRequest> requests) {
        Map<String, RollRequest> byId = new LinkedHashMap<>();
        Map<Bytes, RollRequest> byKey = new HashMap<>();
        for (RollRequest request : requests) {
            requireSameKeys(byId.putIfAbsent(Display.id(request.key()), request), request);
            requireSameKeys(byKey.putIfAbsent(request.censusKey(), request), request);
        }
        return byId;
    }

    private static void requireSameKeys(@Nullable RollRequest earlier, RollRequest request) {
        if (earlier != null
                && !(earlier.key().equals(request.key()) && earlier.censusKey().equals(request.censusKey()))) {
            throw Failure.negative("the requests of " + label(earlier) + " and " + label(request)
                    + " have the same id or the same census key: one is forged");
        }
    }

    private RollRow row(String id, RollRequest request) {
        RollRow row = RollRow.of(request, weights.getOrDefault(id, 1));
        if (row == null) {
            throw Failure.negative("the request of " + label(request)
                    + " is forged: its signature or its proof of possession is invalid");
        }
        return row;
    }

    private static String label(RollRequest request) {
        return Display.line(request.name()) + " (" + Display.id(request.key()) + ")";
    }

    private void print(Map<String, RollRequest> requests, RollHeader header) {
        Table table = new Table("AGENT", "ID", "WEIGHT");
        requests.forEach((id, request) -> table.row(
                Display.line(request.name()), id, weights.getOrDefault(id, 1).toString()));
        table.print(out());
        out().println(file + "  roll " + header.root().hex() + ": a choice needs " + header.quorum()
                + " of a weight of " + header.weight());
        out().println("next: give it to the agents that ask (security.roll), and to verifiers");
    }
}
