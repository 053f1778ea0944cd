package io.murmur.sidecar.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.text.ConfigException;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.cli.demo.TreeCheck;
import io.murmur.sidecar.feature.admin.ConfigSource;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.AgentThreads;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Real agents in this JVM that share a key. Unless a test overrides it, each binds free loopback ports and joins the
 * first. Subclasses add the steps of one feature.
 */
public class TestSwarm implements AutoCloseable {
    /** The settings of {@link #startTree}. */
    public static final String TREE =
            "{swarm: {topology: hierarchical}, tree: {groupMax: 4, groupMin: 2, report: 500ms}}";

    private static final int BYSTANDERS = 9;
    private static final int FIRST_SPLIT = 5;
    private static final int GROUP_SIZE = 3;
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(YAMLParser.Feature.PARSE_BOOLEAN_LIKE_WORDS_AS_STRINGS)
            .build();

    private final Keyring keyring = Keyring.of("murmur", List.of(Keyring.generate(new SecureRandom())));
    private final List<Sidecar> agents = new CopyOnWriteArrayList<>();
    private final List<Sidecar> bystanders = new CopyOnWriteArrayList<>();
    private final Map<String, Launch> launches = new ConcurrentHashMap<>();
    private final List<String> common;
    private boolean sharesThreads;
    private @Nullable Path keyFolder;
    private int started;

    private record Launch(ConfigSource source, List<Observer> observers) {}

    /** Creates a swarm with YAML documents that apply to every agent, before its own. */
    public TestSwarm(String... common) {
        this.common = List.of(common);
    }

    /**
     * Returns a swarm without {@link #agents}. A tree already has three groups of three bystanders, and each agent
     * that starts joins the group with the fewest of the test's agents. The fourth thus joins the first's group, and
     * splits it at random.
     */
    public static TestSwarm of(Topology topology) {
        TestSwarm swarm = new TestSwarm();
        if (topology == Topology.TREE) {
            swarm.bystanders.addAll(
                    swarm.startTree(BYSTANDERS, "{agent: {name: bystander-%d}, api: {enabled: false}}"::formatted));
            swarm.agents.clear();
            swarm.started = 0;
        }
        return swarm;
    }

    /** Gives each agent a {@link #keyFile} in a folder, so that it can change its keys. */
    public TestSwarm withKeyFiles(Path folder) {
        keyFolder = folder;
        return this;
    }

    /** Lets the agents share their threads, so that hundreds fit. */
    public TestSwarm withSharedThreads() {
        sharesThreads = true;
        return this;
    }

    public Path keyFile(String name) {
        return Objects.requireNonNull(keyFolder).resolve(name + ".key");
    }

    public Keyring keyring() {
        return keyring;
    }

    /** Returns the running agents, in starting order. */
    public List<Sidecar> agents() {
        return List.copyOf(agents);
    }

    /** Returns the default name of the agent with a number. */
    public static String name(int number) {
        return "agent-" + number;
    }

    /** Returns the running agent with a name, if there is one. */
    public Optional<Sidecar> find(String name) {
        return agents.stream()
                .filter(agent -> agent.node().self().name().equals(name))
                .findFirst();
    }

    public Sidecar agent(String name) {
        return find(name).orElseThrow(() -> new AssertionError(name + " is not running"));
    }

    public Sidecar agent(int number) {
        return agent(name(number));
    }

    public Node node(int number) {
        return agent(number).node();
    }

    public List<Node> nodes() {
        return agents.stream().map(Sidecar::node).toList();
    }

    /** Runs a command against an agent. */
    public CommandRun at(String name, String... words) {
        return CommandRun.at(agent(name), words);
    }

    public CommandRun at(int number, String... words) {
        return at(name(number), words);
    }

    /** Returns the number of running agents, including bystanders. */
    public int size() {
        return all().size();
    }

    private List<Sidecar> all() {
        return Stream.concat(agents.stream(), bystanders.stream()).toList();
    }

    /** Starts the agent {@code agent-N} with the default settings. */
    public Sidecar start() {
        return start("{}");
    }

