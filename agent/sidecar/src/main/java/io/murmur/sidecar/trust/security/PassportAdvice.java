package io.murmur.sidecar.trust.security;

import io.murmur.disk.DurableFiles;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Explains how an agent gets a passport, which depends on whether {@code init} or {@code join} set it up.
 *
 * @param file the value of {@code security.passport}
 */
public record PassportAdvice(String file) {
    /** The authority at the time of joining, by which its tokens are recognised after it has been replaced. */
    public static final String JOINED = "joined.pub";

    /** Stands for the file of an agent that has none. */
    public static final String IN_MEMORY = "the passport in memory";

    private static final String NEW_JOB = "start the job again, with a valid ephemeral token";
    private static final String THEN_START = " with a token from `murmur invite` at an issuer, and start it";

    public boolean hasJoined() {
        return !file.isEmpty() && Files.exists(data().resolve(JOINED));
    }

    /** Returns the steps for an agent that requests no passport by itself. */
    public String replace() {
        return hasJoined() || file.equals(IN_MEMORY) ? enrolAgain() : issue("");
    }

    /** Returns the steps to a passport of the authority. Each option starts with a space. */
    public String issue(String options) {
        return "run `murmur request > agent.request` and `murmur ca issue agent.request --key authority.key" + options
                + "`, and copy agent.passport to " + (file.isEmpty() ? "a file that security.passport names" : file);
    }

    /** The commands start no agent, because they would lack the files and options of its usual start. */
    public String enrolAgain() {
        return hasJoined()
                ? "stop it, run `murmur join --again --no-start TOKEN" + directory() + "`" + THEN_START
                : file.equals(IN_MEMORY) ? NEW_JOB : "give it a valid join token in security.joinTokenFile";
    }

    public String newIdentity() {
        return hasJoined()
                ? "stop it, empty " + data() + ", run `murmur join --no-start --name NAME TOKEN" + directory() + "`"
                        + THEN_START
                : file.equals(IN_MEMORY) ? NEW_JOB : "empty its data directory and give it a new passport";
    }

    /** The Debian package keeps the configuration elsewhere, and its service needs no option. */
    private String directory() {
        Path home = DurableFiles.parent(data());
        return Files.exists(home.resolve("murmur.yaml")) ? " --dir " + SecretFile.quoted(home) : "";
    }

    private Path data() {
        return DurableFiles.parent(Path.of(file));
    }
}
