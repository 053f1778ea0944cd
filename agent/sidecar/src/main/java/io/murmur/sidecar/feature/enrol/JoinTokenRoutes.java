package io.murmur.sidecar.feature.enrol;

import io.murmur.config.HostPort;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentsDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokenDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokensDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.os.transport.Links;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The routes that create, list and delete an issuer's join tokens.
 *
 * @param issuing null unless {@code security.passport} is set
 */
record JoinTokenRoutes(Node node, @Nullable Issuing issuing) implements Feature {
    private static final String PATH = "/v1/join-tokens";
    private static final int NAMED_MAX = 5;
    private static final String UNLIMITED = "unlimited";
    private static final String NEVER = "never";
    private static final Parameter.Range LIMITS = new Parameter.Range(1, JoinTokens.USES_MAX);
    private static final Parameter USES = new Parameter(
            "uses", false, "How many agents the token may enrol.", new Parameter.RangeOrWord(LIMITS, UNLIMITED), "1");
    private static final Parameter TTL = new Parameter(
            "ttl", false, "How long the token is valid: `1s` to `365d`, or `never` to end.", Parameter.Text.ANY, "1d");
    private static final Parameter LIMITED_USES = new Parameter("uses", false, "", LIMITS, "1");
    private static final Parameter LIMITED_TTL =
            Parameter.duration("ttl", "", Duration.ofSeconds(1), Duration.ofDays(Delegation.DAYS_MAX), "1d");
    private static final Parameter EPHEMERAL = Parameter.flag(
            "ephemeral",
            "Whether it enrols ephemeral members, whose passports last an hour and are renewed only with the token."
                    + " Changes the defaults of `uses` and `ttl` to `unlimited` and `never`.");
    private static final Parameter ADDRESS = Parameter.query(
            "address",
            "The host and gossip port at which new agents reach this one. By default, its advertised address.");

    @Override
    public List<Route> routes() {
        return Stream.concat(tokenRoutes().stream(), new IssuerRoutes(node, issuing).routes().stream())
                .toList();
    }

    private List<Route> tokenRoutes() {
        return List.of(
                Route.post(PATH, this::create)
                        .role(AccessRole.ADMIN)
                        .summary(
                                "Creates a join token, which new agents exchange for passports at any issuer of this agent's principal.")
                        .parameters(USES, TTL, EPHEMERAL, ADDRESS)
                        .responds(JoinTokenDocument.class)
                        .problems(ProblemKind.NOT_AN_ISSUER, ProblemKind.FULL, ProblemKind.NOT_SAVED),
                Route.get(PATH, _ -> list())
                        .role(AccessRole.ADMIN)
                        .summary("Lists the join tokens that this issuer redeems, without their secrets.")
                        .responds(JoinTokensDocument.class)
                        .problems(ProblemKind.NOT_AN_ISSUER),
                Route.get("/v1/enrolments", _ -> ApiResponse.ok((issuing == null ? issuer() : issuing).enrolments()))
                        .role(AccessRole.ADMIN)
                        .summary("Lists the agents that join tokens have enrolled, also those of deleted tokens.")
                        .responds(EnrolmentsDocument.class)
                        .problems(ProblemKind.NOT_AN_ISSUER),
                Route.delete(PATH + "/{id}", this::delete)
                        .role(AccessRole.ADMIN)
                        .summary(
                                "Deletes a join token at all issuers. The passports that it was exchanged for stay valid, ephemeral ones for up to an hour.")
                        .responds(JoinTokenDocument.class)
                        .problems(ProblemKind.NOT_AN_ISSUER, ProblemKind.NOT_FOUND, ProblemKind.NOT_SAVED));
    }

    private ApiResponse create(ApiRequest request) throws ApiException {
        boolean ephemeral = Boolean.parseBoolean(request.choice(EPHEMERAL));
        int uses = UNLIMITED.equals(request.sent(USES)) || (ephemeral && request.sent(USES) == null)
                ? TokenTerms.UNLIMITED
                : request.number(LIMITED_USES);
        long untilMillis = untilMillis(request, ephemeral);
        List<HostPort> addresses = addresses(request);
        Issuing own = issuer();
        Delegation delegation = delegation();
        OwnerKey secret = OwnerKey.generate(new SecureRandom(), new Hasher());
        JoinToken token = node.config().security().deliverKey()
                ? JoinToken.of(secret, own.trust().authority(), untilMillis, seeds(addresses, own, delegation))
                : new JoinToken(secret, Bytes.NONE, untilMillis, addresses, JoinToken.Kind.LASTING);
        if (ephemeral && !token.deliversKeys()) {
            throw ApiException.badRequest("an ephemeral token needs an issuer with security.deliverKey");
        }
        token = ephemeral ? token.asEphemeral() : token;
        return add(own, token, token.terms(own.trust().authority(), uses));
    }

    /** Creates a team's token, which leads to this issuer, then to some gateways, and then to the other issuers. */
    ApiResponse create(ApiRequest request, TeamGrant grant, List<HostPort> gateways) throws ApiException {
        Issuing own = issuer();
        Bytes authority = own.trust().authority();
        List<HostPort> first =
                Stream.concat(addresses(request).stream(), gateways.stream()).toList();
        OwnerKey secret = OwnerKey.generate(new SecureRandom(), new Hasher());
        // Jobs try addresses at random, so those that a sandbox cannot reach would delay its start.
        List<HostPort> seeds = request.sent(ADDRESS) == null ? seeds(first, own, delegation()) : addresses(request);
        JoinToken token = JoinToken.of(secret, authority, untilMillis(request, true), seeds)
                .forTeam();
        return add(
                own,
                token,
                new TokenTerms(
                        secret.publicKey(),
                        OwnerKey.idOf(authority),
                        token.untilMillis(),
                        TokenTerms.UNLIMITED,
                        false,
                        false,
                        grant));
    }

