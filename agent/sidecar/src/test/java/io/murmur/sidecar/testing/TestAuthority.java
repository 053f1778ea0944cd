package io.murmur.sidecar.testing;

import io.murmur.protocol.identity.Revocation;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The authority whose keys are in a folder, used through {@code murmur ca}. Agents have their data in subfolders. */
public record TestAuthority(Path folder) {
    public static TestAuthority create(Path folder) {
        CommandRun.succeed("ca", "init", "--out=" + folder);
        return new TestAuthority(folder);
    }

    public Path publicFile() {
        return folder.resolve("authority.pub");
    }

    public String keyOption() {
        return "--key=" + folder.resolve("authority.key");
    }

    /** Returns a file in an agent's data directory, such as its {@code request} or {@code passport}. */
    public Path file(String agent, String kind) {
        return folder.resolve(agent).resolve(agent + "." + kind);
    }

    /** Returns the settings for an agent's name, data directory, passport file and trust in this authority. */
    public String settings(String agent) {
        return "{agent: {name: %s}, store: {dataDir: '%s'}, security: {authority: '%s', passport: '%s'}}"
                .formatted(agent, folder.resolve(agent), publicFile(), file(agent, "passport"));
    }

    /** Runs a subcommand that must succeed, and returns its output. The arguments are options and paths. */
    public String sign(String command, Object... arguments) {
        return CommandRun.succeed(Stream.concat(
                        Stream.of("ca", command, keyOption()),
                        Stream.of(arguments).map(Object::toString))
                .toArray(String[]::new));
    }

    /** Saves a list that revokes these agents at a time, and returns the option of {@code verify} for it. */
    public String revocations(long millis, long... agents) throws SwarmFileException {
        Authority authority = new Authority(
                SwarmFile.AUTHORITY_KEY.read(folder.resolve("authority.key")),
                InstantSource.fixed(Instant.ofEpochMilli(millis)),
                new SecureRandom());
        Map<Long, Revocation> byId = LongStream.of(agents)
                .boxed()
                .collect(Collectors.toMap(id -> id, id -> authority.revoke(id, Duration.ofDays(1))));
        Path file = folder.resolve("swarm.revocations");
        SwarmFile.REVOCATIONS.replace(
                file, new RevocationList(millis, false, List.of(authority.publicKey()), byId, List.of(), Set.of()));
        return "--revocations=" + file;
    }

    /** Issues a voter's passport beside each request, and returns the file that makes them the first voters. */
    public Path found(List<Path> requests) {
        Path epoch = folder.resolve("founding.epoch");
        Stream<String> passports =
                requests.stream().map(request -> request.toString().replaceFirst("request$", "passport"));
        sign("issue", Stream.concat(Stream.of("--voter"), requests.stream()).toArray());
        sign("found", Stream.concat(Stream.of("--out=" + epoch), passports).toArray());
        return epoch;
    }
}
