package io.murmur.sidecar.run;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.Sockets;
import io.murmur.sidecar.feature.ledger.MachineJars;
import io.murmur.sidecar.feature.telemetry.Pipelines;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.EventLoops;
import io.murmur.sidecar.trust.access.ServerCertificate;
import io.murmur.sidecar.trust.access.Tokens;
import io.murmur.sidecar.trust.authority.Authorities;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Consumer;

/** Checks whether an agent could start on this machine, without starting it. */
public final class Preflight {
    private Preflight() {}

    /**
     * Validates a configuration against this machine.
     *
     * @throws IllegalArgumentException naming the setting and what is wrong with it
     */
    public static void check(Config config) {
        check(config, _ -> {});
    }

    /** Also reports the variables that the agent would ignore as unusable. */
    public static void check(Config config, Consumer<String> warnings) {
        resolve("agent.bind", config.agent().bind());
        if (config.api().enabled()) {
            boolean loopback = resolve("api.bind", config.api().bind()).isLoopbackAddress();
            rejectIf(
                    !loopback && !config.api().exposed(),
                    "api.bind: " + config.api().bind()
                            + " is not a loopback address: set api.exposed: true to serve other hosts,"
                            + " and api.tokens to authenticate them");
        }
        checkApiFiles(config.api());
        checkStore(config);
        if (config.ledger().enabled()) {
            resolve("ledger.bind", HostPort.parse(config.ledger().bind()));
            for (String jar : config.ledger().machines()) {
                MachineJars.requireSupport(jar);
                rejectIf(!Files.isReadable(Path.of(jar)), "ledger.machines: cannot read " + jar);
            }
        }
        if (!config.api().health().isEmpty()) {
            resolve("api.health", HostPort.parse(config.api().health()));
        }
        if (!config.dns().bind().isEmpty()) {
            HostPort address = HostPort.parse(config.dns().bind());
            rejectIf(
                    !resolve("dns.bind", address).isLoopbackAddress(),
                    "dns.bind: " + address
                            + " is not a loopback address; serve other hosts through a local forwarding resolver");
        }
        if (EventLoops.resolved(config.transport().sockets()) == Sockets.EPOLL && !Epoll.isAvailable()) {
            Throwable cause = Epoll.unavailabilityCause();
            throw new IllegalArgumentException(
                    "transport.sockets: epoll is not available (" + cause + "); use auto or nio", cause);
        }
        var _ = Authorities.read(config.security().authority());
        if (config.destinations().enabled()) {
            Pipelines.check(config, warnings);
        }
        config.events()
                .handlers()
                .forEach(handler -> checkExecutable(handler.run().getFirst()));
    }

    private static void checkStore(Config config) {
        if (config.store().dataDir().isEmpty()) {
            rejectIf(config.ledger().enabled(), "ledger.bind needs store.dataDir: the ledger is stored there");
            rejectIf(
                    !config.security().passport().isEmpty()
                            && !(config.ephemeral() && config.security().enrols()),
                    config.ephemeral()
                            ? "an ephemeral agent has a new identity, so security.passport needs a join token"
                            : "security.passport needs store.dataDir: without it the agent has a new identity after each restart");
        } else {
            checkDataDirectory(Path.of(config.store().dataDir()).toAbsolutePath());
        }
    }

    /** Validates the API's token and certificate files, and the directories of the files that it writes. */
    private static void checkApiFiles(Config.Api api) {
        if (!api.tokens().isEmpty()) {
            try {
                var _ = Tokens.read(Path.of(api.tokens()));
            } catch (IOException e) {
                throw new IllegalArgumentException("api.tokens: " + e.getMessage(), e);
            }
        }
        if (!api.certificate().isEmpty()) {
            var _ = ServerCertificate.of(api.certificate(), api.privateKey(), new Troubles(), InstantSource.system());
        }
        Map.of("api.socket", api.socket(), "api.audit", api.audit()).forEach((key, file) -> {
            Path directory = Path.of(file).toAbsolutePath().getParent();
            rejectIf(
                    !file.isEmpty() && (directory == null || !Files.isWritable(directory)),
                    key + ": not a writable directory: " + directory);
        });
    }

    /**
     * Checks that a handler is executable. A name without a slash is skipped: it is looked up on the PATH, which may
     * change.
     */
    private static void checkExecutable(String file) {
        rejectIf(
                file.indexOf('/') >= 0 && !(Files.isRegularFile(Path.of(file)) && Files.isExecutable(Path.of(file))),
                "events.handlers: this user cannot execute " + file);
    }

    private static void rejectIf(boolean invalid, String message) {
        if (invalid) {
            throw new IllegalArgumentException(message);
        }
    }

    private static InetAddress resolve(String key, HostPort address) {
        try {
            return address.resolve().getAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(key + ": cannot resolve " + address.host(), e);
        }
    }

    /** Checks that the data directory is writable, or can be created under its nearest existing ancestor. */
    public static void checkDataDirectory(Path directory) {
        Path existing = directory;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        rejectIf(!Files.isDirectory(existing), "store.dataDir: " + existing + " is not a directory");
        rejectIf(!Files.isWritable(existing), "store.dataDir: this user cannot write to " + existing);
    }
}
