package io.murmur.sidecar.admin;

import io.murmur.hierarchical.group.Census;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.admin.OperationException.Reason;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.node.Counted;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.publish.Publisher;
import io.murmur.sidecar.security.KeyFile;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.security.WrappedKey;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.FileSystemException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rotates the keys of a running swarm. The agent that receives an operator's request publishes a {@link KeyPlan}. Every
 * agent saves the plan's keys to its key file, starts using them, and publishes their numbers. A step that would cut
 * off a live agent is rejected. Thread-safe.
 */
public final class KeyRotation implements Feature {
    private static final Logger LOG = System.getLogger(KeyRotation.class.getName());

    /** How long a step waits for all agents. The response then shows which ones lag behind. */
    private static final long STEP_TIMEOUT_MILLIS = 5_000;

    private final Node node;
    private final ConfigSource source;
    private final ActiveKeys keys;
    private final KeyEntries entries;
    private final SecureRandom random = new SecureRandom();
    private final Publisher publisher;
    private String lastWarning = "";

    public KeyRotation(ConfigSource source, ActiveKeys keys, KeyEntries entries) {
        this.node = keys.node();
        this.source = source;
        this.keys = keys;
        this.entries = entries;
        this.publisher = new Publisher(node);
        entries.restore(node.view().state());
    }

    /**
     * An agent and its keys.
     *
     * @param numbers its key numbers, primary first; empty if it has not published them
     */
    public record Holder(Member member, List<Integer> numbers) {}

    /** Returns this agent's current keyring. */
    public Keyring ring() {
        return keys.ring();
    }

    /** Returns all members that have not left and their keys, starting with this agent. */
    public List<Holder> holders() {
        List<Holder> holders = new ArrayList<>();
        long self = node.self().id();
        holders.add(new Holder(node.self(), keys.ring().keyIds()));
        node.view().roster().forEach(member -> {
            if (member.id() != self && member.status() != Status.LEFT) {
                holders.add(new Holder(member, entries.heldBy(member.id())));
            }
        });
        return holders;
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
        awaitAll(held -> held.contains(number));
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
        awaitAll(held -> held.contains(number));
    }

    private KeyPlan.Item item(String key) {
        return new KeyPlan.Item(Keyring.keyId(key), Bytes.of(WrappedKey.wrap(keys.ring(), key, random)));
    }

    /** Makes a key the primary, with which all agents encrypt. Every live agent must already have it. */
    public void use(int number) throws OperationException {
        synchronized (keys) {
            requireKey(number);
            require(
                    held -> held.contains(number),
                    "these agents have not reported the key " + Keyring.formatId(number)
                            + ", and would be cut off: %s. Add it to their key files and run `murmur reload` there");
            KeyPlan before = currentPlan();
            List<Integer> numbers = Stream.concat(Stream.of(number), before.numbers().stream())
                    .distinct()
                    .toList();
            publishPlan(KeyPlan.of(numbers, before));
        }
        awaitAll(held -> held.indexOf(number) == 0);
    }

    /** Removes a key from all agents. It must not be any live agent's primary. */
    public void remove(int number) throws OperationException {
        synchronized (keys) {
            requireKey(number);
            KeyPlan before = currentPlan();
            List<Integer> numbers =
                    before.numbers().stream().filter(other -> other != number).toList();
            require(
                    held -> !numbers.isEmpty()
                            && !held.isEmpty()
                            && numbers.contains(held.getFirst())
                            && held.contains(numbers.getFirst()),
                    "these agents encrypt with the key " + Keyring.formatId(number)
                            + " or have not reported their keys, and would be cut off: %s. Switch to another with `murmur keys use`");
            publishPlan(KeyPlan.of(numbers, before));
        }
        awaitAll(held -> !held.contains(number));
    }

