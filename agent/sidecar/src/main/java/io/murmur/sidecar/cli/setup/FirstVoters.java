package io.murmur.sidecar.cli.setup;

import io.murmur.config.Config;
import io.murmur.sidecar.cli.admin.MachineCheck;
import io.murmur.sidecar.cli.admin.VoterCheck;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.MemberPages;
import io.murmur.sidecar.cli.base.SocketTransport;
import io.murmur.sidecar.cli.voting.Appointments;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.voting.epoch.Epoch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Waits until a new swarm has enough members, and appoints the first of them as its voters.
 *
 * @param keyFile the authority's secret key
 */
record FirstVoters(Config config, int count, Path keyFile, Consumer<String> say) implements Runnable {
    private static final Duration POLL = Duration.ofMillis(500);

    @Override
    public void run() {
        Map<String, String> environment = System.getenv();
        String socket = config.api().socket(); // it needs no token, but does not exist yet
        Client client = socket.isEmpty()
                ? new Client(
                        MachineCheck.api(config), ApiCommand.token(environment), ApiCommand.authorities(environment))
                : new Client(SocketTransport.SCHEME + socket, "", "");
        say.accept("the voters are appointed once " + count + " agents have joined");
        if (count < 4) {
            say.accept("warning: " + VoterCheck.FRAGILE);
        }
        try {
            List<MemberDocument> voters = await(client);
            var _ = Appointments.found(
                    client,
                    keyFile,
                    voters.stream()
                            .map(voter -> HexFormat.fromHexDigitsToLong(voter.id()))
                            .toList());
            say.accept("the voters are "
                    + Display.line(voters.stream().map(MemberDocument::name).collect(Collectors.joining(", "))));
        } catch (Failure | IOException e) {
            say.accept("cannot appoint the voters: " + e.getMessage() + "; run `murmur voters appoint`");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<MemberDocument> await(Client client) throws InterruptedException {
        Map<String, MemberDocument> joined = new LinkedHashMap<>();
        while (joined.size() < count) {
            Thread.sleep(POLL);
            Map<String, MemberDocument> live = new LinkedHashMap<>();
            live(client).stream()
                    .filter(member -> !member.isEphemeral())
                    .forEach(member -> live.put(member.id(), member));
            joined.keySet().retainAll(live.keySet());
            joined.putAll(live);
        }
        return joined.values().stream()
                .sorted(Comparator.comparing(member -> !member.self()))
                .limit(count)
                .toList();
    }

    /** Returns the live members; none while the agent starts. */
    private static List<MemberDocument> live(Client client) {
        try {
            return new MemberPages(client, "&status=live", Duration.ZERO)
                    .readAll(Epoch.VOTERS_MAX)
                    .members();
        } catch (Failure failure) {
            if (failure.code() != Failure.UNREACHABLE) {
                throw failure;
            }
            return List.of();
        }
    }
}
