package io.murmur.sim.sweep;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.program.driver.Driver;
import io.murmur.protocol.agent.Agent;
import io.murmur.sim.engine.Swarm;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/** Distinguishes builds of the same version, because changed code gives different results. */
public final class BuildFingerprint {
    private static final String JAR = "jar:";
    private static final List<Class<?>> PARTS = List.of(Agent.class, Hierarchy.class, Driver.class, Swarm.class);

    /** A checksum of the jars that determine a simulated swarm's behaviour. */
    public static final String CHECKSUM = checksum();

    private BuildFingerprint() {}

    private static String checksum() {
        List<Path> jars = PARTS.stream()
                .flatMap(part -> jarOf(part).stream())
                .distinct() // a package has one jar
                .toList();
        CRC32 sum = new CRC32();
        try (OutputStream summed = new CheckedOutputStream(OutputStream.nullOutputStream(), sum)) {
            for (Path jar : jars) {
                Files.copy(jar, summed);
            }
        } catch (IOException unreadable) {
            throw new IllegalStateException("cannot read the running program", unreadable);
        }
        return Long.toHexString(sum.getValue());
    }

    /**
     * Returns nothing for a class directory, from which tests run. The code source would not do: for a class from an AOT
     * cache, it has the path of the machine that built the cache, or none.
     */
    private static Optional<Path> jarOf(Class<?> part) {
        String url = String.valueOf(part.getResource(part.getSimpleName() + ".class"));
        return url.startsWith(JAR)
                ? Optional.of(Path.of(URI.create(url.substring(JAR.length(), url.lastIndexOf("!/")))))
                : Optional.empty();
    }
}
