package io.murmur.sidecar.feature.enrol;

import io.murmur.config.text.Formats;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.LruMap;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this agent's delegation file, which operators and {@code murmur delegate} replace while the agent runs. An
 * invalid file does not invalidate the delegation that was loaded earlier. Thread-safe.
 */
final class OwnDelegation {
    /** A renewal needs the offline key. */
    static final Duration WARNING = Duration.ofDays(30);

    private static final int VERIFIED_MAX = 64;
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.enrol.OwnDelegation");

    private final List<Path> files;
    private final boolean configured;
    private final Bytes self;
    private final Trust trust;
    private final Troubles troubles;

    /** Whether an authority has signed a file. Each poll sees the same few. */
    private final Map<Map.Entry<DelegationFile, Bytes>, Boolean> verified = new LruMap<>(VERIFIED_MAX);

    private volatile @Nullable DelegationFile loaded;
    private volatile boolean retired;

    /**
     * Creates the tracker, without reading a file.
     *
     * @param files where the delegation may be. An offer is saved in the first that can be written
     * @param configured whether the agent is meant to be an issuer, so that a missing file is a trouble
     */
    OwnDelegation(List<Path> files, boolean configured, Bytes self, Trust trust, Troubles troubles) {
        this.files = files;
        this.configured = configured;
        this.self = self;
        this.trust = trust;
        this.troubles = troubles;
    }

    /** Returns the delegation that is in force, or null. */
    @Nullable
    Delegation current() {
        DelegationFile file = loaded;
        return file != null && !retired && trust.isInForce(file.delegation()) ? file.delegation() : null;
    }

    void follow(IssuerHistory history) {
        retired = history.isRetired(self);
    }

    boolean isRetired() {
        return retired;
    }

    /** Returns whether the agent is or was meant to be an issuer, even if its delegation has ended. */
    boolean isIssuer() {
        return configured || loaded != null;
    }

    /**
     * Saves and adopts a delegation, unless it is invalid or a replay of an older one. Returns why it
     * cannot be saved, or an empty string.
     */
    synchronized String offer(DelegationFile offered) {
        DelegationFile held = loaded;
        if (offered.equals(held)
                || !problem(offered).isEmpty()
                || (held != null && order().compare(offered, held) <= 0)) {
            return "";
        }
        String problem = "the agent has neither security.delegation nor store.dataDir";
        for (Path file : files) {
            try {
                offered.write(file);
                loaded = offered;
                log(offered);
                return "";
            } catch (SwarmFileException e) {
                problem = String.valueOf(e.getMessage());
            }
        }
        return "cannot save the new delegation: " + problem;
    }

    /** Any member can publish a delegation without its permit, so the one with the permit wins. */
    private Comparator<DelegationFile> order() {
        return Comparator.<DelegationFile, Boolean>comparing(file -> isSigned(file, trust.authority()))
                .thenComparingLong(file -> file.delegation().untilMillis())
                .thenComparing(file -> file.permit() != null);
    }

    void poll() {
        poll(List.of());
    }

    /** Reloads the file, saves the best of the delegations that arrived through the swarm, and updates the trouble. */
    synchronized void poll(List<DelegationFile> offers) {
        String problem = retired ? "" : reload();
        for (DelegationFile offered : offers) {
            String unsaved = offer(offered);
            problem = unsaved.isEmpty() ? problem : unsaved;
        }
        if (problem.isEmpty()) {
            troubles.clear(
                    Trouble.DELEGATION, current() != null ? "the delegation is valid again" : "the agent is no issuer");
        } else {
            troubles.raise(Trouble.DELEGATION, problem);
        }
    }

    /** Returns what is wrong and how to mend it, or an empty string. */
    private String reload() {
        List<Path> present = files.stream().filter(Files::exists).toList();
        if (!configured && present.isEmpty()) {
            loaded = null;
            return "";
        }
        if (trust.revoked().test(self)) {
            return "this issuer is revoked: delegate to an agent with a new identity";
        }
        String problem = load(present.isEmpty() ? files.subList(0, 1) : present);
        if (problem.isEmpty()) {
            return "";
        }
        return problem + "; run `murmur delegate --key authority.key"
                + (current() == null ? " --member self` at this agent" : "` at any agent");
    }

    /** Loads the best of some files. Returns what is wrong, or an empty string. */
    private String load(List<Path> candidates) {
        List<DelegationFile> valid = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Path file : candidates) {
            try {
                DelegationFile read = DelegationFile.read(file);
                String problem = problem(read);
                if (problem.isEmpty()) {
                    valid.add(read);
                } else {
                    problems.add(file + problem);
                }
            } catch (SwarmFileException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        if (valid.isEmpty()) {
            return problems.getFirst();
        }
        DelegationFile best = valid.stream().max(order()).orElseThrow();
        long untilMillis = best.delegation().untilMillis();
        if (!best.equals(loaded)) {
            loaded = best;
            log(best);
        }
        return trust.clock().millis() + WARNING.toMillis() > untilMillis
                ? "the delegation expires at " + Formats.time(untilMillis)
                        + ", and so do the passports that this agent issues"
                : "";
    }

    /** Returns the end of a sentence that says why this agent cannot use a delegation, or an empty string. */
    private String problem(DelegationFile file) {
        Delegation delegation = file.delegation();
        if (!trust.authorities().anySigned(key -> isSigned(file, key))) {
            return " is not signed by the key in security.authority";
        }
        if (!delegation.issuer().equals(self)) {
            return " is for another agent, " + Encodings.hex(OwnerKey.idOf(delegation.issuer()));
        }
        return trust.isInForce(delegation) ? "" : " expired at " + Formats.time(delegation.untilMillis());
    }

    private boolean isSigned(DelegationFile file, Bytes authority) {
        return verified.computeIfAbsent(
                Map.entry(file, authority), _ -> file.isSignedBy(authority, trust.signatures()));
    }

    private static void log(DelegationFile file) {
        LOG.log(
                Logger.Level.INFO,
                "the agent may issue passports until "
                        + Formats.time(file.delegation().untilMillis()));
    }
}
