package io.murmur.sidecar.cli.setup;

import io.murmur.config.ConfigReader;
import io.murmur.config.ConfigText;
import io.murmur.config.HostPort;
import io.murmur.config.text.ConfigException;
import io.murmur.config.text.TextFile;
import io.murmur.disk.DraftFile;
import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.sidecar.feature.enrol.Grant;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.InitialCapacity;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.PassportAdvice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where an agent's files are. Its store appears last, so a setup that fails or is killed leaves no agent behind.
 *
 * @param authorityKey where {@code init} writes the authority's secret key
 */
record Home(Path config, Path data, Path authorityKey) {
    private static final String MARK = "Written by `murmur init` or `murmur join`.";
    private static final String HEADER = "# " + MARK + " `murmur agent --print-config` lists all settings.\n";

    private static final String STORE = "agent.mv";
    private static final String SEEDS = "agent.join";
    private static final String DRAFT = ".murmur-setup-";
    private static final String SOCKET = "api.sock";
    private static final String SWARM_KEY = "swarm.key";
    private static final String AUTHORITY = "authority.pub";
    private static final String PASSPORT = "agent.passport";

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
                "security.admission", "passport");
    }

    boolean hasAgent() throws IOException {
        return Files.exists(data.resolve(STORE))
                || (list(data, DRAFT).isEmpty()
                        && list(data, "").stream().anyMatch(file -> !file.endsWith("lost+found")));
    }

    private static List<Path> list(Path directory, String prefix) throws IOException {
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .toList();
        }
    }

    /** Closes an existing data directory to other users, because its socket makes them admin. */
    void closeData() throws IOException {
        if (Files.exists(data, LinkOption.NOFOLLOW_LINKS)
                && data.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            try {
                Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
            } catch (IOException e) {
                // Another user's empty directory can be replaced, unless it is a volume.
                if (Files.isSymbolicLink(data) || !data.toFile().delete()) {
                    throw new IOException(data + " must be a directory that this user owns", e);
                }
            }
        }
    }

    /** Returns whether the configuration file is missing, or one that a setup has written. */
    boolean ownsConfig() throws IOException {
        return Files.notExists(config) || hasOwnConfig();
    }

    /** Returns whether an earlier setup has left its configuration file, which the operator may have edited since. */
    boolean hasOwnConfig() throws IOException {
        return Files.exists(config)
                && new String(TextFile.normalize(Files.readAllBytes(config)), StandardCharsets.UTF_8).contains(MARK);
    }

    /** Returns whether the agent is a member of a token's swarm. */
    boolean belongsTo(JoinToken token) throws IOException {
        if (Files.notExists(data.resolve(PassportAdvice.JOINED))) {
            return false;
        }
        return token.belongsTo(SwarmFile.AUTHORITY.read(data.resolve(PassportAdvice.JOINED)))
                || SwarmFile.AUTHORITY.readAll(data.resolve(AUTHORITY)).stream().anyMatch(token::belongsTo);
    }

    ConfigText saved() throws ConfigException {
        return new ConfigText(config.toString(), TextFile.read(config));
    }

    /** Returns what a setup starts from: the earlier one's file without the roles of its agent, or else the defaults. */
    ConfigText base() throws IOException, ConfigException {
        Map<String, String> socket = Map.of("api.socket", data.resolve(SOCKET).toString());
        if (!hasOwnConfig()) {
            return new ConfigText(config.toString(), HEADER)
                    .with(Map.of(
                            "agent.bind",
                            "0.0.0.0:" + SetupCommand.GOSSIP_PORT,
                            "security.deliverKey",
                            "true",
                            "api.role",
                            "write"))
                    .with(socket);
        }
        ConfigText saved = saved().with(Map.of("security.delegation", ""));
        if (Path.of(saved.get("api.socket")).equals(Path.of(saved.get("store.dataDir"), SOCKET))) {
            saved = saved.with(socket); // the directory may have moved
        }
        // A sole founder without its data could found a second ledger.
        return saved.get("ledger.founders").equals(saved.get("agent.name"))
                ? saved.with(Map.of("ledger.founders", ""))
                : saved;
    }

    /** Writes an agent's files. A configuration file that exists is copied to {@code murmur.yaml.old}. */
    void install(Membership membership, Map<String, String> chosen) throws IOException, ConfigException {
        ConfigText base = base();
        Grant grant = membership.grant();
        // The first agent of a swarm must have no seeds.
        boolean returns = !grant.seeds().isEmpty() && base.get("swarm.id").equals(grant.swarmId());
        Map<String, String> settings = new HashMap<>(membership.settings());
        settings.put(SEEDS, seeds(grant, returns ? base.get(SEEDS) : ""));
        settings.putAll(chosen);
        settings.putAll(settings());
        if (membership.issuer() != null) {
            settings.put(
                    "security.delegation", data.resolve(DelegationFile.NAME).toString());
        }
        if (hasAgent()) {
            throw new IOException(data + " was filled meanwhile, and is left unchanged");
        }
        DurableFiles.createDirectories(data);
        closeData();
        Path draft = Files.createTempDirectory(data, DRAFT);
        try {
            write(membership, draft);
            DurableFiles.createDirectories(DurableFiles.parent(config));
            if (Files.exists(config)) {
                copyConfig(config.resolveSibling("murmur.yaml.old"));
            }
            save(base.with(settings));
        } catch (IOException | ConfigException | RuntimeException e) {
            delete(draft);
            throw e;
        }
        publish(draft);
    }

    /** Moves single files, because the directory may be a volume. Replaces those of an interrupted setup. */
    private void publish(Path draft) throws IOException {
        delete(data.resolve(DelegationFile.NAME));
        delete(data.resolve(InitialCapacity.NAME));
        for (Path file : list(draft, "")) {
            if (!file.endsWith(STORE)) {
                delete(data.resolve(file.getFileName()));
                DurableFiles.rename(file, data.resolve(file.getFileName()));
            }
        }
        DurableFiles.rename(draft.resolve(STORE), data.resolve(STORE));
        for (Path directory : List.of(data, DurableFiles.parent(data))) { // release 0.5 drafted in the parent
            for (Path left : list(directory, DRAFT)) {
                delete(left);
            }
        }
    }

    private static String seeds(Grant grant, String earlier) {
        return Stream.concat(grant.seeds().stream().map(HostPort::toString), Stream.of(earlier.split(",", -1)))
                .filter(seed -> !seed.isBlank())
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** Keeps the file's owner and permissions, because the operator may have added secrets. */
    private void save(ConfigText text) throws IOException {
        boolean exists = Files.exists(config);
        try (DraftFile draft = new DraftFile(exists ? config.toRealPath() : config, Readers.ALL)) {
            if (exists) {
                copyConfig(draft.path());
            } else {
                var _ = draft.path().toFile().setReadable(true, false); // by the service's user, whatever root's umask
            }
            Files.writeString(draft.path(), text.text());
            draft.publish();
        }
    }

    private void copyConfig(Path to) throws IOException {
        Files.copy(config, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
    }

    /** Puts the addresses at which the agent has enrolled again before its other seeds. */
    void addSeeds(Grant grant) throws IOException, ConfigException {
        ConfigText saved = saved();
        save(saved.with(Map.of(SEEDS, seeds(grant, saved.get(SEEDS)))));
    }

    /** Corrects the configuration's paths if the directory has been moved, and returns whether it has. */
    boolean followMove() throws IOException, ConfigException {
        if (!hasOwnConfig()) {
            return false;
        }
        ConfigText saved = saved();
        Path former = Path.of(saved.get("store.dataDir"));
        if (!former.isAbsolute() || !former.endsWith("data") || Files.exists(former)) {
            return false;
        }
        String prefix = former.toString().replaceFirst("data$", "");
        Map<String, String> moved = new HashMap<>();
        for (String setting : ConfigReader.settings()) {
            String value = saved.get(setting);
            if (value.startsWith(prefix) && !Files.exists(Path.of(value))) {
                Path now = data.resolveSibling(value.substring(prefix.length()));
                if (Files.exists(DurableFiles.parent(now))) {
                    moved.put(setting, now.toString());
                }
            }
        }
        save(saved.with(moved));
        return true;
    }

    private static void write(Membership membership, Path directory) throws IOException {
        Grant grant = membership.grant();
        DiskStore.create(directory, membership.identity());
        writeSecret(directory.resolve(SWARM_KEY), String.join("\n", grant.keys()) + "\n");
        SwarmFile.AUTHORITY.create(directory.resolve(AUTHORITY), grant.authority());
        SwarmFile.AUTHORITY.create(directory.resolve(PassportAdvice.JOINED), grant.authority());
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
        SwarmFile.AUTHORITY.replace(data.resolve(PassportAdvice.JOINED), grant.authority());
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
