package io.murmur.sidecar.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.Main;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.testing.CommandRun;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Does what a page says, in a folder of its own: copies each command into a shell, and leaves agents running until the next part
 * begins. Only the ports differ from the page's, because other agents may run on this machine.
 */
final class Newcomer implements AutoCloseable {
    private static final Pattern PORT = Pattern.compile("\\b79([0-9][67]|4[89]|5[01])\\b");
    private static final Pattern API = Pattern.compile("API at (http://\\S+)\\s");
    private static final Pattern NODE = Pattern.compile("  (leader|deputy)");
    private static final Pattern DEV_API = Pattern.compile("(?m)^[a-z]+ +http://127\\.0\\.0\\.1:([0-9]+)");
    private static final int DEV_PORT = 7947;
    private static final long PATIENCE_SECONDS = 60;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Path folder;
    private final Map<String, String> ports = new LinkedHashMap<>();
    private final List<Agent> agents = new ArrayList<>();
    private @Nullable Process devSwarm;

    /** An agent that runs in the background, as if in a terminal of its own. */
    private record Agent(Process process, Path log, boolean inTree) {}

    Newcomer(Path folder) throws IOException {
        this.folder = folder;
        Path launcher = folder.resolve("murmur");
        Files.writeString(launcher, """
                #!/bin/sh
                exec '%s' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx128m --enable-native-access=ALL-UNNAMED \\
                    --sun-misc-unsafe-memory-access=allow '-Duser.home=%s' -cp '%s' %s "$@"
                """.formatted(
                Path.of(System.getProperty("java.home"), "bin", "java"), folder, classPath(), Main.class.getName()));
        if (!launcher.toFile().setExecutable(true)) {
            throw new IOException("cannot make " + launcher + " executable");
        }
    }

    private static String classPath() {
        return Main.class.getClassLoader() instanceof URLClassLoader loader
                ? Stream.of(loader.getURLs()).map(URL::getPath).collect(Collectors.joining(File.pathSeparator))
                : String.valueOf(System.getProperty("java.class.path"));
    }

    /** Runs the commands of a part; returns what each that ended has printed. */
    Map<String, String> follow(Listing part) throws IOException, InterruptedException {
        stopAgents();
        Map<String, String> printed = new LinkedHashMap<>();
        for (Listing.Command command : part.commands()) {
            if (command.startsDevSwarm()) {
                startDevSwarm(command.line());
            } else if (command.lasts() && !command.elsewhere()) {
                startAgent(command.line());
            } else {
                awaitAgents();
                // for other machines, which the tests of the packages have; here only the arguments are checked
                String line = command.line() + (command.elsewhere() ? " --help" : "");
                printed.put(command.line(), run(line));
            }
        }
        awaitAgents();
        return printed;
    }

    private String run(String line) throws IOException, InterruptedException {
        Path out = Files.createTempFile(folder, "out", ".txt");
        Process process = shell(line, out);
        boolean ended = process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
        process.destroyForcibly();
        String printed = Files.readString(out);
        assertEquals(
                "ended with 0", ended ? "ended with " + process.exitValue() : "runs on", () -> line + "\n" + printed);
        return printed;
    }

    private void startAgent(String line) throws IOException {
        Path log = Files.createTempFile(folder, "agent", ".log");
        agents.add(new Agent(shell("exec " + line, log), log, line.contains("--topology hierarchical")));
    }

    /** Waits for the swarm's addresses, which then stand for the page's consecutive ports. */
    private void startDevSwarm(String line) throws IOException {
        Path log = Files.createTempFile(folder, "dev", ".log");
        Process process = shell("export JDK_JAVA_OPTIONS=-Djava.io.tmpdir=.; exec " + line + " --port 0", log);
        devSwarm = process;
        String printed = Eventually.read(
                () -> Files.readString(log), text -> text.contains("The swarm is ready") || !process.isAlive());
        assertTrue(process.isAlive(), printed);
        Matcher api = DEV_API.matcher(printed);
        for (int port = DEV_PORT; api.find(); port++) {
            ports.put(String.valueOf(port), api.group(1));
        }
    }

    /** Waits until all agents are ready members of the swarm, and have the same entries. */
    private void awaitAgents() throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        for (Agent agent : agents) {
            while (!isReady(Files.readString(agent.log))) {
                if (agent.process.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() - end > 0) {
                    throw new AssertionError("an agent is not ready:\n" + Files.readString(agent.log));
                }
            }
        }
        for (Agent agent : agents) {
            if (agent.inTree) {
                Eventually.until(() -> listsAllAgents(Files.readString(agent.log)));
            }
        }
        Eventually.until(this::haveSameEntries);
    }

    /** A page reads at one agent what it has just written at another. */
    private boolean haveSameEntries() throws IOException {
        Set<String> roots = new HashSet<>();
        for (Agent agent : agents) {
            Matcher api = API.matcher(Files.readString(agent.log));
            assertTrue(api.find(), "a ready agent has an API");
            String health =
                    CommandRun.of("health", "--json", "--api=" + api.group(1)).out();
            roots.add(Json.read(health, HealthDocument.class).swarmRoot());
        }
        return roots.size() <= 1;
    }

    /** An agent is ready before its leader's next heartbeat names the deputies. A person types more slowly. */
    private boolean listsAllAgents(String log) throws IOException {
        Matcher api = API.matcher(log);
        return api.find()
                && CommandRun.of("tree", "--api=" + api.group(1))
                                .out()
                                .lines()
                                .filter(NODE.asPredicate())
                                .count()
                        == agents.size();
    }

    private boolean isReady(String log) throws IOException, InterruptedException {
        Matcher api = API.matcher(log);
        if (!api.find()) {
            return false;
        }
        HttpRequest request = HttpRequest.newBuilder(URI.create(api.group(1) + "/v1/health/ready"))
                .build();
        return http.send(request, BodyHandlers.discarding()).statusCode() == 200;
    }

    private Process shell(String line, Path out) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", withFreePorts(line))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("MURMUR_"));
        builder.environment().put("MURMUR_AGENT_BIND", "127.0.0.1:" + port("7946"));
        builder.environment().put("MURMUR_API_BIND", "127.0.0.1:" + port("7947"));
        builder.environment().put("MURMUR_API", "http://127.0.0.1:" + port("7947"));
        return builder.start();
    }

    private String withFreePorts(String line) {
        return PORT.matcher(line).replaceAll(found -> Matcher.quoteReplacement(port(found.group())));
    }

    private String port(String ofThePage) {
        return ports.computeIfAbsent(ofThePage, _ -> String.valueOf(Ports.free()));
    }

    private void stopAgents() throws InterruptedException {
        if (devSwarm != null) {
            devSwarm.destroy();
            assertEquals(0, devSwarm.waitFor());
            devSwarm = null;
            ports.clear();
        }
        agents.forEach(agent -> agent.process.destroy());
        for (Agent agent : agents) {
            if (!agent.process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("an agent does not stop when it is asked to");
            }
        }
        agents.clear();
    }

    @Override
    public void close() {
        http.close();
        if (devSwarm != null) {
            devSwarm.destroyForcibly();
        }
        agents.forEach(agent -> agent.process.destroyForcibly());
    }
}
