package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VoterDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VotersDocument;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code murmur doctor} that names the voters that have left or died, or says that none may.
 *
 * @param lost whether the others hold no quorum; otherwise the line is a warning
 */
public record VoterCheck(String line, boolean lost) {
    public static final String FRAGILE = "if one voter loses its disk, nothing is decided until the swarm starts over"
            + " with a new authority. Four voters of equal weight tolerate that";

    private static final int NAMED_MAX = 5;

    /** Returns null if no voter is known to be absent, and one may be lost. */
    static @Nullable VoterCheck of(Client client) {
        VotersDocument known;
        try {
            known = client.get("/v1/voters", VotersDocument.class);
        } catch (Failure withoutAuthority) {
            return null;
        }
        List<VoterDocument> absent = known.voters().stream()
                .filter(voter -> Boolean.FALSE.equals(voter.reachable()) && !voter.revoked())
                .toList();
        if (absent.isEmpty()) {
            EpochDocument epoch = known.epoch();
            return epoch != null && epoch.failures() == 0 ? new VoterCheck("voters: " + FRAGILE, false) : null;
        }
        String names = absent.stream()
                .limit(NAMED_MAX)
                .map(voter -> voter.name() == null ? voter.id() : Display.line(voter.name()))
                .collect(Collectors.joining(", ", "", absent.size() > NAMED_MAX ? " and others" : ""));
        boolean lost = Boolean.FALSE.equals(known.hasQuorum());
        return new VoterCheck(
                "voters: " + absent.size() + " of " + known.voters().size() + (absent.size() == 1 ? " is" : " are")
                        + " absent (" + names + ")"
                        + (lost
                                ? ", so nothing is decided. Restart or reconnect each. If they are gone for good, see"
                                        + " \"After a lost quorum\" in docs/guides/voting.md"
                                : ". Restart or reconnect each, or appoint all voters again while a quorum remains:"
                                        + " `murmur voters appoint NAME... --replace --key authority.key`"),
                lost);
    }
}
