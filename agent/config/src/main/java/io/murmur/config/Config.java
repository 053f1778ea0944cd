package io.murmur.config;

import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.Allowance;
import io.murmur.protocol.roster.Zone;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** All settings of a sidecar. The shipped {@code murmur.yaml} documents each one under the name of its record component. */
public record Config(
        Swarm swarm,
        Agent agent,
        Security security,
        Transport transport,
        GossipConfig gossip,
        MembershipConfig membership,
        TreeConfig tree,
        LimitConfig limits,
        Caches caches,
        Api api,
        ServiceConfig services,
        DnsConfig dns,
        Store store,
        LedgerConfig ledger,
        Log log,
        EventConfig events,
        TelemetryConfig telemetry) {
    private static final long MILLI = 1_000_000L;

    public Config {
        GossipSettings rounds = rounds(swarm, gossip);
        long mates = Settings.retentionNanosMin(rounds, membership.settings());
        long groups = swarm.topology == Topology.FLAT
                ? 0
                : rounds.driftNanosMax() + tree.settings(gossip.interval()).noticeNanosMax();
        long least = Math.ceilDiv(Math.max(mates, groups), MILLI) * MILLI;
        Check.that(
                gossip.tombstone().nanos() >= least,
                "gossip.tombstone must be at least " + new ConfigDuration(least) + ", in which every cut is noticed");
        Check.that(
                security.passport.isEmpty() || !store.dataDir.isEmpty(),
                "security.passport needs store.dataDir: without it an agent is another one at each start");
        Check.that(
                !services.metrics() || !telemetry.prometheus().isEmpty(),
                "services.metrics needs telemetry.prometheus: the place that it is about");
    }

    /** The defaults, which suit a local network. */
    public static final Config DEFAULT = new Config(
            new Swarm("murmur", Topology.FLAT),
            new Agent("", new HostPort("127.0.0.1", 7946), "", List.of(), ConfigDuration.parse("500ms")),
            new Security(List.of(), "", Signatures.ED25519, 4_096),
            new Transport(Sockets.AUTO, new Size(1_200), Size.parse("4MiB"), Size.parse("4MiB"), 8_192),
            GossipConfig.DEFAULT,
            MembershipConfig.DEFAULT,
            TreeConfig.DEFAULT,
            LimitConfig.DEFAULT,
            new Caches(65_536, 4_096, 4_096, 1_024),
            new Api(
                    true,
                    new HostPort("127.0.0.1", 7947),
                    false,
                    Size.parse("1MiB"),
                    ConfigDuration.parse("1s"),
                    4_096,
                    64,
                    ConfigDuration.parse("15s"),
                    List.of(),
                    "",
                    "",
                    "0660",
                    "",
                    "",
                    "",
                    "",
                    Size.parse("10MiB"),
                    10),
            ServiceConfig.DEFAULT,
            DnsConfig.DEFAULT,
            new Store("", ConfigDuration.parse("200ms"), Sync.INTERVAL, WhenFailed.ACCEPT, ConfigDuration.parse("24h")),
            LedgerConfig.DEFAULT,
            new Log(LogFormat.PLAIN, LogLevel.INFO),
            EventConfig.DEFAULT,
            TelemetryConfig.DEFAULT);

    /**
     * The swarm that the agent belongs to.
     *
     * @param id the swarm's name; datagrams of other swarms are ignored
     * @param topology its shape, the same at all agents
     */
    public record Swarm(String id, Topology topology) implements Section {
        public Swarm {
            Check.that(!id.isEmpty() && id.length() <= 255, "id must have 1 to 255 characters");
        }
    }

    /** The shape of a swarm. */
    public enum Topology {
        /** Every agent knows all others. */
        FLAT,
        /** Groups with leaders, and units of groups above them. */
        HIERARCHICAL
    }

    /**
     * The agent itself: its name, and where it is.
     *
     * @param name for humans; empty for the host's name
     * @param bind where datagrams are received
     * @param zone the agent's location: labels between slashes, from the largest area to the smallest; empty if unknown
     * @param advertise the address that other agents get, a host or host:port; if empty, the bound address or, with a wildcard,
     *     the address that reaches the seeds
     * @param join the addresses of agents to join; their names are resolved again and again
     * @param leave how long an agent that leaves keeps telling the others
     * @param tags what else is said of the agent
     * @param load whether the agent tells the swarm how busy its machine is
     */
    public record Agent(
            String name,
            String zone,
            HostPort bind,
            String advertise,
            @Live List<HostPort> join,
            ConfigDuration leave,
            @Live Tags tags,
            @Live boolean load)
            implements Section {
        public Agent {
            Check.that(
                    Zone.isOne(zone), "zone must be labels between slashes, up to " + Zone.LABEL_BYTES_MAX + " bytes");
            refuseZone("bind", bind);
            join.forEach(place -> refuseZone("join", place));
            if (!advertise.isEmpty()) {
                refuseZone("advertise", HostPort.parse(advertise, bind.port()));
            }
        }

        private static void refuseZone(String knob, HostPort place) {
            Check.that(
                    !place.needsZone(),
                    knob + ": agents cannot tell each other the link-local address " + place.host()
                            + ", which every machine reads as one of its own network; use another of that machine's");
        }

        /** Makes a section without a location. */
        public Agent(String name, HostPort bind, String advertise, List<HostPort> join, ConfigDuration leave) {
            this(name, "", bind, advertise, join, leave);
        }

        /** Makes a section for an agent that does not tell its load. */
        public Agent(
                String name,
                String zone,
                HostPort bind,
                String advertise,
                List<HostPort> join,
                ConfigDuration leave,
                Tags tags) {
            this(name, zone, bind, advertise, join, leave, tags, false);
        }

        /** Makes a section without tags. */
        public Agent(
                String name, String zone, HostPort bind, String advertise, List<HostPort> join, ConfigDuration leave) {
            this(name, zone, bind, advertise, join, leave, Tags.NONE);
        }
    }

    /**
     * The keys of the swarm, and the signatures of entries.
     *
     * @param keys of the swarm, in Base64: the first seals, all open
     * @param keyFile a file with such keys, one a line, instead
     * @param signatures how owners seal their entries
     * @param seals whether a signature covers one entry or several
     * @param sendersMax the most senders whose datagrams are remembered, so that none is accepted twice
     * @param envelopeMin the oldest version of the envelope that is used, 1 or 2, with agents that know no newer one
     * @param authority the public key that vouches for the first voters: a file or its text; empty if the swarm decides nothing
     * @param passport the file with the agent's passport; empty if it has none
     */
    public record Security(
            @Live List<String> keys,
            @Live String keyFile,
            Signatures signatures,
            Seals seals,
            int sendersMax,
            int envelopeMin,
            String authority,
            String passport)
            implements Section {
        public Security {
            Check.that(sendersMax >= 1, "sendersMax must be at least 1");
            Check.that(envelopeMin == 1 || envelopeMin == 2, "envelopeMin must be 1 or 2");
            Check.that(
                    authority.isEmpty() || signatures == Signatures.ED25519,
                    "authority needs signatures: ed25519, or anybody could ask and answer in another agent's name");
            Check.that(
                    passport.isEmpty() || !authority.isEmpty(), "passport needs authority: the key that has signed it");
        }

        /** Makes a section that works with agents of every release. */
        public Security(List<String> keys, String keyFile, Signatures signatures, int sendersMax) {
            this(keys, keyFile, signatures, Seals.SINGLE, sendersMax, 1, "", "");
        }

        /** Leaves the keys out, because they must not appear in a log. */
        @Override
        public String toString() {
            return "Security[" + keys.size() + " keys, keyFile=" + keyFile + ", signatures=" + signatures + "]";
        }
    }

    /** How owners seal their entries. */
    public enum Signatures {
        ED25519,
        NONE
    }

    /** How many entries a signature covers. */
    public enum Seals {
        /** One. Agents of every release can read it. */
        SINGLE,
        /** All that an agent wrote since it last told any. Agents of the release of 2026-11-30 refuse such entries. */
        BATCH
    }

    /**
     * How datagrams travel.
     *
     * @param sockets the system interface
     * @param mtu bytes of UDP payload that a datagram never exceeds
     * @param receiveBuffer the socket's receive buffer that is asked of the system
     * @param sendBuffer the socket's send buffer that is asked of the system
     * @param datagramsMax the most datagrams in one gossip interval, in a flat swarm; a tree has a setting of its own
     */
    public record Transport(Sockets sockets, Size mtu, Size receiveBuffer, Size sendBuffer, int datagramsMax)
            implements Section {
        /** A datagram must hold an entry with the longest key. */
        private static final int MTU_MIN = 1_200;

        private static final int MTU_MAX = 2_000;

        public Transport {
            Check.that(
                    mtu.bytes() >= MTU_MIN && mtu.bytes() <= MTU_MAX,
                    "mtu must be " + MTU_MIN + "B to " + MTU_MAX + "B");
            Check.that(
                    Math.max(receiveBuffer.bytes(), sendBuffer.bytes()) <= Integer.MAX_VALUE,
                    "receiveBuffer and sendBuffer must be below 2GiB");
            Check.that(datagramsMax >= 1, "datagramsMax must be at least 1");
        }
    }

    /**
     * The sizes of caches, in things that they hold.
     *
     * @param verified seals known to be genuine
     * @param decoded entries recognised by their bytes
     * @param peers addresses in the system's form
     * @param proofs proofs of the present state
     */
    public record Caches(int verified, int decoded, int peers, int proofs) implements Section {
        public Caches {
            Check.that(
                    verified >= 0 && decoded >= 1 && peers >= 0 && proofs >= 0,
                    "a cache cannot be smaller than nothing, decoded not than 1");
        }
    }

    /**
     * The local HTTP API.
     *
     * @param enabled whether to serve it
     * @param bind where
     * @param exposed whether the address may be another than loopback
     * @param bodyMax the longest request body
     * @param writeWait how long a write waits for a busy agent before it is refused
     * @param watchHistory the number of changes that are kept for interrupted watches
     * @param watchersMax the most watches at a time
     * @param heartbeat the time between two heartbeats of a watch without events
     * @param hosts the names that requests may use for this API, besides addresses and localhost
     * @param health the address that tells the agent's health and nothing else, host:port; empty for none
     * @param socket the file of the Unix socket that serves the API, too; empty for none
     * @param socketMode the permissions of that file, in octal
     * @param tokens the file with the tokens that requests at {@code bind} need; empty if they need none
     * @param certificate the file with the certificate that is shown at {@code bind}; empty for plain HTTP
     * @param privateKey the file with the key of the certificate
     * @param audit the file that records changes; empty for none
     * @param auditSize the longest that this file gets
     * @param auditFiles the number of such files that are kept
     */
    public record Api(
            boolean enabled,
            HostPort bind,
            boolean exposed,
            Size bodyMax,
            @Live ConfigDuration writeWait,
            int watchHistory,
            int watchersMax,
            ConfigDuration heartbeat,
            @Live List<String> hosts,
            String health,
            String socket,
            String socketMode,
            String tokens,
            String certificate,
            String privateKey,
            String audit,
            Size auditSize,
            int auditFiles)
            implements Section {
        public Api {
            Check.that(bodyMax.bytes() <= Integer.MAX_VALUE, "bodyMax must be below 2GiB");
            Check.that(
                    watchHistory >= 1 && watchersMax >= 0, "watchHistory must be at least 1, watchersMax not negative");
            Check.that(heartbeat.nanos() >= 1_000_000, "heartbeat must be at least 1ms");
            Check.that(
                    hosts.stream().allMatch(host -> host.matches("[\\w.-]+")),
                    "hosts must be names, without a port, such as murmur.internal");
            if (!health.isEmpty()) {
                HostPort.parse(health);
            }
            Check.that(socketMode.matches("0?[0-7]{3}"), "socketMode must be three octal digits, such as 0660");
            Check.that(certificate.isEmpty() == privateKey.isEmpty(), "certificate and privateKey need each other");
            Check.that(auditSize.bytes() >= 1_024, "auditSize must be at least 1KiB");
            Check.that(auditFiles >= 1, "auditFiles must be at least 1");
        }

        /** Returns the permissions of the file of the Unix socket. */
        public Set<PosixFilePermission> socketUsers() {
            int bits = Integer.parseInt(socketMode, 8);
            PosixFilePermission[] all = PosixFilePermission.values();
            return IntStream.range(0, all.length)
                    .filter(i -> (bits >> (all.length - 1 - i) & 1) == 1)
                    .mapToObj(i -> all[i])
                    .collect(Collectors.toSet());
        }

        /** Makes a section without what is off by default. */
        public Api(
                boolean enabled,
                HostPort bind,
                boolean exposed,
                Size bodyMax,
                ConfigDuration writeWait,
                int watchHistory,
                int watchersMax,
                ConfigDuration heartbeat) {
            this(
                    enabled,
                    bind,
                    exposed,
                    bodyMax,
                    writeWait,
                    watchHistory,
                    watchersMax,
                    heartbeat,
                    DEFAULT.api.hosts,
                    DEFAULT.api.health,
                    DEFAULT.api.socket,
                    DEFAULT.api.socketMode,
                    DEFAULT.api.tokens,
                    DEFAULT.api.certificate,
                    DEFAULT.api.privateKey,
                    DEFAULT.api.audit,
                    DEFAULT.api.auditSize,
                    DEFAULT.api.auditFiles);
        }
    }

    /**
     * The data directory, and how safe a write is.
     *
     * @param dataDir the data directory; if empty, the agent forgets everything when it ends
     * @param interval the time between two saves
     * @param sync when a write is answered
     * @param whenFailed what happens to writes while the disk fails
     * @param eraseAfter the longest time that a deleted value stays in the data directory
     */
    public record Store(
            String dataDir, ConfigDuration interval, Sync sync, WhenFailed whenFailed, ConfigDuration eraseAfter)
            implements Section {
        public Store {
            Check.that(interval.nanos() >= 10_000_000, "interval must be at least 10ms");
            Check.that(sync == Sync.INTERVAL || !dataDir.isEmpty(), "sync: always needs a dataDir");
            Check.that(eraseAfter.nanos() >= 120_000_000_000L, "eraseAfter must be at least 2m");
        }

        /** Makes a section that answers writes before they are on the disk, and accepts them while the disk fails. */
        public Store(String dataDir, ConfigDuration interval) {
            this(
                    dataDir,
                    interval,
                    Sync.INTERVAL,
                    WhenFailed.ACCEPT,
                    DEFAULT.store().eraseAfter());
        }
    }

    /** When a write is answered. */
    public enum Sync {
        /** Once the agent holds it; it is saved at the next interval. */
        INTERVAL,
        /** Once it is on the agent's disk. */
        ALWAYS
    }

    /** What happens to writes while the disk fails. */
    public enum WhenFailed {
        /** They are accepted, and saved when the disk works again. */
        ACCEPT,
        /** They are refused. */
        REFUSE
    }

    /**
     * What the agent prints on standard error.
     *
     * @param format of each line
     * @param level the lowest level that is printed
     */
    public record Log(LogFormat format, @Live LogLevel level) implements Section {}

    /** The format of a line of the log. */
    public enum LogFormat {
        /** Time, level and message. */
        PLAIN,
        /** One JSON object a line. */
        JSON
    }

    /** The level of a line in the log. */
    public enum LogLevel {
        DEBUG,
        INFO,
        WARNING,
        ERROR
    }

    /** A part of the configuration. Each part has a type of its own. */
    public interface Section {}

    /** Returns this configuration with another section in place of the one of that type. */
    public Config with(Section other) {
        return Records.with(this, other);
    }

    /** Returns whether the swarm is a tree of groups. */
    public boolean hierarchical() {
        return swarm.topology == Topology.HIERARCHICAL;
    }

    /** Returns the settings of the tree of groups. They have no effect in a flat swarm. */
    public HierarchySettings hierarchy() {
        return tree.settings(gossip.interval());
    }

    /** Returns the settings of gossip. In a tree, updates spread along its branches, and gossip only finds what was missed. */
    private static GossipSettings rounds(Swarm swarm, GossipConfig gossip) {
        GossipSettings settings = gossip.settings();
        return swarm.topology == Topology.FLAT ? settings : settings.withQuiet(0, settings.quietIntervalNanosMax());
    }

    /** Returns the send limit. A tree has settings of its own for it. */
    private Allowance allowance() {
        long intervalNanos = gossip.interval().nanos();
        return swarm.topology == Topology.FLAT
                ? new Allowance(transport.datagramsMax(), intervalNanos)
                : hierarchy().spread().allowance(intervalNanos);
    }

    /** Returns the settings of the kernel. */
    public Settings settings() {
        return new Settings(
                rounds(swarm, gossip),
                membership.settings(),
                limits.limits(),
                allowance(),
                agent.leave().nanos());
    }
}
