package io.murmur.sidecar.feature.admin;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.feature.admin.OperationException.Reason;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.FactPublisher;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.KeyPermit;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.WrappedKey;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.FileSystemException;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rotates the keys of a running swarm. The agent that receives an operator's request publishes a {@link KeyPlan}. Every
 * agent saves the plan's keys to its key file, starts using them, and publishes their numbers. A step that would cut
 * off a live agent is rejected. Thread-safe.
 */
public final class KeyRotation implements Feature {
    /** The number of keys that a swarm can have at once. */
    public static final int KEYS_MAX = KeyPlan.KEYS_MAX;

    private static final Logger LOG = System.getLogger("io.murmur.sidecar.admin.KeyRotation");

    private final Node node;
    private final ConfigSource source;
    private final ActiveKeys keys;
    private final KeyEntries entries;
    private final SecureRandom random = new SecureRandom();
    private final Publisher publisher;
    private final FactPublisher facts;
    private final SwarmKeys swarm;
    private final KeyPermits permits;
    /** The version of the last plan that was reported as refused. */
    private long refused;

    public KeyRotation(
            ConfigSource source,
            ActiveKeys keys,
            KeyEntries entries,
            Authorities authorities,
            LongFunction<@Nullable Revocation> revocations) {
        this.node = keys.node();
        this.source = source;
        this.keys = keys;
        this.entries = entries;
        this.publisher = new Publisher(node);
        this.facts = new FactPublisher(node);
        this.swarm = new SwarmKeys(keys);
        this.permits = new KeyPermits(node.config(), authorities, node.self().id(), revocations);
        entries.restore(node.view().state());
    }

    /** Returns this agent's current keyring. */
    public Keyring ring() {
        return keys.ring();
    }

    /** Returns the keys of all agents. */
    public SwarmKeys swarm() {
        return swarm;
    }

    KeyPermits permits() {
        return permits;
    }

    /** Lets this agent issue the steps of a rotation, in a swarm whose authority controls them. */
    public void permit(KeyPermit permit) throws OperationException {
        permits.install(permit);
    }

    /** Returns the newest plan that its author was allowed to issue, or null. */
    private @Nullable KeyPlan plan() {
        if (!entries.hasPlans()) {
            return null;
        }
        // An older plan must not take the place of a revoked agent's, or the keys would roll back.
        return entries.plans().stream()
                .filter(permits::allows)
                .findFirst()
                .filter(issued -> !permits.isRevoked(issued, issued.value().permit()))
                .map(issued -> issued.value().plan())
                .orElse(null);
    }

    /** Reports the newest plan once, if it would change this agent's keys without a permit. */
    private void reportRefusal() {
        entries.plans().stream()
                .findFirst()
                .filter(newest -> newest.version() != refused && !permits.allows(newest))
                .filter(newest -> !newest.value().plan().applyTo(keys.ring()).equals(keys.ring()))
                .ifPresent(newest -> {
                    refused = newest.version();
                    node.refuse(newest.owner(), Refusal.KEY_CHANGE);
                });
    }

    /** Generates a key, distributes it to all agents, and returns its number. */
    public int add() throws OperationException {
        int number;
        synchronized (keys) {
            requireFile();
            requireCapacity();
            KeyPlan before = currentPlan();
            String key = Keyring.generate(random);
            while (before.known().contains(Keyring.keyId(key))) {
                key = Keyring.generate(random);
            }
            number = Keyring.keyId(key);
            publishPlan(before.plus(item(key)));
        }
        swarm.await(held -> held.contains(number));
        return number;
    }

    /** Distributes a key from this agent's key file to all agents. */
    public void share(int number) throws OperationException {
        synchronized (keys) {
            requireKey(number);
            KeyPlan before = currentPlan();
            List<Integer> others =
                    before.numbers().stream().filter(other -> other != number).toList();
            String key = keys.ring().only(List.of(number)).encoded().getFirst();
            if (others.isEmpty() || keys.ring().keyIds().getFirst() == number) {
                throw new OperationException(
                        Reason.CUT, "the agent encrypts with this key, so all others already have it");
            }
            publishPlan(KeyPlan.of(others, before).plus(item(key)));
        }
        swarm.await(held -> held.contains(number));
    }

