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

/** Looks for what keeps an agent with a configuration from its swarm, without the agent. */
final class MachineCheck {
    /** With less room on its disk, an agent may soon not save any more. */
    private static final long ROOM_MIB = 64;

    private static final int PATIENCE_MILLIS = 300;

    private final Path file;
    private final boolean runs;
    private final List<String> findings = new ArrayList<>();

    /**
     * Looks at a configuration.
     *
     * @param runs whether the agent runs, so that its ports are taken
     */
    MachineCheck(Path file, boolean runs) {
        this.file = file;
        this.runs = runs;
    }

    /** Returns where a command on this machine reaches the API of an agent with a configuration. */
    static String api(Config config) {
        Config.Api api = config.api();
        if (!api.socket().isEmpty() && (!api.enabled() || Files.isWritable(Path.of(api.socket())))) {
            return SocketTransport.SCHEME + api.socket();
        }
        boolean everywhere = Set.of("0.0.0.0", "::").contains(api.bind().host());
        String there = everywhere ? "127.0.0.1" : api.bind().host();
        return (api.certificate().isEmpty() ? "http://" : "https://")
                + new HostPort(there, api.bind().port());
    }

    /** Returns what is wrong, one sentence each. */
    List<String> findings() {
        try {
            look(ConfigReader.read(file, System.getenv()));
        } catch (ConfigException e) {
            e.problems().forEach(problem -> findings.add("configuration: " + problem));
        }
        return findings;
    }

    private void look(Config config) {
        try {
            Preflight.check(config);
            Keys.of(config, false);
        } catch (IllegalArgumentException | IOException | Failure e) {
            findings.add("configuration: " + e.getMessage());
        }
        if (!runs) {
            port("agent.bind", config.agent().bind(), place -> new DatagramSocket(place));
            if (config.api().enabled()) {
                port("api.bind", config.api().bind(), place -> bound(place));
            }
        }
        config.agent().join().forEach(this::seed);
        if (!config.store().dataDir().isEmpty()) {
            disk(Path.of(config.store().dataDir()).toAbsolutePath());
        }
    }

    /** Binds an address. */
    @FunctionalInterface
    private interface Binding {
        Closeable bind(InetSocketAddress place) throws IOException;
    }

    private static ServerSocket bound(InetSocketAddress place) throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true); // connections that have just ended do not count
        socket.bind(place);
        return socket;
    }

    private void port(String knob, HostPort place, Binding binding) {
        try {
            binding.bind(place.resolve()).close();
        } catch (IOException e) {
            findings.add(knob + ": " + place + " cannot be used (" + e.getMessage()
                    + "): stop the program that has it, or set another");
        }
    }

    private void seed(HostPort seed) {
        try {
            List<InetSocketAddress> places = seed.resolveAll();
            if (places.stream().allMatch(MachineCheck::isRefused)) {
                findings.add("agent.join: no agent runs at " + seed + ": start it, or name another");
            }
        } catch (UnknownHostException e) {
            findings.add("agent.join: there is no address for the name " + seed.host()
                    + ": mend the name, or wait until its agents run");
        }
    }

    /** Returns whether a machine says that nobody receives there. A seed never answers a datagram without the key. */
    private static boolean isRefused(InetSocketAddress place) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(place);
            socket.setSoTimeout(PATIENCE_MILLIS);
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

    private void disk(Path folder) {
        Path there = folder;
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        try {
            long room = Files.getFileStore(there).getUsableSpace() >> 20;
            if (room < ROOM_MIB) {
                findings.add("store.dataDir: the disk of " + there + " has only " + room + " MiB left: free some");
            }
        } catch (IOException e) {
            findings.add("store.dataDir: the disk of " + there + " does not answer: " + e.getMessage());
        }
    }
}
