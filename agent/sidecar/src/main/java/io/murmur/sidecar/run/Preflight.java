package io.murmur.sidecar.run;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.Sockets;
import io.murmur.sidecar.access.ServerCertificate;
import io.murmur.sidecar.access.Tokens;
import io.murmur.sidecar.authority.AuthorityKey;
import io.murmur.sidecar.health.Troubles;
import io.murmur.sidecar.transport.EventLoops;
import io.netty.channel.epoll.Epoll;
import io.opentelemetry.api.incubator.config.DeclarativeConfigException;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.DeclarativeConfiguration;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;

/** Checks in advance whether an agent could start on this machine. */
public final class Preflight {
    private Preflight() {}

    /**
     * Checks a configuration against this machine.
     *
     * @throws IllegalArgumentException with the setting and what is wrong with it
     */
    public static void check(Config config) {
        resolve("agent.bind", config.agent().bind());
        if (config.api().enabled()) {
            boolean loopback = resolve("api.bind", config.api().bind()).isLoopbackAddress();
            refuse(
                    !loopback && !config.api().exposed(),
                    "api.bind: " + config.api().bind()
                            + " is no loopback address: set api.exposed: true if others are to"
                            + " use the API, and api.tokens, or it asks nobody who they are");
        }
        access(config.api());
        if (config.ledger().enabled()) {
            // not a check of the file alone, because an option or a variable often names the folder
            refuse(config.store().dataDir().isEmpty(), "ledger.bind needs store.dataDir: the ledger is kept there");
            resolve("ledger.bind", HostPort.parse(config.ledger().bind()));
            config.ledger()
                    .machines()
                    .forEach(jar -> refuse(!Files.isReadable(Path.of(jar)), "ledger.machines: cannot read " + jar));
        }
        if (!config.api().health().isEmpty()) {
            resolve("api.health", HostPort.parse(config.api().health()));
        }
        if (!config.dns().bind().isEmpty()) {
            HostPort place = HostPort.parse(config.dns().bind());
            refuse(
                    !resolve("dns.bind", place).isLoopbackAddress(),
                    "dns.bind: " + place
                            + " is no loopback address; a resolver of this machine can ask there for others");
        }
        if (EventLoops.resolved(config.transport().sockets()) == Sockets.EPOLL && !Epoll.isAvailable()) {
            Throwable why = Epoll.unavailabilityCause();
            throw new IllegalArgumentException(
                    "transport.sockets: epoll does not load here (" + why + "); auto takes what there is", why);
        }
        if (!config.security().authority().isEmpty()) {
            AuthorityKey.read(config.security().authority());
        }
        if (!config.telemetry().configuration().isEmpty()) {
            parse(Path.of(config.telemetry().configuration()));
        }
        config.events().handlers().forEach(handler -> program(handler.run().getFirst()));
        if (!config.store().dataDir().isEmpty()) {
            store(Path.of(config.store().dataDir()).toAbsolutePath());
        }
    }

    /** Checks the files that say who may use the API, and the folders of those that it writes. */
    private static void access(Config.Api api) {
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
        Map.of("api.socket", api.socket(), "api.audit", api.audit()).forEach((knob, file) -> {
            Path folder = Path.of(file).toAbsolutePath().getParent();
            refuse(
                    !file.isEmpty() && (folder == null || !Files.isWritable(folder)),
                    knob + ": there is no folder " + folder + " that this user may write to");
        });
    }

    /** Checks that a program can be run. One without a slash is looked for on the PATH, which may change. */
    private static void program(String file) {
        refuse(
                file.indexOf('/') >= 0 && !(Files.isRegularFile(Path.of(file)) && Files.isExecutable(Path.of(file))),
                "events.handlers: this user cannot run " + file);
    }

    private static void refuse(boolean wrong, String why) {
        if (wrong) {
            throw new IllegalArgumentException(why);
        }
    }

    private static InetAddress resolve(String knob, HostPort place) {
        try {
            return place.resolve().getAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(knob + ": there is no address for the name " + place.host(), e);
        }
    }

    private static void parse(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Objects.requireNonNull(DeclarativeConfiguration.parse(in));
        } catch (IOException e) {
            throw new IllegalArgumentException("telemetry.configuration: cannot read " + file, e);
        } catch (DeclarativeConfigException e) {
            throw new IllegalArgumentException("telemetry.configuration: " + file + ": " + e.getMessage(), e);
        }
    }

    /** Checks that the data directory can be written, or can be created in the nearest directory that exists. */
    private static void store(Path folder) {
        Path there = folder;
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        refuse(!Files.isDirectory(there), "store.dataDir: " + there + " is no folder");
        refuse(!Files.isWritable(there), "store.dataDir: this user may not write to " + there);
    }
}