    private static long untilMillis(ApiRequest request, boolean endless) throws ApiException {
        return NEVER.equals(request.sent(TTL)) || (endless && request.sent(TTL) == null)
                ? TokenTerms.NEVER
                : System.currentTimeMillis() + request.duration(LIMITED_TTL).toMillis();
    }

    private static ApiResponse add(Issuing own, JoinToken token, TokenTerms terms) throws ApiException {
        try {
            JoinTokens.Status added = own.tokens().add(terms, System.currentTimeMillis());
            if (added == null) {
                throw new ApiException(
                        ProblemKind.FULL,
                        "an issuer keeps at most " + JoinTokens.TOKENS_MAX + " usable join tokens, with "
                                + JoinTokens.USES_MAX
                                + " uses in all; delete one. It also remembers at most " + JoinTokens.RECORDS_MAX
                                + " deleted tokens until they expire; replacing the authority ends those");
            }
            own.share();
            return ApiResponse.ok(JoinTokenDocument.of(added, token.text())).withHeader("Cache-Control", "no-store");
        } catch (IOException e) {
            throw notSaved(e);
        }
    }

    /** Returns this issuer's addresses, and then those of the other issuers of its principal, the live ones first. */
    private List<HostPort> seeds(List<HostPort> first, Issuing own, Delegation delegation) {
        Stream<HostPort> others = own.directory().of(delegation.principal()).stream()
                .filter(issuer ->
                        issuer.id() != node.self().id() && !issuer.address().isRelayed())
                .map(issuer -> HostPort.parse(Addresses.text(issuer.address())));
        return Stream.concat(first.stream(), others).toList();
    }

    private List<HostPort> addresses(ApiRequest request) throws ApiException {
        // a new agent has no relay yet, so only this machine's neighbours can enrol at a relayed issuer
        Address own = node.self().address().isRelayed()
                ? node.hostAddress()
                : node.self().address();
        String given = request.sent(ADDRESS);
        if (given == null) {
            return Stream.concat(
                            TokenAddresses.own(node.config().agent(), Addresses.socket(own), Links.now()).stream(),
                            TokenAddresses.savedNames(
                                    Path.of(node.config().store().dataDir()), own.port())
                                    .stream())
                    .toList();
        }
        try {
            return TokenAddresses.resolveInterfaces(TokenAddresses.parse(given, own.port()));
        } catch (IllegalArgumentException | UnknownHostException e) {
            throw ApiException.badRequest("address must be HOST or HOST:PORT; " + e.getMessage());
        }
    }

    private ApiResponse list() throws ApiException {
        return ApiResponse.ok(new JoinTokensDocument(
                issuer().tokens().list().stream()
                        .map(token -> JoinTokenDocument.of(token, null))
                        .toList(),
                issuer().pendingMillis()));
    }

    private ApiResponse delete(ApiRequest request) throws ApiException {
        String id = request.keyText();
        Issuing own = issuer();
        try {
            JoinTokens.Status deleted = id.matches("\\p{XDigit}{16}")
                    ? own.tokens().delete(HexFormat.fromHexDigitsToLong(id), System.currentTimeMillis())
                    : null;
            if (deleted == null) {
                throw new ApiException(Problem.notFound("this agent has no join token with that id"));
            }
            own.share();
            return ApiResponse.ok(JoinTokenDocument.of(deleted, null));
        } catch (IOException e) {
            throw notSaved(e);
        }
    }

    Issuing issuer() throws ApiException {
        if (issuing == null || !issuing.delegation().isIssuer()) {
            throw new ApiException(
                    ProblemKind.NOT_AN_ISSUER,
                    "this agent is not an issuer: security.delegation is not set" + otherIssuers());
        }
        if (issuing.delegation().isRetired()) {
            throw new ApiException(ProblemKind.NOT_AN_ISSUER, "this issuer is retired; see `murmur delegate --list`");
        }
        return issuing;
    }

    private Delegation delegation() throws ApiException {
        Delegation delegation = issuer().delegation().current();
        if (delegation == null) {
            throw new ApiException(
                    ProblemKind.NOT_AN_ISSUER, "this agent has no valid delegation; `murmur health` shows why");
        }
        return delegation;
    }

    private String otherIssuers() throws ApiException {
        if (issuing == null) {
            return "";
        }
        String live = new IssuerRoutes(node, issuing)
                .list().issuers().stream()
                        .filter(IssuerDocument::live)
                        .limit(NAMED_MAX)
                        .map(issuer -> issuer.name() + " (" + issuer.address() + ")")
                        .collect(Collectors.joining(", "));
        return live.isEmpty()
                ? ", and no issuer is live. Make it one: murmur delegate --member self --key authority.key"
                : ". Run this at an issuer: " + live;
    }

    static ApiException notSaved(IOException cause) {
        return new ApiException(ProblemKind.NOT_SAVED, "cannot save the join tokens: " + cause);
    }
}
