package io.murmur.sidecar.testing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.node.Observer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.store.StoreException;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Real agents in this JVM that share a key. Unless a test overrides it, each binds free loopback ports and joins the first. */
public final class TestSwarm implements AutoCloseable {
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(YAMLParser.Feature.PARSE_BOOLEAN_LIKE_WORDS_AS_STRINGS)
            .build();

    private final Keyring keyring = Keyring.of("murmur", List.of(Keyring.generate(new SecureRandom())));
    private final List<Sidecar> agents = new CopyOnWriteArrayList<>();
    private int started;

    public Keyring keyring() {
        return keyring;
    }

    /** Returns the running agents, in starting order. */
    public List<Sidecar> agents() {
        return List.copyOf(agents);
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
            return agent;
        } catch (StoreException | IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the configuration of the next agent. */
    public Config config(String yaml) {
        String seed = agents.isEmpty() ? "" : "'" + address(agents.getFirst()) + "'";
        String defaults = "{agent: {name: agent-%d, bind: '127.0.0.1:0', join: [%s]}, api: {bind: '127.0.0.1:0'}}"
                .formatted(started, seed);
        try {
            ObjectNode merged = YAML.readValue(defaults, ObjectNode.class);
            YAML.readTree(yaml)
                    .forEachEntry((section, keys) ->
                            merged.withObjectProperty(section).setAll((ObjectNode) keys));
            return parse(merged.toString());
        } catch (IOException e) {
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

    /** Blocks until every running agent sees all of them as live. In a tree they must fit into one group. */
    public void awaitMembers() {
        Eventually.until(() ->
                agents.stream().allMatch(agent -> agent.node().view().roster().live() == agents.size()));
    }

    /** Stops an agent without notifying the others. */
    public void stop(Sidecar agent) {
        agents.remove(agent);
        agent.close();
    }

    /** Stops an agent after it has left the swarm. */
    public void leave(Sidecar agent) {
        agents.remove(agent);
        agent.leave();
    }

    @Override
    public void close() {
        agents().forEach(this::stop);
    }
}
