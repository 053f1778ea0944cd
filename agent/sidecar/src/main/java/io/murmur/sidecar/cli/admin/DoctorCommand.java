package io.murmur.sidecar.cli.admin;

import io.murmur.config.ConfigReader;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.feature.admin.HealthDocuments.TroubleDocument;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.SwarmDocument;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "doctor",
        description = {
            "Diagnose an agent and its swarm, and suggest fixes.",
            "Also says which protection against lying members the agent has. With --config it also works when the agent is not running. Exits with 1 if it finds a problem. A dead member is counted, and an absent voter is named, but neither is a problem by itself. Only a shard's leader reports its missing replicas; `murmur ledger status` shows them at any agent."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur doctor", "  murmur doctor --config murmur.yaml"})
public final class DoctorCommand extends ApiCommand {
    /** An agent that has just joined has not heard its leader yet, which looks like a partition. */
    private static final int RETRIES = 3;

    private static final long RETRY_NANOS = 1_000_000_000L;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Also check this configuration file, and the ports, seeds and disk that it names.")
    private @Nullable Path file;

    /** The JSON output. Each finding describes one problem; the lines about the capacity are none, and nor is that about absent voters while a quorum remains. The swarm and the protection are absent if the agent does not respond. */
    record Diagnosis(
            boolean well,
            List<String> findings,
            @Nullable SwarmDocument swarm,
            @Nullable String protection,
            @Nullable String exposure,
            List<String> capacity,
            @Nullable String voters) {}

    @Override
    public Integer call() {
        List<String> findings = new ArrayList<>();
        List<String> setupNotes = List.of();
        List<String> capacity = List.of();
        SwarmCheck swarm = null;
        VoterCheck voters = null;
        boolean running = true;
        try {
            swarm = examine(findings);
            capacity = swarm.capacityNotes(agent());
            SetupCheck setup = SetupCheck.of(
                    agent(), swarm.health(), swarm.swarm().coverage().partial());
            // A revoked agent hears no issuer, and cannot become one.
            if (findings.stream().noneMatch(finding -> finding.contains(": its passport is revoked"))) {
                findings.addAll(setup.findings());
                setupNotes = setup.notes();
                voters = swarm.isJoining() ? null : VoterCheck.of(agent());
            }
        } catch (Failure failure) {
            if (failure.code() == Failure.MISUSE) {
                throw failure;
            }
            running = failure.code() != Failure.UNREACHABLE;
            findings.add(failure.getMessage()
                    + (file == null ? ". Run `murmur doctor --config FILE` to check its configuration" : ""));
        }
        findings.addAll(file == null ? List.of() : new MachineCheck(file, running).findings());
        if (voters != null && voters.lost()) {
            findings.add(voters.line());
        }
        AdmissionCheck admission = swarm == null ? null : AdmissionCheck.of(agent(), swarm.health());
        if (json()) {
            out().println(Json.text(new Diagnosis(
                    findings.isEmpty(),
                    findings,
                    swarm == null ? null : swarm.swarm(),
                    admission == null ? null : admission.protection(),
                    admission == null ? null : admission.exposure(),
                    capacity,
                    voters == null ? null : voters.line())));
        } else {
            findings.forEach(out()::println);
            if (swarm != null && admission != null) {
                printSummary(swarm, findings.isEmpty(), voters);
                printNotes(swarm, admission, setupNotes, capacity, voters);
            }
        }
        return findings.isEmpty() ? 0 : Failure.NEGATIVE;
    }

    private void printSummary(SwarmCheck swarm, boolean well, @Nullable VoterCheck voters) {
        boolean allVoters = voters == null || voters.line().endsWith(VoterCheck.FRAGILE);
        if (well) {
            // A dead member is not a finding, so it leaves the exit code at 0.
            out().println((swarm.swarm().dead() == 0 && allVoters ? "all is well: " : "") + swarm.summary());
        } else if (swarm.swarm().coverage().agents() > 1) {
            out().println(swarm.summary());
        }
    }

    /** Prints what is no problem. What every swarm needs comes first, and the voters, which few have, last. */
    private void printNotes(
            SwarmCheck swarm,
            AdmissionCheck admission,
            List<String> setup,
            List<String> capacity,
            @Nullable VoterCheck voters) {
        if (!swarm.isShutOut()) {
            swarm.networkNotes().forEach(out()::println);
        }
        admission.notes().forEach(out()::println);
        Optional.ofNullable(admission.exposure()).ifPresent(out()::println);
        capacity.forEach(out()::println);
        setup.forEach(out()::println);
        if (!swarm.isShutOut()) {
            swarm.deletionNotes().forEach(out()::println);
        }
        if (voters != null && !voters.lost()) {
            out().println(voters.line());
        }
    }

    /** Returns a client for the agent, at the address in its configuration if one is given. */
    private Client agent() {
        try {
            return file == null ? client() : clientAt(MachineCheck.api(ConfigReader.read(file, System.getenv())));
        } catch (ConfigException e) {
            return client(); // MachineCheck reports the invalid configuration
        }
    }

    /** Adds the problems of a running agent to the findings. */
    private SwarmCheck examine(List<String> findings) {
        Client client = agent();
        SwarmCheck swarm = observe(client);
        for (int i = 0; i < RETRIES && swarm.isSettling(); i++) {
            LockSupport.parkNanos(RETRY_NANOS);
            swarm = observe(client);
        }
        return report(swarm, client, findings);
    }

    private static SwarmCheck observe(Client client) {
        String response = client.health();
        HealthDocument health;
        try {
            health = Json.read(response, HealthDocument.class);
        } catch (IllegalArgumentException e) {
            throw Failure.negative("the response is not from a Murmur agent; check --api");
        }
        return SwarmCheck.of(client, client.get("/v1/version", VersionDocument.class), health);
    }

    private static SwarmCheck report(SwarmCheck swarm, Client client, List<String> findings) {
        HealthDocument health = swarm.health();
        String problem = lifecycleFinding(health, swarm.agent());
        health.troubles().stream()
                .filter(trouble -> !swarm.covers(trouble.trouble(), problem.isEmpty()))
                .forEach(trouble -> findings.add(describe(trouble, client)));
        if (!problem.isEmpty() && !(swarm.isShutOut() && problem.startsWith("joining"))) {
            findings.add(problem);
        }
        findings.addAll(swarm.troubledMembers(client));
        findings.addAll(swarm.findings(problem.isEmpty()));
        return swarm;
    }

    /** Anybody may read an agent's health, so it names no keys. */
    private static String describe(TroubleDocument trouble, Client client) {
        String keys = trouble.trouble().equals("values")
                ? CapacityCheck.of(client).map(CapacityCheck::missingKeys).orElse("")
                : "";
        return trouble.trouble() + ": " + trouble.reason() + keys;
    }

    /** Describes a lifecycle state that is a problem; empty if the agent is ready. */
    private static String lifecycleFinding(HealthDocument health, VersionDocument agent) {
        return switch (health.lifecycle()) {
            case "ready" -> "";
            case "new", "joining" ->
                "joining: " + agent.agentName()
                        + (health.progress() != null
                                        && (health.progress().startsWith(HealthDocument.SYNCHRONISING)
                                                || health.progress().equals(HealthDocument.WAITING))
                                ? " is " + health.progress()
                                : " has not found its swarm yet. Other agents must be able to reach it over UDP at "
                                        + agent.address() + " (agent.advertise)");
            case "silent" ->
                "silent: another agent has the identity of " + agent.agentName() + ", so it has stopped sending";
            default -> health.lifecycle() + ": " + agent.agentName() + " is no longer a member; restart it";
        };
    }
}
