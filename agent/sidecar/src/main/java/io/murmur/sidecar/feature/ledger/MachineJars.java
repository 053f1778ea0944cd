package io.murmur.sidecar.feature.ledger;

import io.murmur.config.Platform;
import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.exchange.ExchangeMachine;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;

/** Loads the state machines that an agent runs. */
public final class MachineJars {
    private MachineJars() {}

    /**
     * Returns the built-in exchange and the machines that the jars provide. The jars stay open until the process exits.
     *
     * @throws IllegalArgumentException if a jar provides none, or two machines have the same name
     */
    public static List<LedgerMachine> load(List<String> jars) {
        List<LedgerMachine> machines = new ArrayList<>(List.of(new ExchangeMachine()));
        jars.forEach(jar -> machines.addAll(provided(jar)));
        List<String> names = machines.stream().map(LedgerMachine::name).toList();
        if (Set.copyOf(names).size() < names.size()) {
            throw new IllegalArgumentException("ledger.machines: two state machines have the same name: " + names);
        }
        return machines;
    }

    /** Throws an {@link IllegalArgumentException} if this process cannot load a jar. */
    public static void requireSupport(String jar) {
        if (!Platform.CURRENT.loadsCode()) {
            throw new IllegalArgumentException(
                    "ledger.machines: the native executable cannot load " + jar + "; use a package with a JVM");
        }
    }

    private static List<LedgerMachine> provided(String jar) {
        requireSupport(jar);
        try {
            ClassLoader loader =
                    new URLClassLoader(new URL[] {Path.of(jar).toUri().toURL()}, LedgerMachine.class.getClassLoader());
            List<LedgerMachine> found = ServiceLoader.load(LedgerMachine.class, loader).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException("ledger.machines: " + jar + " is not a jar with META-INF/services/"
                        + LedgerMachine.class.getName());
            }
            return found;
        } catch (MalformedURLException | ServiceConfigurationError | LinkageError e) {
            throw new IllegalArgumentException("ledger.machines: " + jar + " cannot be loaded: " + e.getMessage(), e);
        }
    }
}
