package io.murmur.sidecar.cli.authority;

import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.trust.authority.SwarmFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "permit", description = "Permit one agent to change the swarm's keys. Writes the file ID.permit.")
public final class PermitCommand extends SigningCommand {
    private static final int HOURS_MAX = 30 * 24;

    @Parameters(paramLabel = "ID", description = "The agent's id, as `murmur members` shows it.")
    private String agent = "";

    @Option(
            names = "--hours",
            paramLabel = "N",
            description = "How many hours the permit is valid (default: ${DEFAULT-VALUE}).")
    private int hours = 24;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where to write the permit (default: the current directory).")
    private Path directory = Path.of("");

    @Override
    public Integer call() throws IOException {
        long id = GatherParameters.id(agent)
                .orElseThrow(() -> usageError("an agent's id has 16 hexadecimal digits, not \"" + agent + "\""));
        if (hours < 1 || hours > HOURS_MAX) {
            throw usageError("--hours must be 1 to " + HOURS_MAX);
        }
        Path file = directory.resolve(Encodings.hex(id) + ".permit");
        SwarmFile.KEY_PERMIT.replace(file, authority().permit(id, Duration.ofHours(hours)));
        out().println("next, at that agent: murmur keys permit " + file);
        return 0;
    }
}
