package io.murmur.sidecar.cli.setup;

import io.murmur.config.Capacity;
import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.Size;
import io.murmur.config.text.ConfigException;
import io.murmur.disk.DurableFiles;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.LedgerJar;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.feature.enrol.TokenAddresses;
import io.murmur.sidecar.feature.enrol.TokenTerms;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.Links;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.InitialCapacity;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.voting.epoch.Epoch;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "init",
        description = {
            "Create a secure swarm, and start its first agent.",
            "Generates the swarm's key and authority, makes the agent an issuer of passports, and prints the command that other machines join with. Never overwrites a swarm."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur init",
            "  murmur init --ledger --voters 4",
            "  murmur init --secret secret --address murmur-issuer"
        })
public final class InitCommand extends SetupCommand {
    private static final int USES = 1_000;
    private static final Duration TTL = Duration.ofDays(1);
    private static final int ISSUERS_MAX = 9;

    @Option(
            names = "--address",
            paramLabel = "HOST[:PORT]",
            description =
                    "Where new agents reach the issuers: a DNS name, or an IP address or interface, which this agent then advertises. Repeatable (default: the advertised address).")
    private List<String> addresses = new ArrayList<>();

    @Option(
            names = "--voters",
            paramLabel = "N",
            description =
                    "Appoint the first N agents as voters, once they have joined. Four tolerate one that fails or lies.")
    private int voters;

    @Option(
            names = "--return-within",
            paramLabel = "DURATION",
            description =
                    "How long after its last renewal an agent that was off may return without a token (default: ${DEFAULT-VALUE}).")
    private String returnWithin = "365d";

    @Option(
            names = "--capacity",
            paramLabel = "SIZE",
            description =
                    "How much the swarm stores in entries, such as 32MiB (default: what the first agent's heap holds). `murmur capacity` changes it.")
    private @Nullable String capacity;

    @Option(
            names = "--secret",
            paramLabel = "DIR",
            description =
                    "Start no agent, but write tokens for automated deployments: join.token and ephemeral.token, without limit or end, and one for each issuer.")
    private @Nullable Path secret;

