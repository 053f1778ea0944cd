package io.murmur.config;

import io.murmur.hierarchical.agent.AgentFactory;
import io.murmur.hierarchical.query.rollup.RollupLevel;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.roster.Zone;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The configuration of an agent. The bundled {@code murmur.yaml} documents each setting under the name of its record
 * component.
 *
 * @param ephemeral whether the agent never returns once it has stopped, so that nobody waits for it
 * @param otel not a setting: the {@code OTEL_*} variables of the environment
 */
public record Config(
        boolean ephemeral,
        Swarm swarm,
        Agent agent,
        Security security,
        TransportConfig transport,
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
        GatewayConfig gateway,
        Log log,
        EventConfig events,
        TelemetryConfig telemetry,
        OtelVariables otel) {
    private static final long MILLI = 1_000_000L;

    public Config {
        if (ephemeral) {
            Check.that(!ledger.enabled(), "an ephemeral agent cannot store the ledger: remove ledger.bind");
            Check.that(
                    security.delegation.isEmpty(),
                    "an ephemeral agent cannot be an issuer: remove security.delegation");
            // Not an error, because the image and the packages set a directory.
            store = new Store("", false, store.interval, store.sync, store.whenFailed, store.eraseAfter);
        }
        GossipSettings rounds = gossip.settings(0);
        long memberNanos = Settings.retentionNanosMin(rounds, membership.settings());
        // In a tree, tombstones must outlast the clock drift and the time until all agents know of an absent group.
        long groupNanos = swarm.topology == Topology.FLAT
                ? 0
                : rounds.driftNanosMax() + tree.settings(gossip.interval()).noticeNanosMax();
        long tombstoneNanosMin = Math.ceilDiv(Math.max(memberNanos, groupNanos), MILLI) * MILLI;
        Check.that(
                rounds.tombstoneNanos() >= tombstoneNanosMin,
                "gossip.tombstone must be at least " + new ConfigDuration(tombstoneNanosMin)
                        + ", the time needed to detect a partition");
        Check.that(
                !services.metrics() || !telemetry.prometheus().isEmpty(),
                "services.metrics needs telemetry.prometheus: the endpoint to publish");
        if (telemetry.rollup() != RollupLevel.NONE) {
            Check.that(swarm.topology == Topology.HIERARCHICAL, "telemetry.rollup needs swarm.topology: hierarchical");
            Check.that(
                    telemetry.configuration().isEmpty(),
                    "telemetry.rollup cannot be combined with telemetry.configuration");
        }
    }

    /** The defaults, which suit a local network. */
    public static final Config DEFAULT = new Config(
            false,
            new Swarm("murmur", Topology.FLAT),
            new Agent(
                    "",
                    "",
                    new HostPort("127.0.0.1", 7946),
                    "",
                    List.of(),
                    ConfigDuration.parse("500ms"),
                    Tags.NONE,
                    false),
            new Security(
                    List.of(),
                    "",
                    Signatures.ED25519,
                    Seals.AUTO,
                    4_096,
                    2,
                    "",
                    "",
                    Admission.KEY,
                    "",
                    "",
                    "",
                    false,
                    new ConfigDuration(0),
                    ""),
            new TransportConfig(Sockets.AUTO, new Size(1_200), Size.parse("4MiB"), Size.parse("4MiB"), 8_192),
            GossipConfig.DEFAULT,
            MembershipConfig.DEFAULT,
            TreeConfig.DEFAULT,
            LimitConfig.DEFAULT,
            new Caches(8_192, 4_096, 4_096, 1_024),
            new Api(
                    true,
                    new HostPort("127.0.0.1", 7947),
                    false,
                    Size.parse("1MiB"),
                    ConfigDuration.parse("1s"),
                    ConfigDuration.parse("1m"),
                    4_096,
                    256,
                    ConfigDuration.parse("15s"),
                    List.of(),
                    "",
                    "",
                    "0660",
                    List.of(),
                    "admin",
                    "",
                    "",
                    "",
                    "",
                    Size.parse("10MiB"),
                    10),
            ServiceConfig.DEFAULT,
            DnsConfig.DEFAULT,
            new Store(
                    "",
                    false,
                    ConfigDuration.parse("200ms"),
                    Sync.ALWAYS,
                    WhenFailed.ACCEPT,
                    ConfigDuration.parse("24h")),
            LedgerConfig.DEFAULT,
            GatewayConfig.DEFAULT,
            new Log(LogFormat.PLAIN, LogLevel.INFO),
            EventConfig.DEFAULT,
            TelemetryConfig.DEFAULT,
            OtelVariables.NONE);

    /**
     * The swarm that the agent belongs to.
     *
     * @param id the swarm's name; datagrams from other swarms are ignored
     * @param topology must be the same on all agents
     */
    public record Swarm(String id, Topology topology) implements Section {
        public Swarm {
            Check.that(!id.isEmpty() && id.length() <= 255, "id must have 1 to 255 characters");
        }
    }

    /** The topology of a swarm. */
    public enum Topology {
        /** Every agent knows all others. */
        FLAT,
        /** Groups with leaders, and units of groups above them. */
        HIERARCHICAL
    }

    /**
     * The agent's name, location and addresses.
     *
     * @param name human-readable; empty for the host name
     * @param zone the location as slash-separated labels, from the largest area to the smallest; empty if unknown
     * @param bind the address that receives datagrams
     * @param advertise the host or host:port that peers send to; empty for the bound address or, if that is a wildcard,
     *     the local address that reaches the seeds
     * @param join the seed addresses; names are resolved periodically
     * @param leave how long a leaving agent keeps announcing its departure
     * @param tags metadata that the agent publishes
     * @param load whether the agent publishes its machine's load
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
                    Zone.isValid(zone),
                    "zone must be slash-separated labels of up to " + Zone.LABEL_BYTES_MAX + " bytes");
            rejectLinkLocal("bind", bind);
            join.forEach(address -> rejectLinkLocal("join", address));
            if (!advertise.isEmpty()) {
                rejectLinkLocal("advertise", HostPort.parse(advertise, bind.port()));
            }
        }

        private static void rejectLinkLocal(String setting, HostPort address) {
            Check.that(
                    !address.isLinkLocal(),
                    setting + ": cannot use the link-local address " + address.host()
                            + ", which has a different meaning on each machine; use another address of that machine");
        }
    }

    /**
     * Encryption keys, entry signatures and voter credentials.
     *
     * @param keys the swarm's keys in Base64; the first encrypts, and all decrypt
     * @param keyFile a file with one key per line, as an alternative to {@code keys}
     * @param signatures how owners sign their entries
     * @param seals whether a signature covers one entry or a batch
     * @param sendersMax the maximum number of senders tracked for replay protection
     * @param envelopeMin the oldest envelope version in use, 2 or 3; 1 is read as 2
     * @param authority the public key that certifies the first voters, as a path or inline; empty to disable voting
     * @param passport the file with the agent's passport (its signed identity); empty for none
     * @param admission which agents may be members
     * @param joinToken the secret that the agent exchanges for a passport; empty for none
     * @param joinTokenFile a file with the join token, as an alternative to {@code joinToken}
     * @param delegation the file that lets this agent issue passports; empty for none
     * @param deliverKey whether an issuer gives the swarm's keys to the holder of a token or passport
     * @param returnWithin how long after its issue an issuer still renews an expired passport
     * @param roll the file with the roll of the censuses that this agent opens; empty for none
     */
    public record Security(
            @Live List<String> keys,
            @Live String keyFile,
            Signatures signatures,
            Seals seals,
            int sendersMax,
            int envelopeMin,
            String authority,
            String passport,
            Admission admission,
            String joinToken,
            String joinTokenFile,
            String delegation,
            boolean deliverKey,
            ConfigDuration returnWithin,
            String roll)
            implements Section {
        public Security {
            Check.that(sendersMax >= 1, "sendersMax must be at least 1");
            Check.that(envelopeMin >= 1 && envelopeMin <= 3, "envelopeMin must be 2 or 3");
            envelopeMin = Math.max(2, envelopeMin);
            Check.that(
                    authority.isEmpty() || signatures == Signatures.ED25519,
                    "authority needs signatures: ed25519, or any member could ask and vote in another agent's name");
            Check.that(roll.isEmpty() || !authority.isEmpty(), "roll needs authority: the key that signed it");
            Check.that(passport.isEmpty() || !authority.isEmpty(), "passport needs authority: the key that signed it");
            Check.that(
                    admission == Admission.KEY || (!authority.isEmpty() && envelopeMin == 3),
                    "admission: passport needs authority, and envelopeMin: 3");
            Check.that(joinToken.isEmpty() || joinTokenFile.isEmpty(), "set either joinToken or joinTokenFile");
            Check.that(
                    !passport.isEmpty() || (joinToken + joinTokenFile + delegation).isEmpty(),
                    "a join token or a delegation needs passport: the file in which the agent saves its passport");
            Check.that(!deliverKey || !passport.isEmpty(), "deliverKey needs passport");
            // A revocation is kept for longer.
            Check.that(
                    returnWithin.nanos() <= ConfigDuration.parse("365d").nanos(), "returnWithin must be at most 365d");
        }

        /** Returns whether the agent obtains its first passport by itself. */
        public boolean enrols() {
            return !(joinToken + joinTokenFile + delegation).isEmpty();
        }

        /** Returns whether entries share signatures. */
        public boolean sharesSeals() {
            return seals != Seals.SINGLE;
        }

        /** Omits the keys and the join token, which must not appear in a log. */
        @Override
        public String toString() {
            return "Security[" + keys.size() + " keys, keyFile=" + keyFile + ", signatures=" + signatures + "]";
        }
    }

    /** Which agents may be members. */
    public enum Admission {
        /** Every holder of the swarm's key. */
        KEY,
        /** Only those that also have a passport. */
        PASSPORT
    }

    /** How owners sign their entries. */
    public enum Signatures {
        ED25519,
        NONE
    }

    /** How many entries a signature covers. */
    public enum Seals {
        /** The same as {@link #BATCH}. */
        AUTO,
        /** One entry. */
        SINGLE,
        /** All entries written since the agent last sent any. */
        BATCH
    }

    /**
     * Cache capacities, in items.
     *
     * @param verified signatures that have been verified
     * @param decoded decoded entries, keyed by their bytes
     * @param peers socket addresses of peers
     * @param proofs proofs for the current state
     */
    public record Caches(int verified, int decoded, int peers, int proofs) implements Section {
        public Caches {
            Check.that(
                    verified >= 0 && decoded >= 1 && peers >= 0 && proofs >= 0,
                    "decoded must be at least 1, and no cache size can be negative");
        }
    }

    /**
     * The local HTTP API.
     *
     * @param enabled whether to serve the API at {@code bind}
     * @param exposed whether {@code bind} may be a non-loopback address
     * @param bodyMax the maximum size of a request body
     * @param writeWait how long a write waits for a busy agent before it is rejected
     * @param drain how long a stopping agent waits for running calls
     * @param watchHistory the number of changes retained for resuming watches
     * @param watchersMax the maximum number of concurrent watches
     * @param heartbeat the interval between heartbeats on an idle watch
     * @param hosts the accepted host names, in addition to IP addresses and localhost
     * @param health a host:port that serves only the health routes; empty for none
     * @param socket the path of a Unix socket that also serves the API; empty for none
     * @param socketMode the permissions of that socket, in octal
     * @param users the further local users that may use a loopback {@code bind} without tokens; {@code *} for all
     * @param role the role of every caller at {@code bind}, unless {@code tokens} is set
     * @param tokens the file of tokens that requests to {@code bind} must present; empty to require none
     * @param certificate the file with the TLS certificate for {@code bind}; empty for plain HTTP
     * @param privateKey the file with the certificate's private key
     * @param audit the path of the audit log; empty for none
     * @param auditSize the size at which the audit log is rotated
     * @param auditFiles the number of audit files to retain
     */
    public record Api(
            boolean enabled,
            HostPort bind,
            boolean exposed,
            Size bodyMax,
            @Live ConfigDuration writeWait,
            @Live ConfigDuration drain,
            int watchHistory,
            int watchersMax,
            ConfigDuration heartbeat,
            @Live List<String> hosts,
            String health,
            String socket,
            String socketMode,
            List<String> users,
            String role,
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
                    watchHistory >= 1 && watchersMax >= 0,
                    "watchHistory must be at least 1, and watchersMax cannot be negative");
            Check.that(heartbeat.nanos() >= 1_000_000, "heartbeat must be at least 1ms");
            Check.that(
                    hosts.stream().allMatch(host -> host.matches("[\\w.-]+")),
                    "hosts must be names, without a port, such as murmur.internal");
            if (!health.isEmpty()) {
                HostPort.parse(health);
            }
            Check.that(socketMode.matches("0?[0-7]{3}"), "socketMode must be three octal digits, such as 0660");
            Check.that(
                    certificate.isEmpty() == privateKey.isEmpty(), "certificate and privateKey must be set together");
            Check.that(role.matches("read|write|admin"), "role must be read, write or admin");
            Check.that(auditSize.bytes() >= 1_024, "auditSize must be at least 1KiB");
            Check.that(auditFiles >= 1, "auditFiles must be at least 1");
        }

        /** Returns {@code socketMode} as a set of permissions. */
        public Set<PosixFilePermission> socketPermissions() {
            int bits = Integer.parseInt(socketMode, 8);
            PosixFilePermission[] all = PosixFilePermission.values();
            return IntStream.range(0, all.length)
                    .filter(i -> (bits >> (all.length - 1 - i) & 1) == 1)
                    .mapToObj(i -> all[i])
                    .collect(Collectors.toSet());
        }
    }

    /**
     * Persistence and write durability.
     *
     * @param dataDir the data directory; if empty, the agent loses all state when it stops
     * @param temporary whether that directory is deleted after the agent has stopped
     * @param interval the interval between saves
     * @param sync when a write is acknowledged
     * @param whenFailed how writes are handled while the disk is failing
     * @param eraseAfter the maximum time for which a deleted value remains in the data directory
     */
    public record Store(
            String dataDir,
            boolean temporary,
            ConfigDuration interval,
            Sync sync,
            WhenFailed whenFailed,
            ConfigDuration eraseAfter)
            implements Section {
        public Store {
            Check.that(interval.nanos() >= 10_000_000, "interval must be at least 10ms");
            Check.that(eraseAfter.nanos() >= 120_000_000_000L, "eraseAfter must be at least 2m");
        }

        /** Returns whether an agent that stops can return with its state. */
        public boolean keepsState() {
            return !dataDir.isEmpty() && !temporary;
        }
    }

    /** When a write is acknowledged. */
    public enum Sync {
        /** Once it is applied in memory; it is saved at the next interval. */
        INTERVAL,
        /** Once it is on the disk of this agent or, if that fails or the agent is ephemeral, of a lasting peer. */
        ALWAYS
    }

    /** How writes are handled while the disk is failing. */
    public enum WhenFailed {
        /** Writes are applied, and saved by a peer or when the disk recovers. */
        ACCEPT,
        /** Writes are rejected. */
        REFUSE
    }

    /**
     * Logging to standard error.
     *
     * @param level the lowest level that is logged
     */
    public record Log(LogFormat format, @Live LogLevel level) implements Section {}

    /** The format of log lines. */
    public enum LogFormat {
        /** Time, level and message. */
        PLAIN,
        /** One JSON object per line. */
        JSON
    }

    /** The severity of a log line. */
    public enum LogLevel {
        DEBUG,
        INFO,
        WARNING,
        ERROR
    }

    /** A section of the configuration. Each section has its own type. */
    public interface Section {}

    /** Returns a copy in which {@code other} replaces the section of its type. */
    public Config with(Section other) {
        return Records.with(this, other);
    }

    /** Returns where telemetry goes. */
    public Destinations destinations() {
        return Destinations.of(telemetry, telemetry.variables() ? otel : OtelVariables.NONE);
    }

    /** Returns whether the swarm is a tree of groups. */
    public boolean hierarchical() {
        return swarm.topology == Topology.HIERARCHICAL;
    }

    /** Returns the tree's settings, which have no effect in a flat swarm. */
    public HierarchySettings hierarchy() {
        return tree.settings(gossip.interval());
    }

    /** Returns the factory of the configured agent. */
    public AgentFactory factory() {
        SendBudget allowance = SendBudget.ofDatagrams(
                transport.datagramsMax(), gossip.interval().nanos());
        boolean setsRetention =
                gossip.tombstone().isSet() || membership.forget().isSet();
        Settings flat = new Settings(
                gossip.settings(setsRetention ? 0 : GossipSettings.lan().horizonNanos()),
                membership.settings(),
                limits.limits(),
                allowance,
                agent.leave().nanos());
        return new AgentFactory(flat, hierarchy(), hierarchical());
    }

    /** Returns the settings of the protocol kernel. */
    public Settings settings() {
        return factory().settings();
    }
}
