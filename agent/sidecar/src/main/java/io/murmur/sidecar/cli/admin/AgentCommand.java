package io.murmur.sidecar.cli.admin;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.Documented;
import io.murmur.config.Setting;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.run.Preflight;
import io.murmur.sidecar.store.DiskStore;
import io.murmur.sidecar.store.StoreException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "agent",
        description = "Run an agent until it is asked to stop.",
        footer = {
            "",
            "Try a swarm of two: murmur agent --dev-key",
            "  murmur agent --dev-key --bind 127.0.0.1:7956" + " --api 127.0.0.1:7957 --join 127.0.0.1:7946"
        })
public final class AgentCommand implements Callable<Integer> {
    /** The options that are settings, with their paths in the configuration. */
    public static final Map<String, String> SETTINGS = Map.of(
            "--name", "agent.name",
            "--zone", "agent.zone",
            "--bind", "agent.bind",
            "--api", "api.bind",
            "--data-dir", "store.dataDir",
            "--topology", "swarm.topology",
            "--log", "log.format",
            "--join", "agent.join",
            "--tag", "agent.tags");

    /** All options of an agent's start that have a value. */
    public static final Set<String> VALUED = Stream.concat(Stream.of("-c", "--config"), SETTINGS.keySet().stream())
            .collect(Collectors.toSet());

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Read a configuration; see --print-config.")
    private @Nullable Path file;

    @Option(names = "--print-config", description = "Print a configuration with every knob explained, and end.")
    private boolean print;

    @Option(names = "--check-config", description = "Read the configuration, say what is wrong with it, and end.")
    private boolean check;

    @Option(
            names = "--dev-key",
            description = "For trials: take the swarm's key from ~/.murmur/dev.key, and make that if it is not there.")
    private boolean devKey;

    @Option(names = "--name", paramLabel = "NAME", description = "The agent's name (agent.name).")
    private @Nullable String name;

    @Option(
            names = "--zone",
            paramLabel = "LABELS",
            description = "Where the agent is, such as eu-west/1a/rack-7 (agent.zone).")
    private @Nullable String zone;

    @Option(
            names = "--bind",
            paramLabel = "HOST:PORT",
            description = "Where the agent receives datagrams (agent.bind).")
    private @Nullable String bind;

    @Option(names = "--api", paramLabel = "HOST:PORT", description = "Where the agent serves its API (api.bind).")
    private @Nullable String api;

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT",
            arity = "1..*",
            description = "Agents to join the swarm at (agent.join).")
    private List<String> join = new ArrayList<>();

    @Option(
            names = "--tag",
            paramLabel = "NAME=VALUE",
            description = "What else is said of the agent; others choose agents by it (agent.tags).")
    private List<String> tags = new ArrayList<>();

    @Option(
            names = "--topology",
            paramLabel = "SHAPE",
            description = "The swarm's shape, flat or hierarchical (swarm.topology).")
    private @Nullable String topology;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Where the agent keeps its identity and its entries (store.dataDir).")
    private @Nullable String dataDir;

    @Option(
            names = "--new-identity",
            description =
                    "Give the agent in the data directory an identity of its own, once: after a copy of the directory."
                            + " Its entries stay.")
    private boolean newIdentity;

    @Option(names = "--log", paramLabel = "FORMAT", description = "The format of the log, plain or json (log.format).")
    private @Nullable String log;

    @Override
    public Integer call() throws InterruptedException, IOException {
        CommandLine line = spec.commandLine();
        Map<String, Setting> options = options();
        if (print) {
            line.getOut().print(Documented.with(printed(options)));
            line.getOut().flush();
            return 0;
        }
        Config config = config(file, options);
        if (check) {
            line.getOut().println(checked(config));
            return 0;
        }
        if (newIdentity) {
            renewIdentity(config);
        }
        start(line.getOut(), line.getErr(), file, options, devKey);
        return 0;
    }

    /** Runs an agent as this process. Returns only by an exception, if the agent cannot start. */
    public static void start(
            PrintWriter out, PrintWriter err, @Nullable Path file, Map<String, Setting> options, boolean devKey)
            throws InterruptedException {
        // The JVM would cache the addresses of seeds for 30 s, and a failed lookup for 10 s.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        new AgentProcess(out, err).run(config(file, options), () -> read(file, options), devKey);
    }

    private void renewIdentity(Config config) {
        String directory = config.store().dataDir();
        if (directory.isEmpty()) {
            throw new Failure(
                    Failure.MISUSE,
                    "--new-identity needs a --data-dir: an agent without one has a new identity at each start");
        }
        try {
            DiskStore.renewIdentity(Path.of(directory));
        } catch (StoreException e) {
            throw new Failure(Failure.MISUSE, String.valueOf(e.getMessage()));
        }
        spec.commandLine()
                .getErr()
                .println("murmur: the agent in " + directory
                        + " has a new identity; leave out --new-identity at its next start");
    }

    /** Returns the settings of the options, by their path in the configuration. */
    private Map<String, Setting> options() {
        Map<String, Setting> options = new LinkedHashMap<>();
        set(options, "--name", name);
        set(options, "--zone", zone);
        set(options, "--bind", bind);
        set(options, "--api", api);
        set(options, "--data-dir", dataDir);
        set(options, "--topology", topology);
        set(options, "--log", log);
        set(options, "--tag", tags.isEmpty() ? null : String.join(",", tags));
        set(options, "--join", join.isEmpty() ? null : String.join(",", join));
        return options;
    }

    private static void set(Map<String, Setting> options, String option, @Nullable String value) {
        if (value != null) {
            options.put(SETTINGS.getOrDefault(option, option), new Setting(option, value));
        }
    }

    /** Returns the settings to print. An agent with the printed configuration starts as with these options. */
    private Map<String, String> printed(Map<String, Setting> options) throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        options.forEach((path, setting) -> values.put(path, setting.text()));
        if (devKey) {
            values.put("security.keyFile", Keys.forTrials().toString());
        }
        return values;
    }

    /** Returns the configuration of an agent: that of a file if there is one, of the environment, and of options. */
    static Config config(@Nullable Path file, Map<String, Setting> options) {
        try {
            return read(file, options);
        } catch (ConfigException e) {
            throw wrong(e);
        }
    }

    private static Config read(@Nullable Path file, Map<String, Setting> options) throws ConfigException {
        Map<String, String> environment = System.getenv();
        return file == null
                ? ConfigReader.read("defaults", "", options, environment)
                : ConfigReader.read(file, options, environment);
    }

    /** Checks a configuration against this machine, and returns the result in words. */
    private String checked(Config config) throws IOException {
        Config.Security security = config.security();
        boolean keys = !security.keys().isEmpty() || !security.keyFile().isEmpty();
        ConfigReader.unused(System.getenv())
                .forEach((variable, why) -> spec.commandLine()
                        .getErr()
                        .println("murmur: the variable " + variable + " sets nothing: " + why));
        try {
            Preflight.check(config);
            if (keys) {
                Keys.of(config, devKey);
            }
        } catch (IllegalArgumentException | IOException e) {
            throw wrong(e);
        }
        return "the configuration is good" + (keys || devKey ? "" : ", and names no key: a start needs one besides");
    }

    private static Failure wrong(Exception why) {
        return Failure.ofConfiguration(String.valueOf(why.getMessage()));
    }
}