    /** Starts an agent. Each key in the YAML, such as {@code api: {watchersMax: 2}}, replaces the fixture's value. */
    public Sidecar start(String yaml, Observer... observers) {
        return start(config(yaml), observers);
    }

    public Sidecar start(Config config, Observer... observers) {
        return start(keyFolder == null ? ConfigSource.of(config, keyring) : writeKeyFile(config), observers);
    }

    /** Starts an agent with keys of its own. */
    public Sidecar start(ConfigSource source, Observer... observers) {
        return launch(new Launch(source, List.of(observers)));
    }

    /** Starts a stopped agent again, with the same settings and observers. */
    public Sidecar restart(String name) {
        return launch(Objects.requireNonNull(launches.get(name)));
    }

    private ConfigSource writeKeyFile(Config config) {
        try {
            String text = "# the first key\n" + keyring.encoded().getFirst() + "\n";
            return new KeyFileSource(
                    config, new KeyFile(Files.writeString(keyFile(config.agent().name()), text)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Sidecar launch(Launch launch) {
        try {
            Config config = launch.source.config();
            Keyring keys = launch.source.keyring(config);
            Sidecar agent = sharesThreads
                    ? Sidecar.start(config, keys, launch.source, "test", launch.observers, AgentThreads::shared)
                    : Sidecar.start(config, keys, launch.source, "test", launch.observers);
            launches.put(config.agent().name(), launch);
            agents.add(agent);
            started++;
            if (!bystanders.isEmpty()) {
                awaitTree();
                // two groups suffice, because an agent with a zone prefers a nearer group to its seed's
                assertTrue(
                        groups().stream().filter(group -> ownAgents(group) > 0).count() >= Math.min(agents.size(), 2),
                        "the test's agents are in different groups");
            }
            return agent;
        } catch (ConfigException | StoreException | IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Starts agents in a tree with groups of at most four, and blocks until it has settled. The sizes of the groups do
     * not depend on chance: five agents give 3 and 2, and more give as many groups of three as possible. Such a group
     * keeps its quorum if one member fails, and takes one more member without a split.
     *
     * @param yaml the settings of the agent with each number, as in {@link #start}
     */
    public List<Sidecar> startTree(int size, IntFunction<String> yaml) {
        return startTree(size, yaml, _ -> new Observer() {});
    }

    public List<Sidecar> startTree(int size, IntFunction<String> yaml, IntFunction<Observer> observer) {
        for (int i = 0; i < size; i++) {
            String placement = i < FIRST_SPLIT ? "{}" : growTo(size / GROUP_SIZE);
            start(config(TREE, placement, yaml.apply(i)), observer.apply(i));
        }
        awaitTree();
        Eventually.until(() ->
                new TreeCheck(all()).isCounted() && groups().stream().allMatch(group -> agree(group, Scope.GROUP)));
        return agents();
    }

    /** Places the next agent in the largest group until that has split often enough, and then in the smallest. */
    private String growTo(int count) {
        awaitTree();
        List<List<Sidecar>> groups = groups();
        Comparator<List<Sidecar>> bySize = Comparator.comparingInt(List::size);
        return joining(groups.size() < count ? Collections.max(groups, bySize) : Collections.min(groups, bySize));
    }

    public List<Sidecar> startTree(int size, String yaml) {
        return startTree(size, _ -> yaml);
    }

    /** Blocks until every group has a leader, none is due to split or merge, and every agent can gather all agents. */
    public void awaitTree() {
        Eventually.until(() -> new TreeCheck(all()).isSettled());
    }

    /** Blocks until all agents are admitted. It times out only if their number stops rising, as admission is paced. */
    public void awaitAdmissions(Predicate<Sidecar> isAdmitted) {
        long admitted = 0;
        while (admitted < agents.size()) {
            long before = admitted;
            admitted = Eventually.read(() -> agents.stream().filter(isAdmitted).count(), count -> count > before);
        }
    }

    /** Returns the running agents by group. */
    public List<List<Sidecar>> groups() {
        return new TreeCheck(all()).groups();
    }

    private long ownAgents(List<Sidecar> group) {
        return group.stream().filter(agents::contains).count();
    }

    /** Returns the settings that place the next agent among the bystanders. */
    private String placement() {
        List<Sidecar> group = Collections.min(
                groups(), Comparator.comparingLong(this::ownAgents).thenComparingInt(List::size));
        return joining(group);
    }

    /** Returns the settings with which an agent joins a group: it takes its seed's offer, however slow. */
    private static String joining(List<Sidecar> group) {
        return "{agent: {join: ['%s']}, tree: {near: 10s}}".formatted(address(group.getLast()));
    }

    /** Returns the configuration of the next agent. Later YAML documents override earlier ones. */
    public Config config(String... documents) {
        return config(Map.of(), documents);
    }

    /** Returns the configuration of the next agent, overridden by environment variables. */
    public Config config(Map<String, String> variables, String... overrides) {
        List<String> documents = new ArrayList<>(common);
        documents.addAll(List.of(overrides));
        if (!bystanders.isEmpty()) {
            documents.addAll(List.of(TREE, placement(), "{agent: {leave: 100ms}}"));
        }
        String seed = agents.isEmpty() ? "" : "'" + address(agents.getFirst()) + "'";
        String defaults = "{agent: {name: agent-%d, bind: '127.0.0.1:0', join: [%s]}, api: {bind: '127.0.0.1:0'}}"
                .formatted(started, seed);
        try {
            ObjectNode merged = YAML.readValue(defaults, ObjectNode.class);
            for (String yaml : documents) {
                YAML.readTree(yaml).forEachEntry((name, value) -> {
                    if (value instanceof ObjectNode keys) {
                        merged.withObjectProperty(name).setAll(keys);
                    } else {
                        merged.set(name, value);
                    }
                });
            }
            return ConfigReader.read("test.yaml", merged.toString(), variables);
        } catch (IOException | ConfigException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Returns the product's defaults, overridden by some YAML. */
    public static Config parse(String yaml) {
        try {
            return ConfigReader.read("test.yaml", yaml, Map.of());
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Returns an agent's gossip address, for {@code agent.join} or {@code agent.bind}. */
    public static String address(Sidecar agent) {
        return "127.0.0.1:" + agent.node().self().address().port();
    }

    /** Blocks until the reason for one of an agent's troubles contains a text. */
    public static void awaitTrouble(Sidecar agent, Trouble trouble, String part) {
        var _ = Eventually.read(() -> agent.node().troubles().reason(trouble), reason -> reason.contains(part));
    }

    /** Blocks until the swarm {@link #isComplete} or, if it was created as a tree, until that has settled. */
    public void awaitMembers() {
        if (!bystanders.isEmpty() || common.contains(TREE)) {
            awaitTree();
            return;
        }
        Eventually.until(this::isComplete);
    }

    /** Returns whether every running agent sees all of them as live, for which they must fit into one group. */
    public boolean isComplete() {
        return agents.stream().allMatch(agent -> agent.node().view().roster().live() == agents.size());
    }

    /** Blocks until all agents have the same entries of scope swarm. */
    public void awaitConvergence() {
        Eventually.until(() -> agree(all(), Scope.SWARM));
    }

    private static boolean agree(List<Sidecar> some, Scope scope) {
        return some.stream()
                        .map(agent -> agent.node().view().state().root(scope, new Hasher()))
                        .distinct()
                        .count()
                == 1;
    }

    /** Removes the test's agents, and keeps the bystanders for the next test. */
    public void reset() {
        agents().forEach(bystanders.isEmpty() ? this::stop : this::leave);
        started = 0;
    }

    /** Stops an agent without notifying the others. */
    public void stop(Sidecar agent) {
        agents.remove(agent);
        agent.close();
    }

    /** Stops some agents at once, so that none has time to notice that another has failed. */
    public void kill(List<Sidecar> some) {
        some.forEach(agent -> agent.node().kill());
        some.forEach(this::stop);
    }

    /** Stops an agent after it has left the swarm. */
    public void leave(Sidecar agent) {
        agents.remove(agent);
        agent.leave();
    }

    @Override
    public void close() {
        all().forEach(this::stop);
        bystanders.clear();
        launches.clear();
        started = 0;
    }
}
