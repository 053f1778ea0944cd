package io.murmur.sidecar.cli.setup;

import io.murmur.config.ConfigTemplate;
import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.sidecar.feature.enrol.Grant;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.KeyFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Where an agent's files are. Its data directory appears last and at once, so a setup that fails or is killed leaves no
 * agent behind.
 *
 * @param authorityKey where {@code init} writes the authority's secret key
 */
record Home(Path config, Path data, Path authorityKey) {
    private static final String HEADER =
            "# Written by `murmur init` or `murmur join`. `murmur agent --print-config` lists all settings.\n";

    private static final String DRAFT = ".murmur-setup-";
    private static final String SWARM_KEY = "swarm.key";
    private static final String AUTHORITY = "authority.pub";
    private static final String PASSPORT = "agent.passport";

    /** The authority at the time of joining, by which its tokens are recognised after it has been replaced. */
    private static final String JOINED = "joined.pub";

    static Home in(Path directory) {
        Path absolute = directory.toAbsolutePath().normalize();
        return new Home(absolute.resolve("murmur.yaml"), absolute.resolve("data"), absolute.resolve("authority.key"));
    }

    /** Returns the settings that all agents of such a swarm have. */
    Map<String, String> settings() {
        return Map.of(
                "store.dataDir", data.toString(),
                "security.keyFile", data.resolve(SWARM_KEY).toString(),
                "security.authority", data.resolve(AUTHORITY).toString(),
                "security.passport", data.resolve(PASSPORT).toString(),
                "security.envelopeMin", "3",
                "security.admission", "passport",
                "security.deliverKey", "true");
    }

    boolean hasAgent() throws IOException {
        if (!Files.isDirectory(data)) {
            return false;
        }
        try (Stream<Path> files = Files.list(data)) {
            return files.findAny().isPresent();
        }
    }

    /** Returns whether the configuration file is missing, or one that a setup has written. */
    boolean ownsConfig() throws IOException {
        return Files.notExists(config)
                || new String(Files.readAllBytes(config), StandardCharsets.UTF_8).startsWith(HEADER);
    }

    /** Returns whether the agent is a member of a token's swarm. */
    boolean belongsTo(JoinToken token) throws IOException {
        if (Files.notExists(data.resolve(JOINED))) {
            return false;
        }
        return token.belongsTo(SwarmFile.AUTHORITY.read(data.resolve(JOINED)))
                || SwarmFile.AUTHORITY.readAll(data.resolve(AUTHORITY)).stream().anyMatch(token::belongsTo);
    }

    /** Returns the text of the configuration file. */
    static String text(Map<String, String> settings) {
        return HEADER + ConfigTemplate.only(settings);
    }

    /** Writes an agent's files. A configuration file that exists is kept as {@code murmur.yaml.old}. */
    void install(Membership membership, Map<String, String> chosen) throws IOException {
        Map<String, String> settings = new HashMap<>(chosen);
        settings.putAll(settings());
        settings.putAll(membership.settings());
        if (membership.issuer() != null) {
            settings.put(
                    "security.delegation", data.resolve(DelegationFile.NAME).toString());
        }
        Path parent = DurableFiles.createDirectories(DurableFiles.parent(data));
        try (DirectoryStream<Path> interrupted = Files.newDirectoryStream(parent, DRAFT + "*")) {
            for (Path left : interrupted) {
                delete(left);
            }
        }
        Path draft = Files.createTempDirectory(parent, DRAFT);
        try {
            write(membership, draft);
            DurableFiles.createDirectories(DurableFiles.parent(config));
            if (Files.exists(config)) {
                DurableFiles.rename(config, config.resolveSibling("murmur.yaml.old"));
            }
            DurableFiles.create(config, text(settings).getBytes(StandardCharsets.UTF_8), Readers.ALL);
            DurableFiles.rename(draft, data);
        } finally {
            delete(draft);
        }
    }

    private static void write(Membership membership, Path directory) throws IOException {
        Grant grant = membership.grant();
        DiskStore.create(directory, membership.identity());
        writeSecret(directory.resolve(SWARM_KEY), String.join("\n", grant.keys()) + "\n");
        SwarmFile.AUTHORITY.create(directory.resolve(AUTHORITY), grant.authority());
        SwarmFile.AUTHORITY.create(directory.resolve(JOINED), grant.authority());
        SwarmFile.CREDENTIAL.create(directory.resolve(PASSPORT), grant.credential());
        IssuerToken issuer = membership.issuer();
        if (issuer != null) {
            issuer.write(directory);
        }
    }

    /** Replaces the keys and the passport of an agent that has enrolled again. */
    void renew(Grant grant) throws IOException {
        new KeyFile(data.resolve(SWARM_KEY)).write(grant.keys());
        SwarmFile.AUTHORITY.replace(data.resolve(AUTHORITY), grant.authority());
        SwarmFile.AUTHORITY.replace(data.resolve(JOINED), grant.authority());
        SwarmFile.CREDENTIAL.replace(data.resolve(PASSPORT), grant.credential());
    }

    /** Creates a file that only its owner can read. */
    static void writeSecret(Path file, String text) throws IOException {
        DurableFiles.create(file, text.getBytes(StandardCharsets.UTF_8), Readers.OWNER);
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }
}
