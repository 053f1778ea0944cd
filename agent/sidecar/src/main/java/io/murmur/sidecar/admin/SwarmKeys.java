package io.murmur.sidecar.admin;

import io.murmur.hierarchical.group.Census;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.admin.OperationException.Reason;
import io.murmur.sidecar.node.Counted;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.security.KeyFile;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.security.WrappedKey;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes the keys of a swarm while it runs. An operator tells one agent, which tells the others a {@link KeyPlan}. Each agent
 * writes the keys of the plan into its own key file before it uses them, and says which keys it has. A step that would cut off
 * any live agent is refused. For any thread.
 */
public final class SwarmKeys {
    private static final Logger LOG = System.getLogger(SwarmKeys.class.getName());

    /** The time that a step may take until the answer names the agents that are still missing. */
    private static final long PATIENCE_MILLIS = 5_000;

    private final Node node;
    private final ConfigSource source;
    private final LiveKeys keys;
    private final KeyEntries entries;
    private final SecureRandom random = new SecureRandom();
    private CompletableFuture<?> telling = CompletableFuture.completedFuture(null);
    private String complaint = "";

    public SwarmKeys(ConfigSource source, LiveKeys keys, KeyEntries entries) {
        this.node = keys.node();
        this.source = source;
        this.keys = keys;
        this.entries = entries;
        entries.learn(node.view().state());
    }

    /**
     * An agent and its keys.
     *
     * @param numbers of its keys, of which the first seals; empty if it has not said them
     */
    public record Holder(Member member, List<Integer> numbers) {}

    /** Returns the keys that this agent uses now. */
    public Keyring ring() {
        return keys.ring();
    }

    // --- what an operator asks for ---------------------------------------------------------------------------------

    /** Returns all members that have not left, with the keys that they have. This agent is the first. */
    public List<Holder> holders() {
        List<Holder> holders = new ArrayList<>();
        long self = node.self().id();
        holders.add(new Holder(node.self(), keys.ring().numbers()));
        node.view().roster().forEach(member -> {
            if (member.id() != self && member.status() != Status.LEFT) {
                holders.add(new Holder(member, entries.heldBy(member.id())));
            }
        });
        return holders;
    }

    /** Makes a new key and gives it to all agents. Returns its number. */
    public int add() throws OperationException {
        int number;
        synchronized (keys) {
            requireFile();
            requireRoom();
            KeyPlan before = before();
            String key = Keyring.generate(random);
            while (before.known().contains(Keyring.number(key))) {
                key = Keyring.generate(random);
            }
            number = Keyring.number(key);
            tell(before.plus(item(key)));
        }
        awaitAll(held -> held.contains(number));
        return number;
    }

    /** Gives all agents a key that this one has in its file. */
    public void share(int number) throws OperationException {
        synchronized (keys) {
            requireKey(number);
            KeyPlan before = before();
            List<Integer> others =
                    before.numbers().stream().filter(other -> other != number).toList();
            String key = keys.ring().only(List.of(number)).encoded().getFirst();
            if (others.isEmpty() || keys.ring().numbers().getFirst() == number) {
                throw new OperationException(
                        Reason.CUT, "the agent seals with this key, so all others have it already");
            }
            tell(KeyPlan.of(others, before).plus(item(key)));
        }
        awaitAll(held -> held.contains(number));
    }

    private KeyPlan.Item item(String key) {
        return new KeyPlan.Item(Keyring.number(key), Bytes.of(WrappedKey.seal(keys.ring(), key, random)));
    }

    /** Has all agents seal with a key that all of them have. */
    public void use(int number) throws OperationException {
        synchronized (keys) {
            requireKey(number);
            require(
                    held -> held.contains(number),
                    "these agents do not say that they have the key " + Keyring.text(number)
                            + ", and would be cut off: %s. Put it into their key files, then `murmur reload` there");
            KeyPlan before = before();
            List<Integer> numbers = Stream.concat(Stream.of(number), before.numbers().stream())
                    .distinct()
                    .toList();
            tell(KeyPlan.of(numbers, before));
        }
        awaitAll(held -> held.indexOf(number) == 0);
    }

    /** Has all agents forget a key with which none of them seals. */
    public void remove(int number) throws OperationException {
        synchronized (keys) {
            requireKey(number);
            KeyPlan before = before();
            List<Integer> numbers =
                    before.numbers().stream().filter(other -> other != number).toList();
            require(
                    held -> !numbers.isEmpty()
                            && !held.isEmpty()
                            && numbers.contains(held.getFirst())
                            && held.contains(numbers.getFirst()),
                    "these agents seal with the key " + Keyring.text(number)
                            + " or do not say with which, and would be cut off: %s. `murmur keys use` gives them another");
            tell(KeyPlan.of(numbers, before));
        }
        awaitAll(held -> !held.contains(number));
    }

    /** Returns a plan with the keys that this agent has, after the newest plan of the swarm, which it must have followed. */
    private KeyPlan before() throws OperationException {
        look();
        KeyEntries.Told told = entries.plan();
        if (told != null && !told.plan().follow(keys.ring()).equals(keys.ring())) {
            throw new OperationException(
                    Reason.KEY_FILE,
                    "this agent could not take the last change of keys: see its log, or ask another agent");
        }
        return KeyPlan.of(keys.ring().numbers(), told == null ? null : told.plan());
    }

