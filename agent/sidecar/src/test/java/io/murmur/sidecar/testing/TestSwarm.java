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
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Real agents in this JVM that share a key. Unless a test overrides it, each binds free loopback ports and joins the first. */
public final class TestSwarm implements AutoCloseable {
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
    private int started;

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

    public Keyring keyring() {
        return keyring;
    }

    /** Returns the running agents, in starting order. */
    public List<Sidecar> agents() {
        return List.copyOf(agents);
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
        try {
            Sidecar agent = Sidecar.start(config, keyring, "test", List.of(observers));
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
        } catch (StoreException | IOException | InterruptedException e) {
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
        List<String> documents = new ArrayList<>(List.of(overrides));
        if (!bystanders.isEmpty()) {
            documents.addAll(List.of(TREE, placement(), "{agent: {leave: 100ms}}"));
        }
        String seed = agents.isEmpty() ? "" : "'" + address(agents.getFirst()) + "'";
        String defaults = "{agent: {name: agent-%d, bind: '127.0.0.1:0', join: [%s]}, api: {bind: '127.0.0.1:0'}}"
                .formatted(started, seed);
        try {
            ObjectNode merged = YAML.readValue(defaults, ObjectNode.class);
            for (String yaml : documents) {
                YAML.readTree(yaml)
                        .forEachEntry((section, keys) ->
                                merged.withObjectProperty(section).setAll((ObjectNode) keys));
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

    /** Blocks until every running agent sees all of them as live. Without bystanders, they must fit into one group. */
    public void awaitMembers() {
        if (!bystanders.isEmpty()) {
            awaitTree();
            return;
        }
        Eventually.until(() ->
                agents.stream().allMatch(agent -> agent.node().view().roster().live() == agents.size()));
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
        started = 0;
    }
}
