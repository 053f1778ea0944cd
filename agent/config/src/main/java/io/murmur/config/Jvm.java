package io.murmur.config;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A JVM: that of a package, of a checkout, or of an application that embeds the agent. */
final class Jvm implements Platform {
    @Override
    public Path home() {
        return Path.of(System.getProperty("java.home"), "..").normalize();
    }

    @Override
    public List<String> command(Class<?> main, List<String> jvmOptions) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        try {
            Path jar = Path.of(
                    main.getProtectionDomain().getCodeSource().getLocation().toURI());
            command.addAll(List.of("-cp", jar.toString(), main.getName()));
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
        return command;
    }

    @Override
    public boolean loadsCode() {
        return true;
    }

    @Override
    public boolean trimsItsHeap() {
        return false;
    }

    @Override
    public double objectScale() {
        return 1;
    }

    @Override
    public Optional<OldGeneration> oldGeneration() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.getCollectionUsage() != null)
                .map(pool -> new OldGeneration(
                        pool.getName(),
                        pool.getCollectionUsage().getUsed(),
                        pool.getUsage().getMax()))
                .max(Comparator.comparingLong(OldGeneration::limitBytes));
    }

    /** The container image has no launcher, which would read Murmur's own variable. */
    @Override
    public List<String> unusedSignals() {
        return List.of("USR1", "ALRM"); // HotSpot uses USR2
    }

    @Override
    public String optionsVariable() {
        return Boolean.getBoolean("murmur.image") ? "JDK_JAVA_OPTIONS" : "MURMUR_JAVA_OPTS";
    }
}