    @Option(names = "--issuers", paramLabel = "N", description = "With --secret: the number of issuers (default: 2).")
    private @Nullable Integer issuerCount;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description =
                    "Where to write the authority's secret key (default: beside the configuration; with --secret, ./authority.key).")
    private @Nullable Path key;

    @Override
    int run() throws IOException, ConfigException, InterruptedException {
        InitialCapacity initial = initialCapacity();
        if (secret != null) {
            writeSecret(secret, issuerCount == null ? 2 : issuerCount, initial);
            return 0;
        }
        if (issuerCount != null) {
            say("--issuers has no effect without --secret: `murmur delegate` adds issuers");
        }
        Home home = home();
        if (home.hasAgent()) {
            throw Failure.negative(home.data() + " belongs to a swarm and is left unchanged. To start its agent: "
                    + restart(home, List.of()));
        }
        if (voters < 0 || voters > Epoch.VOTERS_MAX || (voters > 0 && !isStarting())) {
            throw Failure.misuse(
                    "--voters must be from 1 to " + Epoch.VOTERS_MAX + ", and cannot be combined with --no-start");
        }
        Map<String, String> chosen = chosen();
        chosen.put("swarm.id", NewSwarm.UNNAMED);
        chosen.put("security.deliverKey", "true");
        Config config = config(home, chosen);
        check(home, config);
        String name = Node.name(config);
        if (config.ledger().enabled() && config.ledger().founders().isEmpty()) {
            if (name.contains(",")) {
                throw Failure.misuse("--name: the founder of a ledger cannot have a comma in its name");
            }
            chosen.put("agent.name", name);
            chosen.put("ledger.founders", name);
        }
        if (config.ledger().enabled() && voters > 0) {
            LedgerJar.load(); // this process stays, to appoint the voters
        }
        FirstAddresses first = FirstAddresses.of(addresses, config.agent(), Links.now());
        if (!first.advertise().isEmpty()) {
            chosen.put("agent.advertise", first.advertise());
        }
        NewSwarm swarm = new NewSwarm(config.swarm().id(), first.seeds(), returnWithin(), TTL);
        // Members save these two, so they must outlast a --config or a variable.
        chosen.put("swarm.id", swarm.id());
        chosen.put("swarm.topology", config.hierarchical() ? "hierarchical" : "flat");
        Path keyFile = key == null ? home.authorityKey() : key;
        withKey(
                swarm,
                keyFile,
                () -> install(home, swarm.issuer(USES, initial, null).membership(name, List.of()), chosen));
        report(swarm, home, keyFile, first);
        start(home, List.of(), voters == 0 ? null : new FirstVoters(config, voters, keyFile, this::say));
        return 0;
    }

    private void report(NewSwarm swarm, Home home, Path keyFile, FirstAddresses first) {
        say("created the swarm " + swarm.id() + "; to start this agent again: " + restart(home, List.of()));
        say(keyFile + " controls the swarm: move it offline" + (voters > 0 ? " once the voters are appointed" : "")
                + ", and keep a backup");
        say(swarm.token().describeSeeds()
                + (first.advertise().isEmpty() ? "" : "; this agent advertises " + first.advertise()));
        say("on each other machine, within a day, run:");
        out().println("murmur join " + swarm.token().text());
    }

    private void writeSecret(Path directory, int issuers, InitialCapacity initial)
            throws IOException, ConfigException, InterruptedException {
        if (addresses.isEmpty() || voters > 0 || issuers < 1 || issuers > ISSUERS_MAX) {
            throw Failure.misuse(
                    "--secret needs --address and 1 to " + ISSUERS_MAX + " --issuers, and appoints no --voters");
        }
        Path keyFile = key == null ? Path.of("authority.key") : key;
        if (Files.exists(directory)) {
            throw Failure.negative(directory + " exists and is left unchanged: choose a new directory");
        }
        if (keyFile.toAbsolutePath()
                .normalize()
                .startsWith(directory.toAbsolutePath().normalize())) {
            throw Failure.misuse("--key must be outside of " + directory + ", because it stays offline");
        }
        List<HostPort> seeds = TokenAddresses.resolveInterfaces(FirstAddresses.parse(addresses, GOSSIP_PORT));
        NewSwarm swarm = new NewSwarm(NewSwarm.UNNAMED, seeds, returnWithin(), null);
        JoinToken ephemeral = swarm.newEphemeralToken();
        withKey(swarm, keyFile, () -> {
            DurableFiles.createDirectories(directory);
            Home.writeSecret(directory.resolve("join.token"), swarm.token().text() + "\n");
            Home.writeSecret(directory.resolve("ephemeral.token"), ephemeral.text() + "\n");
            for (int i = 0; i < issuers; i++) {
                Home.writeSecret(
                        directory.resolve("issuer-" + i + ".token"),
                        swarm.issuer(TokenTerms.UNLIMITED, initial, ephemeral).text());
            }
        });
        say("created the swarm " + swarm.id() + ". Give each issuer its own token in " + directory
                + ", jobs ephemeral.token, and all other agents join.token");
        say(swarm.token().describeSeeds());
        say(keyFile + " controls the swarm: move it offline, and keep a backup");
    }

    private interface Writing {
        void run() throws IOException, ConfigException, InterruptedException;
    }

    /** Writes the authority's key, and removes it again if the swarm's other files cannot be written. */
    private static void withKey(NewSwarm swarm, Path file, Writing others)
            throws IOException, ConfigException, InterruptedException {
        try {
            SwarmFile.AUTHORITY_KEY.createPrivate(file, swarm.authorityKey());
        } catch (FileAlreadyExistsException e) {
            throw Failure.negative(
                    file + " belongs to a swarm and is left unchanged: move it away, or choose another --key");
        }
        try {
            others.run();
        } catch (IOException | ConfigException | RuntimeException e) {
            Files.delete(file);
            throw e;
        }
    }

    private InitialCapacity initialCapacity() {
        return new InitialCapacity(
                capacity == null
                        ? 0
                        : parse(
                                "--capacity",
                                capacity,
                                text -> Capacity.of(Size.parse(text).bytes()).entryBytes()));
    }

    private Duration returnWithin() {
        Duration within = duration("--return-within", returnWithin);
        if (within.compareTo(Duration.ofDays(Delegation.DAYS_MAX)) > 0) {
            throw Failure.misuse("--return-within must be at most " + Delegation.DAYS_MAX + "d");
        }
        return within;
    }
}
