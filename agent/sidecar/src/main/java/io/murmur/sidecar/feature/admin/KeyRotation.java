package io.murmur.sidecar.feature.admin;

import io.murmur.hierarchical.keys.KeyPlan;
import io.murmur.hierarchical.keys.KeyPlanner;
import io.murmur.hierarchical.keys.KeyStep;
import io.murmur.hierarchical.keys.Rotation;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.identity.Revocation;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.feature.admin.OperationException.Reason;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.publish.FactPublisher;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.KeyPermit;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.PlannedKeys;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.FileSystemException;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Hosts the kernel's key rotation. The agent that receives an operator's request publishes a {@link KeyPlan}. Every
 * agent saves the plan's keys to its key file, starts using them, and publishes their numbers. Thread-safe.
 */
public final class KeyRotation implements Feature {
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
                .filter(newest -> changesKeys(newest.value().plan()))
                .ifPresent(newest -> {
                    refused = newest.version();
                    node.refuse(newest.owner(), Refusal.KEY_CHANGE);
                });
    }

    private boolean changesKeys(KeyPlan plan) {
        return !PlannedKeys.apply(plan, keys.ring()).equals(keys.ring());
    }

    /** Generates a key, distributes it to all agents, and returns its number. */
    public int add() throws OperationException {
        requireFile();
        return take(KeyStep.Kind.ADD, Rotation.NO_KEY);
    }

    /** Distributes a key from this agent's key file to all agents. */
    public void share(int number) throws OperationException {
        var _ = take(KeyStep.Kind.SHARE, number);
    }

    /** Makes a key the primary, with which all agents encrypt. Every live agent must already have it. */
    public void use(int number) throws OperationException {
        var _ = take(KeyStep.Kind.USE, number);
    }

    /** Removes a key from all agents. It must not be any live agent's primary. */
    public void remove(int number) throws OperationException {
        var _ = take(KeyStep.Kind.REMOVE, number);
    }

    /** Publishes a step's plan, waits for the agents to follow it, and returns the number of its key. */
    private int take(KeyStep.Kind kind, int number) throws OperationException {
        tick();
        publishKeys().exceptionally(rejected -> null).join();
        SwarmKeys.Survey survey = swarm.survey(); // a gather takes time, so hold no lock
        KeyStep step;
        synchronized (keys) {
            tick();
            KeyPlan newest = plan();
            boolean adds = kind == KeyStep.Kind.ADD;
            Keyring secrets = adds ? PlannedKeys.plusNew(keys.ring(), newest, random) : keys.ring();
            step = new KeyStep(kind, adds ? secrets.keyIds().getLast() : number);
            KeyPlanner planner = new KeyPlanner(keys.ring().keyIds(), newest, survey.keys());
            KeyPlanner.Refusal refusal = planner.refusal(step);
            if (refusal != null) {
                throw explain(refusal, step, survey);
            }
            if (newest != null && changesKeys(newest)) {
                throw new OperationException(
                        Reason.KEY_FILE,
                        "this agent could not apply the last key change: see its log, or use another agent");
            }
            IssuedPlan next =
                    new IssuedPlan(planner.plan(step, PlannedKeys.wrapper(secrets, random)), permits.require("keys"));
            if (!next.plan().equals(newest)) {
                publish(next);
            }
        }
        swarm.await(step);
        return step.key();
    }

    private OperationException explain(KeyPlanner.Refusal refusal, KeyStep step, SwarmKeys.Survey survey) {
        String key = Keyring.formatId(step.key());
        String trouble = node.troubles().reason(Trouble.KEYRING);
        return switch (refusal) {
            case FULL ->
                new OperationException(
                        Reason.CUT,
                        "the swarm has " + KeyPlan.KEYS_MAX + " keys already: remove one that is not in use");
            case UNKNOWN_KEY ->
                new OperationException(
                        Reason.UNKNOWN_KEY,
                        "this agent has no key " + key + "; " + (trouble.isEmpty() ? "see `murmur keys`" : trouble));
            case SHARED_ALREADY ->
                new OperationException(Reason.CUT, "the agent encrypts with this key, so all others already have it");
            case CUTS_OFF -> {
                String names = survey.names(other -> step.cutsOff(keys.ring().keyIds(), other));
                yield new OperationException(
                        Reason.CUT,
                        step.kind() == KeyStep.Kind.USE
                                ? "these agents have not reported the key " + key + ", and would be cut off: " + names
                                        + ". Add it to their key files and run `murmur reload` there"
                                : "these agents encrypt with the key " + key
                                        + " or have not reported their keys, and would be cut off: " + names
                                        + ". Switch to another with `murmur keys use`");
            }
            case PARTIAL -> new OperationException(Reason.BUSY, swarm.whyPartial(survey.tally()));
        };
    }

    private void requireFile() throws OperationException {
        if (source.keyFile(node.config()) == null) {
            throw new OperationException(
                    Reason.KEY_FILE,
                    "this agent's keys are in its configuration, where it cannot change them: move them to a"
                            + " security.keyFile, or use an agent that has one");
        }
    }

    private void publish(IssuedPlan plan) throws OperationException {
        try {
            Outcome outcome = publisher
                    .writeOnce(KeyPlan.NAME, plan.encode(), Lifetime.FOREVER)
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
            View view = node.view(); // before the plan, which may arrive in between
            KeyPlan plan = plan();
            if (plan == null && !entries.hasPlans() && view.synchronised() && view.hasPeers()) {
                keys.onNoPlan();
            }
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
        keys.onPlan(plan);
        Keyring next = PlannedKeys.apply(plan, keys.ring());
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
        List<Integer> lacking = plan.lacking(next.keyIds());
        return lacking.isEmpty()
                ? ""
                : "this agent lacks the swarm's key " + text(lacking)
                        + ": copy the key file of an agent that has it, and run `murmur reload`";
    }

    /** Takes the keys that an issuer has delivered, if they are later ones. Returns whether the keys have changed. */
    public boolean receive(List<String> delivered) {
        synchronized (keys) {
            Keyring next = Keyring.of(node.config().swarm().id(), delivered);
            KeyPlan newest = entries.plans().stream()
                    .filter(permits::allows)
                    .findFirst()
                    .map(issued -> issued.value().plan())
                    .orElse(null);
            if (!keys.accepts(next, newest)) {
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