    /** Returns this agent's keys as a successor of the swarm's newest plan. Throws if it could not apply that plan. */
    private KeyPlan currentPlan() throws OperationException {
        tick();
        KeyPlan newest = entries.plan();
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
            throw new OperationException(
                    Reason.UNKNOWN_KEY, "this agent has no key " + Keyring.formatId(number) + "; see `murmur keys`");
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

    /** Throws unless the keys of every live agent match. {@code why} is a format for the agents that do not. */
    private void require(Predicate<List<Integer>> wanted, String why) throws OperationException {
        String missing = missing(wanted);
        if (!missing.isEmpty()) {
            throw new OperationException(Reason.CUT, why.formatted(missing));
        }
        if (node.config().hierarchical()) {
            long other = entries.count(owner -> node.view().roster().find(owner) == null, wanted.negate());
            if (other > 0) {
                throw new OperationException(
                        Reason.CUT, why.formatted(other + " of other groups, some of which may be gone"));
            }
            long live = count();
            long matching = entries.count(_ -> true, wanted);
            if (matching < live) {
                throw new OperationException(
                        Reason.CUT,
                        why.formatted("some of other groups, since only " + matching + " of " + live
                                + " agents have reported matching keys"));
            }
        }
    }

    /** Returns the names of the live members whose keys do not match. */
    private String missing(Predicate<List<Integer>> wanted) {
        return holders().stream()
                .filter(holder -> holder.member().status().live() && !wanted.test(holder.numbers()))
                .map(holder -> holder.member().name())
                .collect(Collectors.joining(", "));
    }

    /** Counts the live agents of a tree, where the roster covers only this agent's group. */
    private int count() throws OperationException {
        Counted counted = node.count()
                .completeOnTimeout(new Counted.Unanswered(), STEP_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        if (counted instanceof Counted.Answered(Census census) && !census.partial()) {
            return census.summary().live();
        }
        throw new OperationException(Reason.BUSY, "no leader knows how many agents there are; retry shortly");
    }

    private void publishPlan(KeyPlan plan) throws OperationException {
        try {
            Outcome outcome = publisher
                    .writeOnce(KeyEntries.PLAN, Bytes.of(plan.encode()), Lifetime.FOREVER)
                    .join();
            if (outcome instanceof Outcome.Rejected(WriteRejection reason)) {
                throw new OperationException(Reason.BUSY, "the agent cannot accept writes: " + reason);
            }
        } catch (CompletionException e) {
            throw new OperationException(Reason.BUSY, "the agent cannot accept writes: " + e.getCause());
        }
        tick();
    }

    /** Waits until the keys of every live member match, or until the timeout. */
    private void awaitAll(Predicate<List<Integer>> wanted) {
        try {
            entries.await(() -> missing(wanted).isEmpty(), STEP_TIMEOUT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Applies the newest plan and publishes this agent's key numbers. */
    @Override
    public void tick() {
        synchronized (keys) {
            KeyPlan plan = entries.plan();
            if (plan != null) {
                adopt(plan.applyTo(keys.ring()));
            }
            List<Integer> numbers = keys.ring().keyIds();
            // A swarm that has only ever had one key needs no entry for each agent.
            if (plan != null
                    || numbers.size() > 1
                    || !entries.heldBy(node.self().id()).isEmpty()) {
                var _ = publisher.publish(KeyEntries.HELD, KeyEntries.encode(numbers), Lifetime.FOREVER);
            }
        }
    }

    /** Saves the keys before using them, so that a restart cannot lose one. */
    private void adopt(Keyring next) {
        if (next.equals(keys.ring())) {
            return;
        }
        try {
            save(next);
        } catch (IOException e) {
            warnOnce("the swarm has changed its keys to " + text(next) + ", and this agent cannot save them: "
                    + (e instanceof FileSystemException ? e : e.getMessage())
                    + ". Change them by hand and run `murmur reload`");
            return;
        }
        keys.apply(node.config(), next);
        lastWarning = "";
        LOG.log(Logger.Level.INFO, "the swarm has changed its keys: this agent now has {0}", text(next));
    }

    private void save(Keyring next) throws IOException {
        KeyFile file = source.keyFile(node.config());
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

    private void warnOnce(String why) {
        if (!why.equals(lastWarning)) {
            lastWarning = why;
            LOG.log(Logger.Level.WARNING, why);
        }
    }

    private static String text(Keyring ring) {
        return ring.keyIds().stream().map(Keyring::formatId).collect(Collectors.joining(", "));
    }
}
