package io.murmur.sim.sweep;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.program.driver.Driver;
import io.murmur.protocol.agent.Agent;
import io.murmur.sim.engine.Swarm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;

/** Distinguishes builds of the same version, because changed code gives different results. */
public final class BuildFingerprint {
    private static final List<Class<?>> PARTS = List.of(Agent.class, Hierarchy.class, Driver.class, Swarm.class);

    /** A checksum of the jars that determine a simulated swarm's behaviour. */
    public static final String CHECKSUM = checksum();

    private BuildFingerprint() {}

    private static String checksum() {
        CRC32 sum = new CRC32();
        try {
            for (Class<?> part : PARTS) {
                Path library = Path.of(URI.create(
                        part.getProtectionDomain().getCodeSource().getLocation().toString()));
                if (Files.isRegularFile(library)) { // tests run from class directories
                    sum.update(Files.readAllBytes(library));
                }
            }
        } catch (IOException unreadable) {
            throw new IllegalStateException("cannot read the running program", unreadable);
        }
        return Long.toHexString(sum.getValue());
    }
}
