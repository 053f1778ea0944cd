package io.murmur.sidecar.cli.voting;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.authority.Members;
import io.murmur.sidecar.cli.authority.SigningCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admission.AdmissionDocuments.RevocationsDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.TrailDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VotersDocument;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.EpochVoter;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.Standing;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.factor.FactorRule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes running members the voters of their swarm. They need no passports for that. */
public final class Appointments {
    private Appointments() {}

    /**
     * Founds the voter set with equal stakes. Throws a {@link Failure} if the swarm has voters.
     *
     * @param keyFile the authority's secret key
     * @param members the ids of running members
     */
    public static EpochDocument found(Client client, Path keyFile, List<Long> members) throws IOException {
        return Json.read(appoint(client, SigningCommand.authority(keyFile), members, false), EpochDocument.class);
    }

    /**
     * Signs and publishes a voter set, and returns the agent's response.
     *
     * @param replace whether the swarm has voters. An agent that has not heard of them must not cause a second founding
     */
    static String appoint(Client client, Authority authority, List<Long> members, boolean replace)
            throws SwarmFileException {
        List<Long> ids = members.stream().distinct().toList();
        if (ids.isEmpty() || ids.size() > Epoch.VOTERS_MAX) {
            throw Failure.misuse("a swarm has 1 to " + Epoch.VOTERS_MAX + " voters, and these are " + ids.size());
        }
        VotersDocument current = client.get("/v1/voters", VotersDocument.class);
        if (replace != (current.epoch() != null)) {
            throw Failure.negative(
                    replace
                            ? "this agent knows no voters to replace; for the first voters, omit --replace"
                            : "the swarm has voters; to replace them all with these, repeat with --replace");
        }
        if (replace && !Boolean.TRUE.equals(current.hasQuorum())) {
            throw Failure.negative(
                    "the reachable voters hold no quorum, so they cannot hand over. Restart or reconnect the others"
                            + " (`murmur voters`). If they are gone for good, see \"After a lost quorum\" in"
                            + " docs/guides/voting.md");
        }
        requireUnrevoked(client, ids);
        Epoch previous = replace ? previous(client, authority) : null;
        SignedEpoch signed = authority.appoint(
                ids.stream().map(id -> nominee(client, id, previous)).toList(),
                previous == null ? WeightRule.BALANCED : previous.rule(),
                previous == null ? FactorRule.NONE : previous.factors(),
                previous);
        return client.post("/v1/epoch", SwarmFile.FOUNDING.text(signed).getBytes(StandardCharsets.UTF_8));
    }

    /** An existing revocation would not affect the new voter set. */
    private static void requireUnrevoked(Client client, List<Long> ids) {
        List<String> named = ids.stream().map(Encodings::hex).toList();
        for (var revocation :
                client.get("/v1/revocations", RevocationsDocument.class).revocations()) {
            if (named.contains(revocation.agentId()) && !revocation.renewed()) {
                throw Failure.negative("member " + revocation.agentId() + " is revoked: leave it out");
            }
        }
    }

    private static Epoch previous(Client client, Authority authority) throws SwarmFileException {
        String text = client.get("/v1/epoch", TrailDocument.class).appointed();
        if (text == null) {
            throw Failure.negative("this agent does not have the appointment of the voters: try another one");
        }
        SignedEpoch previous = SwarmFile.FOUNDING.parse(text);
        if (!authority.hasSigned(previous)) {
            throw Failure.negative("the current voters were not appointed with this authority's key");
        }
        return previous.epoch();
    }

    /** A voter that stays keeps its appointed stake and its principal, and need not be running. */
    private static Nominee nominee(Client client, long id, @Nullable Epoch previous) {
        for (EpochVoter voter : previous == null ? List.<EpochVoter>of() : previous.voters()) {
            if (OwnerKey.idOf(voter.key()) == id) {
                Standing standing = voter.standing();
                return new Nominee(voter.key(), standing.stake() / Standing.FULL, "principal " + standing.principal());
            }
        }
        Bytes key = Members.key(client, id);
        return new Nominee(key, 1, Encodings.hex(id));
    }
}
