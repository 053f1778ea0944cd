package io.murmur.sidecar.cli.admin;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.HostPort;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.SocketTransport;
import io.murmur.sidecar.run.Preflight;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Checks a configuration and this machine for anything that would keep an agent from joining its swarm. Needs no
 * running agent.
 */
public final class MachineCheck {
    /** With less free disk space, an agent may soon be unable to save. */
    private static final long FREE_MIB_MIN = 64;

    private static final int PROBE_TIMEOUT_MILLIS = 300;

    private final Path file;
    private final boolean running;
    private final List<String> findings = new ArrayList<>();

    /**
     * Prepares a check of a configuration file.
     *
     * @param running whether the agent is running, in which case its ports are expected to be in use
     */
    MachineCheck(Path file, boolean running) {
        this.file = file;
        this.running = running;
    }

    /** Returns the address at which a local command reaches the configured API. */
    public static String api(Config config) {
        Config.Api api = config.api();
        if (!api.socket().isEmpty() && (!api.enabled() || Files.isWritable(Path.of(api.socket())))) {
            return SocketTransport.SCHEME + api.socket();
        }
        boolean wildcard = Set.of("0.0.0.0", "::").contains(api.bind().host());
        String host = wildcard ? "127.0.0.1" : api.bind().host();
        return (api.certificate().isEmpty() ? "http://" : "https://")
                + new HostPort(host, api.bind().port());
    }

    /** Runs the checks and returns one finding for each problem. */
    List<String> findings() {
        try {
            check(ConfigReader.read(file, System.getenv()));
        } catch (ConfigException e) {
            e.problems().forEach(problem -> findings.add("configuration: " + problem));
        }
        return findings;
    }

    private void check(Config config) {
        try {
            Preflight.check(config);
            Keys.of(config, false);
        } catch (IllegalArgumentException | IOException | Failure e) {
            findings.add("configuration: " + e.getMessage());
        }
        if (!running) {
            findings.addAll(checkPorts(config));
        }
        config.agent().join().forEach(this::checkSeed);
        if (!config.store().dataDir().isEmpty()) {
            checkDisk(Path.of(config.store().dataDir()).toAbsolutePath());
        }
    }

    /** Returns one line for each of an agent's ports that cannot be bound. */
    public static List<String> checkPorts(Config config) {
        List<String> findings = new ArrayList<>();
        checkPort("agent.bind", config.agent().bind(), address -> new DatagramSocket(address), findings);
        if (config.api().enabled()) {
            checkPort("api.bind", config.api().bind(), address -> bound(address), findings);
        }
        if (config.ledger().enabled()) {
            checkPort("ledger.bind", HostPort.parse(config.ledger().bind()), address -> bound(address), findings);
        }
        return findings;
    }

    @FunctionalInterface
    private interface Binding {
        Closeable bind(InetSocketAddress address) throws IOException;
    }

    private static ServerSocket bound(InetSocketAddress address) throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true); // ignore connections in TIME_WAIT
        socket.bind(address);
        return socket;
    }

    private static void checkPort(String key, HostPort address, Binding binding, List<String> findings) {
        try {
            binding.bind(address.resolve()).close();
        } catch (IOException e) {
            findings.add(key + ": " + address + " cannot be bound (" + e.getMessage()
                    + "): stop the program that uses it, or choose another address");
        }
    }

    private void checkSeed(HostPort seed) {
        try {
            List<InetSocketAddress> addresses = seed.resolveAll();
            if (addresses.stream().allMatch(MachineCheck::isRefused)) {
                findings.add("agent.join: no agent runs at " + seed + ": start it, or use another seed");
            }
        } catch (UnknownHostException e) {
            findings.add("agent.join: cannot resolve " + seed.host()
                    + ": correct the name, or wait until its agents are running");
        }
    }

    /**
     * Returns whether a probe shows that nothing listens there. Silence proves nothing: a seed ignores datagrams
     * without the key.
     */
    private static boolean isRefused(InetSocketAddress address) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(address);
            socket.setSoTimeout(PROBE_TIMEOUT_MILLIS);
            socket.send(new DatagramPacket(new byte[1], 1));
            socket.receive(new DatagramPacket(new byte[1], 1));
            return false;
        } catch (PortUnreachableException e) {
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    private void checkDisk(Path directory) {
        Path existing = directory;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            long freeMib = Files.getFileStore(existing).getUsableSpace() >> 20;
            if (freeMib < FREE_MIB_MIN) {
                findings.add("store.dataDir: the disk of " + existing + " has only " + freeMib + " MiB free");
            }
        } catch (IOException e) {
            findings.add("store.dataDir: cannot read the free space of " + existing + ": " + e.getMessage());
        }
    }
}