    private KeyPlan.Item item(String key) {
        return new KeyPlan.Item(Keyring.keyId(key), Bytes.of(WrappedKey.wrap(keys.ring(), key, random)));
    }

    /** Makes a key the primary, with which all agents encrypt. Every live agent must already have it. */
    public void use(int number) throws OperationException {
        SwarmKeys.Tally tally = tally(number);
        synchronized (keys) {
            requireKey(number);
            swarm.require(
                    tally,
                    /* despiteLostGroups= */ true,
                    held -> held.contains(number),
                    "these agents have not reported the key " + Keyring.formatId(number)
                            + ", and would be cut off: %s. Add it to their key files and run `murmur reload` there");
            KeyPlan before = currentPlan();
            List<Integer> numbers = Stream.concat(Stream.of(number), before.numbers().stream())
                    .distinct()
                    .toList();
            publishPlan(KeyPlan.of(numbers, before));
        }
        swarm.await(held -> held.indexOf(number) == 0);
    }

    /** Removes a key from all agents. It must not be any live agent's primary. */
    public void remove(int number) throws OperationException {
        SwarmKeys.Tally tally = tally(number);
        synchronized (keys) {
            requireKey(number);
            KeyPlan before = currentPlan();
            List<Integer> numbers =
                    before.numbers().stream().filter(other -> other != number).toList();
            swarm.require(
                    tally,
                    /* despiteLostGroups= */ false,
                    held -> !numbers.isEmpty()
                            && !held.isEmpty()
                            && numbers.contains(held.getFirst())
                            && held.contains(numbers.getFirst()),
                    "these agents encrypt with the key " + Keyring.formatId(number)
                            + " or have not reported their keys, and would be cut off: %s. Switch to another with `murmur keys use`");
            publishPlan(KeyPlan.of(numbers, before));
        }
        swarm.await(held -> !held.contains(number));
    }

    /** Returns this agent's keys as a successor of the swarm's newest plan. Throws if it could not apply that plan. */
    private KeyPlan currentPlan() throws OperationException {
        tick();
        KeyPlan newest = plan();
        if (newest != null && !newest.applyTo(keys.ring()).equals(keys.ring())) {
            throw new OperationException(
                    Reason.KEY_FILE,
                    "this agent could not apply the last key change: see its log, or use another agent");
        }
        return KeyPlan.of(keys.ring().keyIds(), newest);
    }

    private void requireCapacity() throws OperationException {
        if (keys.ring().keyIds().size() >= KeyPlan.KEYS_MAX) {
            throw new OperationException(
                    Reason.CUT, "the swarm has " + KeyPlan.KEYS_MAX + " keys already: remove one that is not in use");
        }
    }

    private void requireKey(int number) throws OperationException {
        tick();
        if (!keys.ring().keyIds().contains(number)) {
            String cause = node.troubles().reason(Trouble.KEYRING);
            throw new OperationException(
                    Reason.UNKNOWN_KEY,
                    "this agent has no key " + Keyring.formatId(number) + "; "
                            + (cause.isEmpty() ? "see `murmur keys`" : cause));
        }
    }

    private void requireFile() throws OperationException {
        if (source.keyFile(node.config()) == null) {
            throw new OperationException(
                    Reason.KEY_FILE,
                    "this agent's keys are in its configuration, where it cannot change them: move them to a"
                            + " security.keyFile, or use an agent that has one");
        }
    }

    /** Counts the swarm's keys once this agent's own are published. A gather takes time, so hold no lock. */
    private SwarmKeys.Tally tally(int number) throws OperationException {
        requireKey(number);
        publishKeys().exceptionally(rejected -> null).join();
        return swarm.tally(GatherRequest.SWARM);
    }

