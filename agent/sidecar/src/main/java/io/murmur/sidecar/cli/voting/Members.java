package io.murmur.sidecar.cli.voting;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.MemberPages;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.MemberKeyDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.PassportRequestDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the members about which the authority signs something. */
public final class Members {
    /** Enough to show that a name is ambiguous. */
    private static final int NAMESAKES_MAX = 20;

    private Members() {}

    /**
     * Returns the id of a listed member. Members choose their own names, so an id is never looked up as one, and a shared
     * name is rejected.
     *
     * @param coverage receives how much of the swarm was searched
     * @param hint ends the message if there is no such member
     */
    public static long find(Client client, String member, Consumer<@Nullable CoverageDocument> coverage, String hint) {
        OptionalLong given = GatherParameters.id(member);
        String field = given.isPresent() ? "id" : "name";
        MembersDocument found = new MemberPages(client, "&" + field + "=" + Client.escaped(member), Duration.ZERO)
                .readAll(NAMESAKES_MAX);
        coverage.accept(found.coverage());
        List<MemberDocument> namesakes = found.members().stream()
                .filter(each -> given.isPresent()
                        ? each.id().equalsIgnoreCase(member)
                        : each.name().equals(member))
                .toList();
        if (namesakes.size() != 1) {
            throw new Failure(
                    Failure.NEGATIVE,
                    namesakes.isEmpty()
                            ? "no member has the " + field + " " + member + "; see `murmur members`" + hint
                            : "several members have the name " + member + "; specify one by id: "
                                    + namesakes.stream()
                                            .map(each -> each.id() + " (" + each.status() + ", " + each.address() + ")")
                                            .collect(Collectors.joining(", ")));
        }
        return HexFormat.fromHexDigitsToLong(namesakes.getFirst().id());
    }

    /** Returns the id of a member that gains a right: given by id, by name, or as {@code self}. */
    static long id(Client client, String member) throws SwarmFileException {
        if (member.equals("self")) {
            return OwnerKey.idOf(SwarmFile.REQUEST
                    .parse(Json.read(client.get(RequestCommand.PATH), PassportRequestDocument.class)
                            .request())
                    .key());
        }
        return GatherParameters.id(member)
                .orElseGet(() -> find(client, member, coverage -> requireWhole(client, member, coverage), ""));
    }

    /**
     * A namesake of the intended member could otherwise get its right. The agent's own name is exempt, because one that is no longer admitted must still be able to become an issuer.
     */
    private static void requireWhole(Client client, String name, @Nullable CoverageDocument coverage) {
        if (coverage != null
                && coverage.partial()
                && !name.equals(Json.read(client.get("/v1/version"), VersionDocument.class)
                        .name())) {
            throw new Failure(
                    Failure.NEGATIVE,
                    "specify the member by id, because the search by name is partial: " + coverage.explanation());
        }
    }

    /** Fetches the public key of a running member. The id is a hash of it, so the agent cannot substitute another. */
    static Bytes key(Client client, long id) {
        String hex = Encodings.hex(id);
        Bytes key;
        try {
            key = Bytes.of(Base64.getDecoder()
                    .decode(Json.read(client.get("/v1/member-keys/" + hex), MemberKeyDocument.class)
                            .key()));
        } catch (Failure e) {
            throw e.is("not-found")
                    ? new Failure(Failure.NEGATIVE, "member " + hex + " does not respond; see `murmur members`")
                    : e;
        }
        if (key.length() != OwnerKey.PUBLIC_BYTES || OwnerKey.idOf(key) != id) {
            throw new Failure(Failure.NEGATIVE, "the agent returned a key that is not that of member " + hex);
        }
        return key;
    }
}
