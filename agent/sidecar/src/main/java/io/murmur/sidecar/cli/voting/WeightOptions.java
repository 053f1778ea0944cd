package io.murmur.sidecar.cli.voting;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Support;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.factor.FactorRule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code murmur ca found} that select the weight rule. */
final class WeightOptions {
    /** Long enough to carry a file to an offline authority. An older statement may predate a downgrade. */
    private static final Duration SUPPORT_VALIDITY = Duration.ofDays(7);

    @Option(
            names = "--weights",
            paramLabel = "RULE",
            description = "balanced: 40 %% by stake, 40 %% by honesty, 20 %% by presence, capped for each principal;"
                    + " stake: by stake alone; factors: by stake, less deductions for conduct"
                    + " (default: balanced, and with --factor factors).")
    private @Nullable WeightRule rule;

    @Option(
            names = "--factor",
            paramLabel = "NAME=PERCENT[:HALF-LIFE]",
            split = ",",
            hideParamSyntax = true,
            description =
                    "How much of a voter's weight depends on presence, speed, participation, agreement, proposals,"
                            + " accuracy, tenure or honesty, such as presence=20:7d. Repeat it for each factor.")
    private List<String> factors = new ArrayList<>();

    @Option(
            names = "--support",
            paramLabel = "FILE",
            description = "The output of `murmur voters --support FILE`, which a rule with factors needs.")
    private @Nullable Path support;

    WeightRule rule() {
        return rule != null ? rule : factors.isEmpty() ? WeightRule.BALANCED : WeightRule.FACTORS;
    }

    FactorRule factors() {
        if (rule() != WeightRule.FACTORS) {
            if (!factors.isEmpty() || support != null) {
                throw Failure.misuse("--factor and --support apply only to --weights factors");
            }
            return FactorRule.NONE;
        }
        try {
            return factors.isEmpty() ? FactorRule.DEFAULT : FactorRule.parse(factors);
        } catch (IllegalArgumentException e) {
            throw Failure.misuse("--factor: " + e.getMessage());
        }
    }

    /** Refuses a rule with factors unless each voter supports it, or already votes under one. */
    void requireSupport(List<Passport> voters, @Nullable Epoch previous) throws SwarmFileException {
        if (rule() != WeightRule.FACTORS) {
            return;
        }
        Set<Bytes> supporters = supporters();
        if (previous != null && previous.rule() == WeightRule.FACTORS) {
            previous.voters().forEach(voter -> supporters.add(voter.key()));
        }
        List<String> missing = voters.stream()
                .filter(voter -> !supporters.contains(voter.key()))
                .map(voter -> Display.line(voter.name()) + " (" + Display.id(voter.key()) + ")")
                .toList();
        if (!missing.isEmpty()) {
            throw Failure.negative("no support for factors in the last " + SUPPORT_VALIDITY.toDays() + " days from "
                    + String.join(", ", missing)
                    + ": start them, run `murmur voters --support FILE`, and pass that file as --support");
        }
    }

    private Set<Bytes> supporters() throws SwarmFileException {
        List<Support> statements = support == null ? List.of() : SwarmFile.SUPPORT.read(support);
        long oldestMillis = System.currentTimeMillis() - SUPPORT_VALIDITY.toMillis();
        return statements.stream()
                .filter(each -> each.millis() > oldestMillis && each.isAuthentic(new VoteSignatures(), new Hasher()))
                .map(Support::key)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