    private void requireRoom() throws OperationException {
        if (keys.ring().numbers().size() >= KeyPlan.KEYS_MAX) {
            throw new OperationException(
                    Reason.CUT, "the swarm has " + KeyPlan.KEYS_MAX + " keys already: remove one that is not in use");
        }
    }

    private void requireKey(int number) throws OperationException {
        look();
        if (!keys.ring().numbers().contains(number)) {
            throw new OperationException(
                    Reason.UNKNOWN_KEY, "this agent has no key " + Keyring.text(number) + "; see `murmur keys`");
        }
    }

    private void requireFile() throws OperationException {
        if (source.keyFile(node.config()) == null) {
            throw new OperationException(
                    Reason.KEY_FILE,
                    "this agent's keys are in its configuration, where it cannot change them: put them into a"
                            + " security.keyFile, or ask an agent that has one");
        }
    }

    /** Throws unless the keys of every live agent are as wanted. */
    private void require(Predicate<List<Integer>> wanted, String why) throws OperationException {
        String missing = missing(wanted);
        if (!missing.isEmpty()) {
            throw new OperationException(Reason.CUT, why.formatted(missing));
        }
        if (node.config().hierarchical()) {
            long other = entries.others(wanted, owner -> node.view().roster().find(owner) != null);
            if (other > 0) {
                throw new OperationException(
                        Reason.CUT, why.formatted(other + " of other groups, some of which may be gone"));
            }
            long live = count();
            long said = entries.count(wanted);
            if (said < live) {
                throw new OperationException(
                        Reason.CUT,
                        why.formatted("some of other groups, since only " + said + " of " + live + " agents say so"));
            }
        }
    }

    /** Returns the names of the live members that this agent knows whose keys are not as wanted. */
    private String missing(Predicate<List<Integer>> wanted) {
        return holders().stream()
                .filter(holder -> holder.member().status().live() && !wanted.test(holder.numbers()))
                .map(holder -> holder.member().name())
                .collect(Collectors.joining(", "));
    }

    /** Counts a swarm with groups, of which an agent knows only the members of its own. */
    private int count() throws OperationException {
        Counted counted = node.count()
                .completeOnTimeout(new Counted.Unanswered(), PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        if (counted instanceof Counted.Answered(Census census) && !census.partial()) {
            return census.summary().live();
        }
        throw new OperationException(
                Reason.BUSY, "no leader knows how many agents there are; try again a little later");
    }

    private void tell(KeyPlan plan) throws OperationException {
        try {
            Outcome outcome = node.put(KeyEntries.planKey(node.writer()), plan.encode(), Scope.SWARM)
                    .join();
            if (outcome instanceof Outcome.Refused(Refusal reason)) {
                throw new OperationException(Reason.BUSY, "the agent takes no writes now: " + reason);
            }
        } catch (CompletionException e) {
            throw new OperationException(Reason.BUSY, "the agent takes no writes now: " + e.getCause());
        }
        look();
    }

    /** Waits until the keys of every live agent are as wanted, or too long. The answer shows what is missing. */
    private void awaitAll(Predicate<List<Integer>> wanted) {
        try {
            entries.await(() -> missing(wanted).isEmpty(), PATIENCE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    // --- what every agent does -------------------------------------------------------------------------------------

    /** Follows the newest plan, and says which keys the agent has. Call it about once a second. */
    public void look() {
        synchronized (keys) {
            KeyEntries.Told told = entries.plan();
            if (told != null) {
                follow(told.plan().follow(keys.ring()));
            }
            List<Integer> numbers = keys.ring().numbers();
            boolean said = !entries.heldBy(node.self().id()).isEmpty();
            if ((told != null || numbers.size() > 1 || said)
                    && telling.isDone()
                    && !numbers.equals(entries.heldBy(node.self().id()))) {
                // a write that is refused now is made at the next look
                telling = node.put(KeyEntries.heldKey(node.writer()), KeyEntries.encode(numbers), Scope.SWARM);
            }
        }
    }

    /** Saves the keys, then uses them. A key that is not on the disk would be missing after the next start. */
    private void follow(Keyring next) {
        if (next.equals(keys.ring())) {
            return;
        }
        try {
            save(next);
        } catch (IOException e) {
            complain("the swarm changes its keys to " + text(next) + ", and this agent cannot save them: " + e
                    + ". Change them by hand, then `murmur reload`");
            return;
        }
        keys.take(node.config(), next);
        complaint = "";
        LOG.log(Logger.Level.INFO, "the swarm changes its keys: this agent now has {0}", text(next));
    }

    private void save(Keyring next) throws IOException {
        KeyFile file = source.keyFile(node.config());
        if (file == null) {
            throw new NoSuchFileException("security.keyFile");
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

    private void complain(String why) {
        if (!why.equals(complaint)) {
            complaint = why;
            LOG.log(Logger.Level.WARNING, why);
        }
    }

    private static String text(Keyring ring) {
        return ring.numbers().stream().map(Keyring::text).collect(Collectors.joining(", "));
    }
}
