package io.murmur.sidecar.cli.admin;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.ConfigTemplate;
import io.murmur.config.Setting;
import io.murmur.config.Tags;
import io.murmur.config.text.ConfigException;
import io.murmur.config.text.TextFile;
import io.murmur.sidecar.cli.base.CliCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.LedgerJar;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.run.Preflight;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "agent",
        description = {
            "Run an agent.",
            "The agent runs in the foreground. On SIGINT or SIGTERM it hands its writes over to a peer, leaves the swarm and exits, with 1 if writes may be lost. On SIGHUP it reloads its configuration. Most options override a configuration key, shown in parentheses."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur agent --dev-key",
            "  murmur agent --dev-key --bind 127.0.0.1:7956 --api 127.0.0.1:7957 \\",
            "      --join 127.0.0.1:7946",
            "  murmur agent --config murmur.yaml"
        })
public final class AgentCommand extends CliCommand {
    /** The configuration key that each option overrides. */
    public static final Map<String, String> SETTINGS = Map.ofEntries(
            Map.entry("--name", "agent.name"),
            Map.entry("--zone", "agent.zone"),
            Map.entry("--bind", "agent.bind"),
            Map.entry("--advertise", "agent.advertise"),
            Map.entry("--api", "api.bind"),
            Map.entry("--data-dir", "store.dataDir"),
            Map.entry("--topology", "swarm.topology"),
            Map.entry("--log", "log.format"),
            Map.entry("--join", "agent.join"),
            Map.entry("--tag", "agent.tags"),
            Map.entry("--join-token-file", "security.joinTokenFile"));

