package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the sample application with the client as it is published, and runs it against real agents:
 *
 * <pre>
 * mvn -T1 -Pdist,campaign verify -pl agent/client -am -Dit.test=SampleIT -Dtest=None
 *     -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false
 * </pre>
 */
@Tag("campaign")
@Timeout(300)
class SampleIT {
    private static final Path TARGET = Path.of("target").toAbsolutePath();
    private static final String VERSION = "0.9.0-SNAPSHOT";
    private static final Pattern ACTING = Pattern.compile("(\\d+) term (\\d+): (\\w+) begins");

    private final List<Process> applications = new ArrayList<>();
    private final List<Path> links = new ArrayList<>();
    private final BlockingQueue<String> output = new LinkedBlockingQueue<>();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stop() throws IOException {
        applications.forEach(Process::destroyForcibly);
        for (Path link : links) {
            Files.delete(link);
        }
    }

    @Test
    void onlyTheLeadersInstanceOfTheSampleActs() throws Exception {
        Path published = TARGET.resolve("flattened-pom.xml");
        assumeTrue(Files.exists(published), "skipped: the profile dist has not made " + published);
        Path sample = build(repository(published));
        try (LocalSwarm swarm = LocalSwarm.withLeader(3)) {
            for (int agent = 0; agent < 3; agent++) {
                run(sample, agent, swarm.port(agent));
            }
            Matcher day = acting("day");
            swarm.client(0).entries().put("sample/shift", "night");
            Matcher night = acting("night");
            assertEquals(day.group(1), night.group(1));
            swarm.stop(Integer.parseInt(night.group(1)));
            Matcher later = acting("night");
            assertTrue(Integer.parseInt(later.group(2)) > Integer.parseInt(night.group(2)), later.group());
        }
    }

    /** Waits until an instance prints that it acts on the given shift. */
    private Matcher acting(String shift) throws InterruptedException {
        while (true) {
            Matcher line = ACTING.matcher(output.take());
            if (line.matches() && line.group(3).equals(shift)) {
                return line;
            }
        }
    }

    /**
     * Creates a Maven repository with the published client, plus links to everything in the local repository except
     * Murmur.
     */
    private Path repository(Path pom) throws IOException {
        Path own = Path.of(System.getProperty("user.home"), ".m2", "repository");
        Path repository = directory.resolve("repository");
        Path murmur = Path.of("io", "murmur");
        link(own, repository, murmur.getName(0).toString());
        link(own.resolve("io"), repository.resolve("io"), murmur.getName(1).toString());
        Path client = Files.createDirectories(
                repository.resolve(murmur).resolve("murmur-client").resolve(VERSION));
        String name = "murmur-client-" + VERSION;
        Files.copy(pom, client.resolve(name + ".pom"));
        Files.copy(TARGET.resolve(name + ".jar"), client.resolve(name + ".jar"));
        return repository;
    }

    private void link(Path from, Path to, String except) throws IOException {
        Files.createDirectories(to);
        if (!Files.isDirectory(from)) {
            return;
        }
        try (Stream<Path> children = Files.list(from)) {
            for (Path child : children.toList()) {
                if (!child.endsWith(except)) {
                    links.add(Files.createSymbolicLink(to.resolve(child.getFileName()), child));
                }
            }
        }
    }

    private Path build(Path repository) throws IOException, InterruptedException {
        Path sample = copy(Path.of("src", "sample"), directory.resolve("sample"));
        ProcessBuilder maven = new ProcessBuilder("mvn", "-B", "-ntp", "package", "-Dmaven.repo.local=" + repository)
                .directory(sample.toFile())
                .redirectErrorStream(true);
        maven.environment().put("JAVA_HOME", String.valueOf(System.getProperty("java.home")));
        Process building = maven.start();
        String log = String.join("\n", building.inputReader().lines().toList());
        assertEquals(0, building.waitFor(), log);
        return sample.resolve("target");
    }

    private static Path copy(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                if (directory.endsWith("target")) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                Files.createDirectories(to.resolve(from.relativize(directory)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.copy(file, to.resolve(from.relativize(file)));
                return FileVisitResult.CONTINUE;
            }
        });
        return to;
    }

    /** Starts the application against an agent. Its output lines are prefixed with the agent's index. */
    private void run(Path target, int agent, int port) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes =
                target.resolve("shift.jar") + File.pathSeparator + target.resolve("lib") + File.separator + "*";
        ProcessBuilder application = new ProcessBuilder(java, "-cp", classes, "com.example.shift.Main");
        application.environment().put("MURMUR_API", "127.0.0.1:" + port);
        Process process = application.redirectErrorStream(true).start();
        applications.add(process);
        Thread.ofVirtual().start(() -> {
            try (BufferedReader lines = process.inputReader()) {
                lines.lines().forEach(line -> output.add(agent + " " + line));
            } catch (IOException e) {
                output.add(agent + " ended: " + e);
            }
        });
    }
}
