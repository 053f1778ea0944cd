package io.murmur.sidecar.cli.setup;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.HostPort;
import io.murmur.config.Setting;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.feature.enrol.Grant;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.PassportAdvice;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The configuration of a member with an ephemeral token, which has no files of its own. */
final class EphemeralSettings {
    /** A member that misses the short announcement sees a death, which is harmless. */
    private static final ConfigReader.Document DEFAULTS = new ConfigReader.Document("the defaults", """
            agent: {bind: '0.0.0.0:0', leave: 100ms}
            api: {bind: '127.0.0.1:0', role: write}
            """);

    private final @Nullable Path file;
    private final Map<String, Setting> options;

    /** @param file further settings, or null */
    EphemeralSettings(@Nullable Path file, Map<String, Setting> options) {
        this.file = file;
        this.options = new HashMap<>(options);
        set("ephemeral", "true");
        set("swarm.topology", "hierarchical");
    }

    void set(String path, String value) {
        options.put(path, new Setting("the token", value));
    }

    /** Adds what the swarm determines. The agent renews its passport with the token, or the one in a file. */
    void add(Membership membership, JoinToken token, @Nullable Path tokenFile, List<HostPort> seeds) {
        Grant grant = membership.grant();
        membership.settings().forEach(this::set);
        set(
                "agent.join",
                Stream.concat(grant.seeds().stream(), seeds.stream())
                        .distinct()
                        .map(HostPort::toString)
                        .collect(Collectors.joining(",")));
        set("security.keys", String.join(",", grant.keys()));
        set("security.keyFile", "");
        set("security.authority", SwarmFile.AUTHORITY.text(grant.authority()));
        set("security.passport", PassportAdvice.IN_MEMORY);
        set("security.envelopeMin", "3");
        set("security.admission", "passport");
        set("security.joinToken", tokenFile == null ? token.text() : "");
        set("security.joinTokenFile", tokenFile == null ? "" : tokenFile.toString());
    }

    Config read(Map<String, String> environment) throws ConfigException {
        List<ConfigReader.Document> documents = new ArrayList<>(List.of(DEFAULTS));
        if (file != null) {
            documents.add(ConfigReader.Document.of(file));
        }
        return ConfigReader.read(documents, options, environment);
    }
}
