package io.murmur.sidecar.cli.admin;

import io.murmur.config.ConfigReader;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.swarm.MemberDocuments.MembersDocument;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "doctor",
        description = {
            "Say why an agent is not in its swarm, and what to do. Ends with 0 if all is well, and else with 1.",
            "With --config it also looks at an agent that does not run."
        })
public final class DoctorCommand extends ApiCommand {
    private static final String DEAD = "dead";

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The agent's configuration, to look for the reason there and on this machine.")
    private @Nullable Path file;

    /** What is wrong, one sentence each. */
    record Diagnosis(boolean well, List<String> findings) {}

    @Override
    public Integer call() {
        List<String> findings = new ArrayList<>();
        String well = "";
        boolean runs = true;
        try {
            well = examine(findings);
        } catch (Failure failure) {
            if (failure.code() == Failure.MISUSE) {
                throw failure;
            }
            runs = failure.code() != Failure.UNREACHABLE;
            findings.add(failure.getMessage()
                    + (file == null
                            ? ". `murmur doctor --config FILE` looks for the reason in its configuration"
                            : ""));
        }
        if (file != null) {
            findings.addAll(new MachineCheck(file, runs).findings());
        }
        if (json()) {
            out().println(Json.text(new Diagnosis(findings.isEmpty(), findings)));
        } else {
            (findings.isEmpty() ? List.of(well) : findings).forEach(out()::println);
        }
        return findings.isEmpty() ? 0 : Failure.NO;
    }

    /** Returns the way to the agent. Its configuration knows where its API is. */
    private Client agent() {
        try {
            return file == null ? client() : clientAt(MachineCheck.api(ConfigReader.read(file, System.getenv())));
        } catch (ConfigException e) {
            return client(); // the look at the configuration will say what is wrong with it
        }
    }

    /** Asks a running agent. Returns what to say if nothing is wrong with it. */
    private String examine(List<String> findings) {
        Client client = agent();
        String answer = client.health();
        HealthDocument health;
        try {
            health = Json.read(answer, HealthDocument.class);
        } catch (IllegalArgumentException e) {
            throw new Failure(Failure.NO, "what answers there is no Murmur agent: say --api where the agent is");
        }
        VersionDocument agent = Json.read(client.get("/v1/version"), VersionDocument.class);
        MembersDocument members = Json.read(client.get("/v1/members"), MembersDocument.class);
        if (health.troubles() != null) {
            health.troubles().forEach(trouble -> findings.add(trouble.trouble() + ": " + trouble.reason()));
        }
        String stage = stage(health, agent);
        if (!stage.isEmpty()) {
            findings.add(stage);
        }
        long dead = members.members().stream()
                .filter(member -> member.status().equals(DEAD))
                .count();
        if (members.live() <= 1 && dead > 0) {
            findings.add(
                    "alone: none of the " + dead + " other members answers: they have stopped, or UDP between them and "
                            + agent.address() + " is cut");
        }
        return "all is well: " + agent.name() + " is in a swarm of " + members.live()
                + (members.live() > 1 ? "" : "; others join it at " + agent.address())
                + (dead == 0 ? "" : "; dead are " + dead + " more, see `murmur members`");
    }

    /** Says what is wrong about the stage of its life that an agent is in; empty if nothing is. */
    private static String stage(HealthDocument health, VersionDocument agent) {
        return switch (health.lifecycle()) {
            case "ready" -> "";
            case "new", "joining" ->
                "joining: " + agent.name() + " has not found its swarm yet. The others must reach it by UDP at "
                        + agent.address() + " (agent.advertise)";
            case "silent" ->
                "silent: another agent has the identity of " + agent.name() + ", so it tells nobody anything";
            default -> health.lifecycle() + ": " + agent.name() + " is no member any more; start it again";
        };
    }
}