    /** The options that take a value. */
    public static final Set<String> OPTIONS_WITH_VALUE = Stream.concat(
                    Stream.of("-c", "--config"), SETTINGS.keySet().stream())
            .collect(Collectors.toSet());

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description =
                    "The YAML configuration file. --print-config prints a template. If it is repeated, later files override single settings of earlier ones.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--print-config",
            description =
                    "Print a configuration file that documents every setting, with the values of --config and the other options, and exit.")
    private boolean print;

    @Option(names = "--check-config", description = "Validate the configuration, and exit.")
    private boolean check;

    @Option(
            names = "--dev-key",
            description = "Use the swarm key in ~/.murmur/dev.key, creating it if necessary. For development only.")
    private boolean devKey;

    @Option(names = "--name", paramLabel = "NAME", description = "The agent's name (agent.name).")
    private @Nullable String name;

    @Option(
            names = "--zone",
            paramLabel = "LABELS",
            description = "The agent's location, from widest to narrowest, such as eu-west/1a/rack-7 (agent.zone).")
    private @Nullable String zone;

    @Option(names = "--bind", paramLabel = "HOST:PORT", description = "The UDP address for gossip (agent.bind).")
    private @Nullable String bind;

    @Option(
            names = "--advertise",
            paramLabel = "HOST[:PORT]",
            description = "The address at which other agents reach this one (agent.advertise).")
    private @Nullable String advertise;

    @Option(names = "--api", paramLabel = "HOST:PORT", description = "The address of the HTTP API (api.bind).")
    private @Nullable String api;

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT",
            arity = "1..*",
            description = "The gossip addresses of agents through which to join the swarm (agent.join).")
    private List<String> join = new ArrayList<>();

    @Option(
            names = "--join-token-file",
            paramLabel = "FILE",
            description = "The file with a join token, read whenever the agent must enrol (security.joinTokenFile).")
    private @Nullable String joinTokenFile;

    @Option(
            names = "--tag",
            paramLabel = "NAME=VALUE",
            description = "A tag by which others can select this agent; commas make a list. Repeatable (agent.tags).")
    private List<String> tags = new ArrayList<>();

    @Option(
            names = "--topology",
            paramLabel = "SHAPE",
            description = "The swarm's topology: flat or hierarchical (swarm.topology).")
    private @Nullable String topology;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "The directory that stores the agent's identity and entries across restarts (store.dataDir).")
    private @Nullable String dataDir;

    @Option(
            names = "--new-identity",
            description = "Generate a new identity, keeping the entries. Use it once, after copying a data directory.")
    private boolean newIdentity;

    @Option(names = "--log", paramLabel = "FORMAT", description = "The log format: plain or json (log.format).")
    private @Nullable String log;

    @Override
    public Integer call() throws InterruptedException, IOException {
        Map<String, Setting> options = options();
        if (print) {
            out().print(template(options));
            out().flush();
            return 0;
        }
        Config config = config(files, options, System.getenv());
        if (check) {
            out().println(validate(config));
            return 0;
        }
        if (newIdentity) {
            renewIdentity(config);
        }
        start(out(), err(), files, options, devKey);
        return 0;
    }

    /** Runs an agent in this process. Never returns normally, and throws if the agent cannot start. */
    public static void start(
            PrintWriter out, PrintWriter err, List<Path> files, Map<String, Setting> options, boolean devKey)
            throws InterruptedException {
        shortenNameCaches();
        new AgentProcess(out, err, null)
                .run(config(files, options, System.getenv()), () -> read(files, options, System.getenv()), devKey);
    }

    /** Runs an agent for as long as a job's command, and returns the exit code. */
    public static int start(PrintWriter out, PrintWriter err, List<Path> files, Map<String, Setting> options, Job job)
            throws IOException, InterruptedException {
        Map<String, String> environment = Job.agentEnvironment();
        return new AgentProcess(out, err, null)
                .run(config(files, options, environment), () -> read(files, options, environment), job);
    }

    /** By default the JVM caches a seed's address for 30 s, and a failed lookup for 10 s. */
    public static void shortenNameCaches() {
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }

    private void renewIdentity(Config config) {
        String directory = config.store().dataDir();
        if (directory.isEmpty()) {
            throw Failure.misuse(
                    "--new-identity needs a --data-dir: without one, an agent gets a new identity on every start");
        }
        try {
            DiskStore.renewIdentity(Path.of(directory));
        } catch (StoreException e) {
            throw Failure.misuse(String.valueOf(e.getMessage()));
        }
        warn("the agent in " + directory + " has a new identity; omit --new-identity from now on");
    }

    /** Returns the settings given as options, by configuration key. */
    private Map<String, Setting> options() {
        Map<String, Setting> options = new LinkedHashMap<>();
        set(options, "--name", name);
        set(options, "--zone", zone);
        set(options, "--bind", bind);
        set(options, "--advertise", advertise);
        set(options, "--api", api);
        set(options, "--data-dir", dataDir);
        set(options, "--topology", topology);
        set(options, "--log", log);
        set(options, "--join-token-file", joinTokenFile);
        set(options, "--tag", tags.isEmpty() ? null : Tags.join(tags));
        set(options, "--join", join.isEmpty() ? null : String.join(",", join));
        return options;
    }

    private static void set(Map<String, Setting> options, String option, @Nullable String value) {
        if (value != null) {
            options.put(SETTINGS.getOrDefault(option, option), new Setting(option, value));
        }
    }

    /** Returns a documented file that is equivalent to the given file and options. */
    private String template(Map<String, Setting> options) throws IOException {
        if (files.size() > 1) {
            throw Failure.misuse("--print-config takes only one --config");
        }
        Path file = files.isEmpty() ? null : files.getFirst();
        if (file != null && Files.notExists(file)) { // the output may be meant to become that file
            warn(file + " does not exist, so these are the defaults");
            file = null;
        }
        Map<String, String> values = new LinkedHashMap<>();
        options.forEach((path, setting) -> values.put(path, setting.text()));
        if (devKey) {
            values.put("security.keyFile", Keys.devKeyFile().toString());
        }
        try {
            String document = file == null ? "" : TextFile.read(file);
            if (file != null) { // the template has no place for a misspelt setting
                var _ = ConfigReader.read(file.toString(), document, options, System.getenv());
            }
            // scripts may take every top-level key for a section
            String template =
                    ConfigTemplate.with(document, values).replace("\nephemeral: false\n", "\n# ephemeral: false\n");
            String printed = template.replaceFirst("(?m)^(  endpoint: .https?://)[^/\\n]*@", "$1");
            if (!printed.equals(template)) {
                warn("omitting the user and password of telemetry.endpoint");
            }
            return printed;
        } catch (ConfigException e) {
            throw invalid(e);
        }
    }

    /** Merges the configuration file, if any, with the environment and the options. Loads the ledger if it is set. */
    private static Config config(List<Path> files, Map<String, Setting> options, Map<String, String> environment) {
        for (Path file : files) {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                LedgerJar.load(); // a pipe can be read only once
            }
        }
        Config config = configuration(files, options, environment);
        if (config.ledger().enabled()) {
            LedgerJar.require();
        }
        return config;
    }

    /** Returns the configuration that an agent would start with. Throws a {@link Failure} if it is invalid. */
    public static Config configuration(List<Path> files, Map<String, Setting> options) {
        return configuration(files, options, System.getenv());
    }

    private static Config configuration(
            List<Path> files, Map<String, Setting> options, Map<String, String> environment) {
        try {
            return read(files, options, environment);
        } catch (ConfigException e) {
            throw invalid(e);
        }
    }

    private static Config read(List<Path> files, Map<String, Setting> options, Map<String, String> environment)
            throws ConfigException {
        List<ConfigReader.Document> documents = new ArrayList<>();
        for (Path file : files) {
            documents.add(ConfigReader.Document.of(file));
        }
        Config config = ConfigReader.read(documents, options, environment);
        if (config.ephemeral() || !JoinToken.enrolsEphemeral(config.security())) {
            return config;
        }
        Map<String, Setting> ephemeral = new HashMap<>(options);
        ephemeral.put("ephemeral", new Setting("the join token", "true"));
        return ConfigReader.read(documents, ephemeral, environment);
    }

    /** Validates a configuration against this machine, and returns the line to print. */
    private String validate(Config config) throws IOException {
        Config.Security security = config.security();
        boolean keys = !security.keys().isEmpty() || !security.keyFile().isEmpty();
        Map<String, String> ignored = new LinkedHashMap<>(ConfigReader.unknownVariables(System.getenv()));
        ignored.putAll(config.destinations().ignored());
        ignored.forEach((variable, reason) -> warn("ignoring the variable " + variable + ": " + reason));
        try {
            Preflight.check(config, this::warn);
            if (keys) {
                Keys.of(config, devKey);
            }
        } catch (IllegalArgumentException | IOException e) {
            throw invalid(e);
        }
        return "the configuration is valid"
                + (keys || devKey ? "" : ", but has no swarm key, which the agent needs to start");
    }

    private static Failure invalid(Exception cause) {
        return Failure.ofConfiguration(String.valueOf(cause.getMessage()));
    }
}
