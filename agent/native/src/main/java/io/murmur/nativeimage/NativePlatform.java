package io.murmur.nativeimage;

import io.murmur.config.Platform;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.graalvm.nativeimage.ProcessProperties;

/** The native executable. It is installed in {@code libexec}, with its shared libraries. */
public final class NativePlatform implements Platform {
    /** The argument that selects another entry point, followed by the name of its class. */
    static final String ENTRY_POINT = "--entry-point=";

    static final String OPTIONS_VARIABLE = "MURMUR_JAVA_OPTS";

    /** Called by the service loader. */
    public NativePlatform() {}

    @Override
    public Path home() {
        return Path.of(ProcessProperties.getExecutableName(), "../..").normalize();
    }

    /** The link still leads to this process's program after an upgrade has replaced the file. */
    @Override
    public List<String> command(Class<?> main, List<String> jvmOptions) {
        return List.of("/proc/self/exe", ENTRY_POINT + main.getName());
    }

    @Override
    public boolean loadsCode() {
        return false;
    }

    @Override
    public boolean trimsItsHeap() {
        return true;
    }

    /** References take 8 bytes instead of 4. */
    @Override
    public double objectScale() {
        return 1.5;
    }

    @Override
    public Optional<OldGeneration> oldGeneration() {
        return Optional.of(FullCollections.last());
    }

    @Override
    public List<String> unusedSignals() {
        return List.of("USR1", "USR2", "ALRM");
    }

    @Override
    public String optionsVariable() {
        return OPTIONS_VARIABLE;
    }
}