    private void publishPlan(KeyPlan plan) throws OperationException {
        Bytes value = new IssuedPlan(plan, permits.require("keys")).encode();
        try {
            Outcome outcome = publisher
                    .writeOnce(KeyEntries.PLAN, value, Lifetime.FOREVER)
                    .join();
            if (outcome instanceof Outcome.Rejected(WriteRejection reason)) {
                throw new OperationException(Reason.BUSY, "the agent cannot accept writes: " + reason);
            }
        } catch (CompletionException e) {
            throw new OperationException(Reason.BUSY, "the agent cannot accept writes: " + e.getCause());
        }
        tick();
    }

    /** Applies the newest plan and publishes this agent's key numbers. */
    @Override
    public void tick() {
        synchronized (keys) {
            if (entries.hasPlans()) {
                reportRefusal();
            }
            KeyPlan plan = plan();
            String problem = plan == null ? "" : adopt(plan);
            if (problem.isEmpty()) {
                node.troubles().clear(Trouble.KEYRING, "this agent has the swarm's keys again");
            } else {
                node.troubles().raise(Trouble.KEYRING, problem);
            }
            var _ = publishKeys();
        }
    }

    private CompletableFuture<@Nullable Outcome> publishKeys() {
        synchronized (keys) {
            List<Integer> numbers = keys.ring().keyIds();
            // A swarm that has only ever had one key needs no entry for each agent.
            boolean needed = plan() != null || numbers.size() > 1 || facts.current(FactNames.KEYS) != null;
            return needed
                    ? facts.publish(FactNames.KEYS, MemberFacts.encodeKeys(numbers))
                    : CompletableFuture.completedFuture(null);
        }
    }

    /**
     * Saves a plan's keys before using them, so that a restart cannot lose one. Returns what keeps the agent from
     * following the plan, or the empty string.
     */
    private String adopt(KeyPlan plan) {
        Keyring next = plan.applyTo(keys.ring());
        if (!next.equals(keys.ring())) {
            try {
                save(next);
            } catch (IOException e) {
                return "the swarm has changed its keys to " + text(next.keyIds())
                        + ", and this agent cannot save them: "
                        + (e instanceof FileSystemException ? e : e.getMessage())
                        + ". Copy the key file of an agent that has them, and run `murmur reload`";
            }
            keys.apply(node.config(), next);
            LOG.log(Logger.Level.INFO, "the swarm has changed its keys: this agent now has {0}", text(next.keyIds()));
        }
        List<Integer> lacking = plan.lacking(next);
        return lacking.isEmpty()
                ? ""
                : "this agent lacks the swarm's key " + text(lacking)
                        + ": copy the key file of an agent that has it, and run `murmur reload`";
    }

    /**
     * Takes the keys that an issuer has delivered, if this agent lacks their primary. An issuer that was off itself may
     * deliver a key that the swarm has retired, and that changes nothing. Returns whether the keys have changed.
     */
    public boolean receive(List<String> delivered) {
        synchronized (keys) {
            Keyring next = Keyring.of(node.config().swarm().id(), delivered);
            int primary = next.keyIds().getFirst();
            if (keys.knows(delivered.getFirst())
                    || entries.plans().stream()
                            .filter(permits::allows)
                            .limit(1)
                            .anyMatch(newest -> newest.value().plan().retired().contains(primary))) {
                return false;
            }
            try {
                save(next);
            } catch (IOException e) {
                // Without the keys the agent is of no use, and it can ask again after a restart.
                LOG.log(Logger.Level.WARNING, "cannot save the keys that an issuer has delivered: " + e.getMessage());
            }
            keys.apply(node.config(), next, true);
            LOG.log(Logger.Level.INFO, "an issuer has delivered the keys {0}", text(next.keyIds()));
            return true;
        }
    }

    private void save(Keyring next) throws IOException {
        KeyFile file = source.keyFile(node.config());
        if (file == null && node.config().ephemeral()) {
            return; // it will not start again
        }
        if (file == null) {
            throw new IOException("it has no security.keyFile");
        }
        List<String> saved = file.read();
        if (saved.equals(next.encoded())) {
            return;
        }
        if (!saved.equals(keys.ring().encoded())) {
            throw new IOException("its file has changed since the agent read it");
        }
        file.write(next.encoded());
    }

    private static String text(List<Integer> numbers) {
        return numbers.stream().map(Keyring::formatId).collect(Collectors.joining(", "));
    }
}
