package io.murmur.embedded;

import io.murmur.config.Config;
import io.murmur.config.Setting;
import io.murmur.config.text.ConfigException;
import io.murmur.program.Context;
import io.murmur.program.Program;
import io.murmur.program.driver.ProgramFactory;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.sidecar.api.http.ApiServer;
import io.murmur.sidecar.feature.log.SwarmLog;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.run.AgentThreads;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.access.TrustedCertificates;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An agent that runs in this JVM, as a full member of its swarm. Thread-safe.
 *
 * {@snippet :
 * try (EmbeddedAgent agent = EmbeddedAgent.builder()
 *         .bind("10.0.0.7:7946")
 *         .seeds("10.0.0.1:7946")
 *         .key(key)
 *         .program(new Greeter())
 *         .start()) {
 *     agent.call(context -> context.put("greeting", "hello"));
 * }
 * }
 */
public final class EmbeddedAgent implements AutoCloseable {
    private final Sidecar sidecar;
    private final ProgramThread program;
    private final SwarmLog log;
    private final AtomicBoolean closed = new AtomicBoolean();

    private EmbeddedAgent(Sidecar sidecar, ProgramThread program, SwarmLog log) {
        this.sidecar = sidecar;
        this.program = program;
        this.log = log;
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Returns a random key for a new swarm, in Base64. */
    public static String newKey() {
        return Keyring.generate(new SecureRandom());
    }

    /** Returns the host:port at which other agents reach this one, for use as their seed. */
    public String address() {
        return Addresses.text(sidecar.node().self().address());
    }

    /** Returns the address of the HTTP API, or null unless {@code api.enabled} is set. */
    public @Nullable InetSocketAddress api() {
        ApiServer api = sidecar.api();
        return api == null ? null : api.bound();
    }

    /** Returns the agent's health. Never blocks, even if the program does. */
    public Health health() {
        View view = sidecar.node().view();
        Troubles troubles = sidecar.node().troubles();
        Map<String, String> reasons = new HashMap<>();
        Lifecycle stage = view.stage();
        boolean ready = stage == Lifecycle.READY && !closed.get();
        for (Troubles.Report report : troubles.active()) {
            reasons.put(lower(report.trouble()), report.reason());
            ready &= report.trouble().ready();
        }
        return new Health(ready, lower(stage), view.roster().live(), reasons);
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** Returns what the program has {@linkplain Context#count counted} and {@linkplain Context#record recorded}. */
    public Map<String, Figure> figures() {
        return program.figures();
    }

    /**
     * Runs an action on the program's thread, between two callbacks, and waits for its result. The action may therefore
     * use the program's fields. An exception that it throws goes to the caller, and does not stop the program.
     *
     * @throws IllegalStateException if the program has failed, the agent is closed, or it lacks entries that the action or a
     *     callback reads
     * @throws InterruptedException if the caller is interrupted; an action that has started still completes
     */
    public <T extends @Nullable Object> T call(Function<Context, T> action) throws InterruptedException {
        return program.call(action);
    }

    /** Like {@link #call}, for an action without a result. */
    public void run(Consumer<Context> action) throws InterruptedException {
        var _ = call(context -> {
            action.accept(context);
            return true;
        });
    }

    /**
     * Stops the program, waits up to {@code api.drain} for the calls of the API's clients, notifies the other members,
     * waits within the same time until a peer has the agent's writes, logs those that none has,
     * saves the agent's state, and releases its sockets and threads.
     */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            // an interrupt would close the store's file before the last save
            boolean interrupted = Thread.interrupted();
            try {
                program.stop();
                sidecar.leave();
            } finally {
                log.close();
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    /** Returns the agent's name, id and address. */
    @Override
    public String toString() {
        return sidecar.node().toString();
    }

    /** Configures an agent. Its methods take precedence over the file; environment variables are ignored. */
    public static final class Builder {
        private final Map<String, Setting> settings = new HashMap<>();
        private @Nullable Path file;
        private Supplier<Program> programs = () -> new Program() {};

        private Builder() {}

        /** Sets the name that operators see. The default is the host name. */
        public Builder name(String name) {
            return put("name()", "agent.name", name);
        }

        /** Sets the host:port of the agent's UDP socket. The default is {@code 127.0.0.1:7946}; port 0 is any. */
        public Builder bind(String address) {
            return put("bind()", "agent.bind", address);
        }

        /** Sets the host:port of agents through which to join. Without any, the agent starts a swarm. */
        public Builder seeds(String... addresses) {
            return put("seeds()", "agent.join", String.join(",", addresses));
        }

        /** Sets the swarm's key, in Base64. It is required, unless the configuration supplies one. */
        public Builder key(String key) {
            return put("key()", "security.keys", key);
        }

        /** Sets the swarm's topology. The default is flat. */
        public Builder topology(Topology topology) {
            return put("topology()", "swarm.topology", lower(topology));
        }

        /** Sets where the agent persists its identity and entries. Without it, each start is a new agent. */
        public Builder dataDirectory(Path directory) {
            return put("dataDirectory()", "store.dataDir", directory.toString());
        }

        /** Sets the configuration file, in the format of {@code murmur agent --config}. */
        public Builder configuration(Path yaml) {
            file = yaml;
            return this;
        }

        /**
         * Sets any setting of the configuration file, such as {@code agent.zone}. Commas separate the items of a list.
         *
         * @throws IllegalArgumentException if there is no such setting
         */
        public Builder set(String setting, String value) {
            ApplicationConfig.requireSetting(setting);
            return put("set()", setting, value);
        }

        private Builder put(String method, String setting, String value) {
            settings.put(setting, new Setting(method, value));
            return this;
        }

        /** Sets the program. An instance belongs to one agent. */
        public Builder program(Program program) {
            programs = () -> program;
            return this;
        }

        /**
         * Sets the program by its class and settings, as a scenario of the simulator does.
         *
         * @throws IllegalArgumentException if the class cannot be instantiated, or a setting is malformed or unknown
         */
        public Builder program(Class<? extends Program> type, Map<String, String> programSettings) {
            programs = ProgramFactory.of(type, programSettings)::create;
            return this;
        }

        /** Starts the agent and its program. On return, its socket is bound and it is contacting its seeds. */
        public EmbeddedAgent start() throws StartException, InterruptedException {
            TrustedCertificates.keepDefaults();
            TaskThreads.shareJvmWithApplication();
            ApplicationConfig source = new ApplicationConfig(file, Map.copyOf(settings));
            Program first = programs.get();
            SwarmLog log = new SwarmLog();
            ProgramThread.Events events = new ProgramThread.Events();
            Sidecar sidecar = null;
            try {
                Config config = source.config();
                sidecar = Sidecar.start(
                        config,
                        source.keyring(config),
                        source,
                        Build.VERSION,
                        List.of(log, events),
                        AgentThreads::shared);
            } catch (ConfigException | StoreException | IOException | IllegalArgumentException e) {
                throw new StartException(e);
            } finally {
                if (sidecar == null) {
                    log.close();
                }
            }
            log.start(sidecar.node(), sidecar.voting().board()::view);
            ProgramThread program = new ProgramThread(sidecar, first, programs);
            program.start(events);
            return new EmbeddedAgent(sidecar, program, log);
        }
    }
}
