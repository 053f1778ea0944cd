package io.murmur.sidecar.feature.enrol;

import io.murmur.config.HostPort;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokenDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokensDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The routes that create, list and delete an issuer's join tokens.
 *
 * @param tokens null unless {@code security.delegation} is set
 * @param delegation supplies the delegation that is in force, or null
 */
record JoinTokenRoutes(Node node, @Nullable JoinTokens tokens, Supplier<@Nullable Delegation> delegation)
        implements Feature {
    private static final String PATH = "/v1/join-tokens";
    private static final Parameter USES = new Parameter(
            "uses", false, "How many agents the token may enrol.", new Parameter.Range(1, JoinTokens.USES_MAX), "1");
    private static final Parameter TTL = Parameter.duration(
            "ttl",
            "How long the token is valid, from `1s` to `365d`.",
            Duration.ofSeconds(1),
            Duration.ofDays(Delegation.DAYS_MAX),
            "1d");
    private static final Parameter ADDRESS = Parameter.query(
            "address",
            "The host and gossip port at which new agents reach this one. By default, its advertised address.");

    @Override
    public List<Route> routes() {
        return List.of(
                Route.post(PATH, this::create)
                        .role(AccessRole.ADMIN)
                        .summary("Creates a join token, which new agents exchange for passports at this agent.")
                        .parameters(USES, TTL, ADDRESS)
                        .responds(JoinTokenDocument.class)
                        .problems(ProblemKind.NOT_AN_ISSUER, ProblemKind.FULL, ProblemKind.NOT_SAVED),
                Route.get(PATH, _ -> list())
                        .role(AccessRole.ADMIN)
                        .summary("Lists this agent's join tokens, without their secrets.")
                        .responds(JoinTokensDocument.class)
                        .problems(ProblemKind.NOT_AN_ISSUER),
                Route.delete(PATH + "/{id}", this::delete)
                        .role(AccessRole.ADMIN)
                        .summary("Deletes a join token. The passports that it was exchanged for stay valid.")
                        .responds(JoinTokenDocument.class)
                        .problems(ProblemKind.NOT_AN_ISSUER, ProblemKind.NOT_FOUND, ProblemKind.NOT_SAVED));
    }

    private ApiResponse create(ApiRequest request) throws ApiException {
        int uses = request.number(USES);
        Duration ttl = request.duration(TTL);
        JoinToken token = new JoinToken(OwnerKey.generate(new SecureRandom(), new Hasher()), address(request));
        JoinTokens store = store();
        if (delegation.get() == null) {
            throw new ApiException(Problem.of(
                    ProblemKind.NOT_AN_ISSUER, "this agent has no valid delegation; `murmur health` shows why"));
        }
        long nowMillis = System.currentTimeMillis();
        try {
            JoinTokens.Status added = store.add(token.key().publicKey(), nowMillis + ttl.toMillis(), uses, nowMillis);
            if (added == null) {
                throw new ApiException(Problem.of(
                        ProblemKind.FULL,
                        "an issuer keeps at most " + JoinTokens.TOKENS_MAX + " join tokens, with " + JoinTokens.USES_MAX
                                + " uses in all; delete one"));
            }
            return ApiResponse.json(200, JoinTokenDocument.of(added, token.text()))
                    .withHeader("Cache-Control", "no-store");
        } catch (IOException e) {
            throw notSaved(e);
        }
    }

    private HostPort address(ApiRequest request) throws ApiException {
        Address own = node.self().address();
        try {
            HostPort address =
                    HostPort.parse(Objects.requireNonNullElse(request.sent(ADDRESS), Addresses.text(own)), own.port());
            if (address.host().matches("[\\w.:-]+")) {
                return address;
            }
        } catch (IllegalArgumentException e) {
            // rejected below
        }
        throw new ApiException(Problem.badRequest("address must be HOST or HOST:PORT"));
    }

    private ApiResponse list() throws ApiException {
        return ApiResponse.json(
                200,
                new JoinTokensDocument(store().list().stream()
                        .map(token -> JoinTokenDocument.of(token, null))
                        .toList()));
    }

    private ApiResponse delete(ApiRequest request) throws ApiException {
        String id = new String(request.key(), StandardCharsets.UTF_8);
        JoinTokens store = store();
        try {
            JoinTokens.Status deleted =
                    id.matches("\\p{XDigit}{16}") ? store.delete(HexFormat.fromHexDigitsToLong(id)) : null;
            if (deleted == null) {
                throw new ApiException(Problem.notFound("this agent has no join token with that id"));
            }
            return ApiResponse.json(200, JoinTokenDocument.of(deleted, null));
        } catch (IOException e) {
            throw notSaved(e);
        }
    }

    private JoinTokens store() throws ApiException {
        if (tokens == null) {
            throw new ApiException(Problem.of(
                    ProblemKind.NOT_AN_ISSUER, "this agent is not an issuer: security.delegation is not set"));
        }
        return tokens;
    }

    private static ApiException notSaved(IOException cause) {
        return new ApiException(Problem.of(ProblemKind.NOT_SAVED, "cannot save the join tokens: " + cause));
    }
}
