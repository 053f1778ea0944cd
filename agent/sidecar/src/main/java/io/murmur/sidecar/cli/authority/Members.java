package io.murmur.sidecar.cli.authority;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.enrol.Enrolments;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.MemberKeyDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.PassportRequestDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Finds the members about which the authority signs something. */
public final class Members {
    private Members() {}

    /** Returns the id of a member that gains a right: given by id, by name, or as {@code self}. */
    public static long id(Client client, String member) throws SwarmFileException {
        if (member.equals("self")) {
            return OwnerKey.idOf(SwarmFile.REQUEST
                    .parse(client.get(RequestCommand.PATH, PassportRequestDocument.class)
                            .request())
                    .key());
        }
        return GatherParameters.id(member)
                .orElseGet(() -> HexFormat.fromHexDigitsToLong(Enrolments.members(
                                client, Enrolments.only(member), coverage -> requireWhole(client, member, coverage))
                        .find(member, "")));
    }

    /**
     * A namesake of the intended member could otherwise get its right. The agent's own name is exempt, because one that is no longer admitted must still be able to become an issuer.
     */
    private static void requireWhole(Client client, String name, @Nullable CoverageDocument coverage) {
        if (coverage != null
                && coverage.partial()
                && !name.equals(client.get("/v1/version", VersionDocument.class).agentName())) {
            throw Failure.negative(
                    "specify the member by id, because the search by name is partial: " + coverage.explanation());
        }
    }

    /** Fetches the public key of a running, lasting member. The id is a hash of it, so the agent cannot substitute another. */
    public static Bytes key(Client client, long id) {
        String hex = Encodings.hex(id);
        if (client.get("/v1/members?id=" + hex, MembersDocument.class).members().stream()
                .anyMatch(member -> member.id().equals(hex) && member.isEphemeral())) {
            throw Failure.negative("member " + hex + " is ephemeral, so it cannot vote or issue passports");
        }
        Bytes key;
        try {
            key = Bytes.of(Base64.getDecoder()
                    .decode(client.get("/v1/member-keys/" + hex, MemberKeyDocument.class)
                            .key()));
        } catch (Failure e) {
            throw e.is("not-found") ? Failure.negative("member " + hex + " does not respond; see `murmur members`") : e;
        }
        if (key.length() != OwnerKey.PUBLIC_BYTES || OwnerKey.idOf(key) != id) {
            throw Failure.negative("the agent returned a key that is not that of member " + hex);
        }
        return key;
    }
}
