package io.murmur.sidecar.cli.authority;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.MemberPages;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.cli.base.StepTimeout;
import io.murmur.sidecar.feature.admission.AdmissionDocuments.RevocationsDocument;
import io.murmur.sidecar.feature.authority.AuthorityDocuments.AuthorityDocument;
import io.murmur.sidecar.feature.authority.AuthorityDocuments.AuthoritySetDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.AuthorityPlan;
import io.murmur.sidecar.trust.authority.SwarmFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Keeps no state: the keys that the agent trusts show which step is next. */
@Command(
        name = "rotate",
        description = {
            "Replace the authority of a running swarm, through any one agent.",
            "The new key signs the revocations, voters, delegations and passports again. Once all agents have"
                    + " theirs, the old key is retired. Exits with 1 if a step is not confirmed in time, or a lasting"
                    + " member stays dead. After that or an interruption, run it again."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur ca rotate --key authority.key --new next.key",
            "  murmur ca rotate --former old/authority.pub --new authority.key"
        })
public final class RotateAuthorityCommand extends ApiCommand {
    private static final int DEAD_MAX = 20;
    private static final String AGAIN = "The swarm keeps working; see `murmur health` at these agents, and run this"
            + " command again. With --force it goes on without them";

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description =
                    "The old authority's secret key, which is not sent (default: ./" + SigningCommand.KEY_FILE + ").")
    private Path oldFile = Path.of(SigningCommand.KEY_FILE);

    @Option(
            names = "--former",
            paramLabel = "FILE",
            description = "The old authority's public key, in place of --key if the agents have the new one first.")
    private @Nullable Path formerFile;

    @Option(
            names = "--new",
            required = true,
            paramLabel = "FILE",
            description = "The new authority's secret key. If it does not exist, it is generated, with its public key"
                    + " beside it.")
    private Path newFile = Path.of("");

    @Option(
            names = "--keep-old",
            description = "Do not retire the old key yet, so that agents that are off can still return.")
    private boolean keepOld;

    @Option(
            names = "--force",
            description =
                    "Go on without dead members, and when a step times out. This cuts off the agents that have not confirmed it,"
                            + " which must be fewer than half of the live ones.")
    private boolean force;

    @Mixin
    private final StepTimeout steps = new StepTimeout();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var _ = steps.timeout();
        Authority old = formerFile == null ? SigningCommand.authority(oldFile) : null;
        Bytes former = old != null ? old.publicKey() : SwarmFile.AUTHORITY.read(Objects.requireNonNull(formerFile));
        boolean isFirst = trusted().getFirst().equals(former);
        if (isFirst && old == null) {
            throw Failure.negative(
                    "the old key is still the current one. Pass its secret key with --key, or put the new public key"
                            + " before it in security.authority at every agent");
        }
        var _ = awaitAll(former);
        Authority successor = successor(isFirst, former);
        Bytes next = successor.publicKey();
        if (isFirst && old != null) {
            saveFormer(old);
            order(old, List.of(former, next));
            awaitTrust(next);
            order(old, List.of(next, former));
        } else if (trusted().size() > 1) {
            awaitTrust(next);
        }
        // An agent that returns during the wait may bring revocations, and lacks its new passport.
        do {
            carryOver(former, successor);
        } while (awaitAll(former));
        if (!keepOld) {
            order(successor, List.of(next));
            await(
                    _ -> true,
                    () -> obstacle(set -> set.authorities().contains(id(former)) ? "trusting the old key" : ""));
        }
        show(client().get("/v1/authority"), AuthorityDocument.class, (_, out) -> conclude(former, out));
        return 0;
    }

    /** Generates the key only for a replacement that starts now, so that a mistyped name cannot start another. */
    private Authority successor(boolean isFirst, Bytes former) throws IOException {
        List<Bytes> keys = trusted();
        if (Files.notExists(newFile) && isFirst && keys.size() == 1) {
            Path publicKey =
                    newFile.resolveSibling(newFile.getFileName().toString().replaceFirst("\\.key$", "") + ".pub");
            try {
                CaInitCommand.generate(newFile, publicKey);
            } catch (FileAlreadyExistsException e) {
                throw Failure.negative(e.getFile() + " already exists and is left unchanged: choose another --new");
            }
            say("wrote " + newFile + ", which is secret: keep it offline, with a backup. Verifiers need " + publicKey);
        }
        if (Files.notExists(newFile)) {
            throw Failure.misuse("there is no key " + newFile
                    + ", and a replacement has begun: pass its new key with --new. The agent" + " trusts "
                    + keys.stream().map(RotateAuthorityCommand::id).collect(Collectors.joining(" and ")));
        }
        Authority successor = SigningCommand.authority(newFile);
        Bytes next = successor.publicKey();
        if (next.equals(former)) {
            throw Failure.misuse("the new key is the old one");
        }
        if (keys.size() > AuthorityPlan.KEYS_MAX) {
            throw Failure.negative("the agent trusts more than two keys: remove the others from security.authority");
        }
        if (!isFirst && !(keys.getFirst().equals(next) && List.of(next, former).containsAll(keys))) {
            throw Failure.negative("the agent trusts "
                    + keys.stream().map(RotateAuthorityCommand::id).collect(Collectors.joining(" and "))
                    + ", but the old key is " + id(former) + " and the new one " + id(next));
        }
        return successor;
    }

    /** Saved proofs need the old key, which the agents overwrite, and its retirements, which they forget. */
    private void saveFormer(Authority old) {
        Path keys = formerFile(old.publicKey(), ".pub");
        Path list = formerFile(old.publicKey(), ".revocations");
        OutputFile.write(keys, old.publicKeys());
        RevocationsDocument revocations = client().get("/v1/revocations", RevocationsDocument.class);
        OutputFile.write(list, revocations.file());
        say("saved " + keys + " and " + list);
    }

    /**
     * Waits for the agents that the retirement would shut out, because only they may hold some revocation. Returns
     * whether there were any.
     */
    private boolean awaitAll(Bytes former) throws IOException, InterruptedException {
        boolean waits = !keepOld && !force && trusted().contains(former) && !absent().isEmpty();
        if (waits) {
            steps.await(
                    this,
                    "The old key is still trusted. Reconnect the agents, or `murmur forget` those that are gone for"
                            + " good. --keep-old goes on and lets them return, and --force shuts them out",
                    this::absent);
        }
        return waits;
    }

    /** Says who may be behind a partition; empty if nobody is. */
    private String absent() {
        RevocationsDocument list = client().get("/v1/revocations", RevocationsDocument.class);
        Set<String> removed = new HashSet<>(list.retiredIds());
        list.revocations().stream().filter(each -> !each.renewed()).forEach(each -> removed.add(each.agentId()));
        String dead = new MemberPages(client(), "&status=dead", Duration.ZERO)
                .readAll(Integer.MAX_VALUE).members().stream()
                        .filter(each -> !each.isEphemeral() && !removed.contains(each.id()))
                        .limit(DEAD_MAX)
                        .map(each -> Display.line(each.name().isEmpty() ? each.id() : each.name()))
                        .collect(Collectors.joining(", "));
        if (!dead.isEmpty()) {
            return "these members are dead: " + dead;
        }
        return list.partial() ? "this agent's list of revocations is partial" : "";
    }

    private Path formerFile(Bytes former, String suffix) {
        return output("authority-" + id(former) + suffix);
    }

    /** Returns where to save a file without secrets. The new key may be in a read-only directory, as a mounted secret is. */
    private Path output(String name) {
        return Stream.of(newFile.resolveSibling(name), Path.of(name))
                .filter(file -> Files.isWritable(file.toAbsolutePath().resolveSibling(".")))
                .findFirst()
                .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir"), name));
    }

    /** Has the agents trust other keys, and waits until this agent does. */
    private void order(Authority current, List<Bytes> after) throws IOException, InterruptedException {
        List<Bytes> before = trusted();
        if (before.equals(after)) {
            return;
        }
        byte[] plan = SwarmFile.AUTHORITY_PLAN.text(current.plan(before, after)).getBytes(StandardCharsets.UTF_8);
        steps.await(this, "Run this command again", () -> {
            var _ = client().post("/v1/authority/plans", plan);
            return "";
        });
        steps.await(
                this,
                "See `murmur health`",
                () -> trusted().equals(after) ? "" : "this agent has not changed its security.authority");
    }

    /** Nothing may carry the new signature until every agent accepts it. */
    private void awaitTrust(Bytes next) throws IOException, InterruptedException {
        Predicate<AuthoritySetDocument> trusts = set -> set.authorities().contains(id(next));
        await(trusts, () -> obstacle(set -> trusts.test(set) ? "" : "without the new key"));
        say("the agents trust the new authority " + id(next));
    }

    private void carryOver(Bytes former, Authority successor) throws IOException, InterruptedException {
        CarryOver carry = new CarryOver(client(), former, successor, votersFile(), this::say);
        String next = id(successor.publicKey());
        Predicate<AuthoritySetDocument> survives =
                set -> set.authorities().indexOf(next) == 0 && !set.pending().contains("passport");
        await(survives, () -> {
            if (carry.run()) {
                return "the new signatures are on their way";
            }
            List<IssuerDocument> issuers = carry.formerIssuers();
            if (!issuers.isEmpty()) {
                return "issuer " + issuers.getFirst().id() + " has not saved its new delegation";
            }
            return obstacle(set -> set.authorities().indexOf(next) > 0
                            || set.authorities().equals(List.of(id(former)))
                    ? "with the old key first"
                    : set.pending().isEmpty() ? "" : "with the old key's " + String.join(" and ", set.pending()));
        });
    }

    /** @param survives whether agents stay members if the command goes on now */
    private void await(Predicate<AuthoritySetDocument> survives, StepTimeout.Attempt attempt)
            throws IOException, InterruptedException {
        if (!force) {
            steps.await(this, AGAIN, attempt);
            return;
        }
        String obstacle = steps.obstacleAfterWaiting(this, attempt);
        if (obstacle.isEmpty()) {
            return;
        }
        // Too short a timeout, or a missing issuer, must not end the swarm.
        int lead = swarm().sets().stream()
                .mapToInt(set -> survives.test(set) ? set.agents() : -set.agents())
                .sum();
        if (lead <= 0) {
            throw Failure.negative("not even --force cuts off half of the live agents or more: " + obstacle);
        }
        warn("going on despite: " + Display.line(obstacle));
    }

    private AuthorityDocument swarm() {
        return client().get("/v1/authority", AuthorityDocument.class);
    }

    /** Returns the live agents that lag behind, as {@code lag} describes them, or that the count is partial. */
    private String obstacle(Function<AuthoritySetDocument, String> lag) {
        AuthorityDocument swarm = swarm();
        Stream<String> lagging = swarm.sets().stream()
                .filter(set -> !lag.apply(set).isEmpty())
                .map(set -> set.example()
                        + (set.agents() > 1 ? " and " + (set.agents() - 1) + " more " : " ")
                        + lag.apply(set)
                        + (set.authorities().isEmpty() ? " (not reported)" : ""));
        Stream<String> partial = swarm.coverage().partial()
                ? Stream.of("the count is partial: " + swarm.coverage().explanation())
                : Stream.empty();
        return Stream.concat(lagging, partial).collect(Collectors.joining("; "));
    }

    /** Returns the keys that the agent trusts, the current one first. */
    private List<Bytes> trusted() {
        return client().get("/v1/authority?group=true", AuthorityDocument.class).keys().stream()
                .map(key -> Bytes.of(HexFormat.of().parseHex(key)))
                .toList();
    }

    private void conclude(Bytes former, PrintWriter out) {
        out.println(
                trusted().contains(former)
                        ? "the old key " + id(former) + " is still trusted. To retire it, repeat without --keep-old"
                        : "the old key " + id(former)
                                + " is retired. An agent that was off needs `murmur join --again`, or a new passport");
        String absent = absent();
        if (!absent.isEmpty()) {
            out.println("some agents may have missed it: " + absent);
        }
        out.println(
                "join tokens and their ephemeral members have ended: create new ones with `murmur invite`. Sign rolls and attestations again");
        String saved = Stream.<@Nullable Path>of(
                        formerFile, formerFile(former, ".pub"), formerFile(former, ".revocations"))
                .filter(file -> file != null && Files.exists(file))
                .map(String::valueOf)
                .collect(Collectors.joining(" and "));
        out.println(
                "to verify earlier proofs and certificates, keep " + (saved.isEmpty() ? "the old public key" : saved));
        out.println(
                "revocations since the first run are only in new lists: give `murmur verify` both lists and both keys");
        if (Files.exists(votersFile())) {
            out.println("to replace voters, pass " + votersFile() + " to `murmur ca found --after`");
        }
    }

    private Path votersFile() {
        return output(newFile.getFileName() + ".epoch");
    }

    private static String id(Bytes key) {
        return Display.id(key);
    }
}
