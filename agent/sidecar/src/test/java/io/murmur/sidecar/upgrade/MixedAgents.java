package io.murmur.sidecar.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Real agents that keep their addresses and data directories across restarts. Those of this release run in this JVM,
 * and those of the last as processes. Agent {@code aN} has the tag {@code host=aN} and an instance of {@code web}.
 */
final class MixedAgents implements AutoCloseable {
    static final String FLAT = "flat";
    static final String TREE = "hierarchical";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int AGENTS_MAX = 12;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Path folder;
    private final List<Integer> ports = Ports.free(2 * AGENTS_MAX);
    private final TestSwarm swarm = new TestSwarm();
    private final Map<Integer, Sidecar> current = new TreeMap<>();
    private final Map<Integer, Program> old = new HashMap<>();

    private String authority = "";

    MixedAgents(Path folder) {
        this.folder = folder;
    }

    /** Gives an authority's public key to the agents that start from now on. */
    void trust(Path key) {
        authority = key.toString();
    }

    /** Returns the class path of the last release, which {@code .ci/run} builds, or skips the test. */
    static String oldClassPath() throws IOException {
        String commit = Files.readString(Path.of("../../.ci/last-release")).strip();
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        Path checkout = Path.of(System.getProperty("murmur.release", cache + "/murmur/release-" + commit));
        Path target = checkout.resolve("agent/sidecar/target");
        assumeTrue(
                Files.isDirectory(target.resolve("lib")),
                "skipped: there is no built checkout of the last release in " + checkout
                        + "; name one with -Dmurmur.release");
        return target + "/*" + File.pathSeparator + target.resolve("lib") + "/*";
    }

    private String config(int agent, String topology, int seed) {
        return """
                {swarm: {topology: %1$s}, tree: {groupMax: 4, groupMin: 2, report: 500ms},
                 agent: {name: a%2$d, bind: '127.0.0.1:%3$d', join: ['127.0.0.1:%4$d'], tags: {host: a%2$d}},
                 api: {bind: '127.0.0.1:%5$d'}, store: {dataDir: '%6$s'}, security: {authority: '%7$s'},
                 services: {register: [{name: web, port: 80}]}}
                """.formatted(
                        topology,
                        agent,
                        ports.get(2 * agent),
                        ports.get(2 * seed),
                        ports.get(2 * agent + 1),
                        folder.resolve("data-" + agent),
                        authority);
    }

    /** Starts an agent of this release, and waits until it is ready. */
    void start(int agent, String topology, int seed) throws Exception {
        start(agent, topology, seed, "");
    }

    /** @param tokens the API's token file */
    void start(int agent, String topology, int seed, String tokens) throws Exception {
        current.put(
                agent,
                swarm.start(config(agent, topology, seed).replace("api: {", "api: {tokens: '" + tokens + "', ")));
        Eventually.until(() -> api(agent).get("/v1/health/ready").statusCode() == 200);
    }

    /** Starts an agent of the last release, and waits until it is ready. */
    void startOld(int agent, String topology, int seed) throws Exception {
        startOld(agent, topology, seed, Map.of());
    }

    /** @param settings environment variables */
    void startOld(int agent, String topology, int seed, Map<String, String> settings) throws Exception {
        Path config = Files.writeString(folder.resolve("a" + agent + ".yaml"), config(agent, topology, seed));
        List<String> command =
                Launched.murmur(oldClassPath(), List.of("-Xmx96m"), "agent", "--config", config.toString());
        Map<String, String> variables = new HashMap<>(settings);
        variables.put("MURMUR_SECURITY_KEYS", swarm.keyring().encoded().getFirst());
        Program program = Program.start("a" + agent, folder, command, variables);
        old.put(agent, program);
        program.awaitOk(api(agent).request("/v1/health/ready").build().uri());
    }

    /** Stops an agent after it has left. */
    void leave(int agent) throws InterruptedException {
        if (old.containsKey(agent)) {
            Objects.requireNonNull(old.remove(agent)).stop();
        } else {
            swarm.leave(Objects.requireNonNull(current.remove(agent)));
        }
    }

    /** Stops an agent without notifying the others. */
    void kill(int agent) throws InterruptedException {
        if (old.containsKey(agent)) {
            Objects.requireNonNull(old.remove(agent)).kill();
        } else {
            swarm.stop(Objects.requireNonNull(current.remove(agent)));
        }
    }

    Set<Integer> running() {
        Set<Integer> all = new TreeSet<>(current.keySet());
        all.addAll(old.keySet());
        return all;
    }

    /** Returns the running agents of this release. */
    Map<Integer, Sidecar> current() {
        return new TreeMap<>(current);
    }

    Requests api(int agent) {
        return new Requests(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(2 * agent + 1)));
    }

    JsonNode get(int agent, String path) throws IOException, InterruptedException {
        return JSON.readTree(api(agent).get(path).body());
    }

    /** A check of one agent. */
    @FunctionalInterface
    interface Check {
        /** Returns what is wrong, or an empty string. */
        String fault(int agent) throws Exception;
    }

    /** Blocks until a check passes at every running agent. On a timeout, fails with what is wrong. */
    void awaitAll(String what, Check check) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("murmur.timeoutSeconds", 120));
        Callable<List<String>> faults = () -> {
            List<String> found = new ArrayList<>();
            for (int agent : running()) {
                String fault = check.fault(agent);
                if (!fault.isEmpty()) {
                    found.add("a" + agent + (old.containsKey(agent) ? " (old): " : ": ") + fault);
                }
            }
            return found;
        };
        List<String> left = faults.call();
        for (; !left.isEmpty() && System.nanoTime() - end < 0; left = faults.call()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        assertEquals(List.of(), left, what);
    }

    /** Blocks until every agent finds the instances of exactly the running agents, also by their agents' tags. */
    void awaitServices() throws Exception {
        Set<String> all = running().stream().map(agent -> "a" + agent).collect(Collectors.toCollection(TreeSet::new));
        awaitAll("every agent finds the services of " + all, agent -> {
            Set<String> found = instances(agent, "");
            return found.equals(all) ? "" : "finds " + found;
        });
        awaitAll("every agent finds them by tag", agent -> {
            for (String owner : all) {
                if (!instances(agent, "?where=host=" + owner).equals(Set.of(owner))) {
                    return "lacks the tag of " + owner;
                }
            }
            return "";
        });
    }

    private Set<String> instances(int agent, String query) throws IOException, InterruptedException {
        Set<String> owners = new TreeSet<>();
        get(agent, "/v1/services/web" + query)
                .path("instances")
                .forEach(instance -> owners.add(instance.path("agentName").asText()));
        return owners;
    }

    /** Blocks until all running agents form one tree of several groups. */
    void awaitTree() throws Exception {
        awaitAll("one tree of several groups", agent -> {
            JsonNode count = get(agent, "/v1/count");
            boolean whole = count.path("live").asInt() == running().size()
                    && count.path("groups").asInt() >= Math.ceilDiv(running().size(), 4);
            return whole ? "" : count.toString();
        });
    }

    /** Blocks until a read of a key has a status at every agent. */
    void awaitEntry(String key, int status) throws Exception {
        awaitAll(key + " gives " + status, agent -> {
            int actual = api(agent).get("/v1/entries/" + key).statusCode();
            return actual == status ? "" : "gives " + actual;
        });
    }

    @Override
    public void close() {
        old.values().forEach(Program::close);
        swarm.close();
    }
}
