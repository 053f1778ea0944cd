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
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/** Distinguishes builds of the same version, because changed code gives different results. */
public final class BuildFingerprint {
    private static final List<Class<?>> PARTS = List.of(Agent.class, Hierarchy.class, Driver.class, Swarm.class);

    /** A checksum of the jars that determine a simulated swarm's behaviour. */
    public static final String CHECKSUM = checksum();

    private BuildFingerprint() {}

    private static String checksum() {
        List<Path> jars = PARTS.stream()
                .map(part -> part.getProtectionDomain().getCodeSource().getLocation())
                .map(location -> Path.of(URI.create(location.toString())))
                .filter(Files::isRegularFile) // tests run from class directories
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
}
