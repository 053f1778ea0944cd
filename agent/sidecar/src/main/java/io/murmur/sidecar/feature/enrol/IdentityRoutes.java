package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.MemberKeyDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.PassportRequestDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The routes that give the authority the keys of running agents, so that no file has to be fetched from them. */
public record IdentityRoutes(Node node, OwnerKey key) implements Feature {
    private static final int TIMEOUT_SECONDS = 8;

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/passport-request", _ -> ApiResponse.ok(request()))
                        .summary("Returns this agent's request for a passport, for the authority.")
                        .responds(PassportRequestDocument.class),
                Route.get("/v1/member-keys/{id}", request -> ApiResponse.ok(memberKey(request)))
                        .summary("Fetches the public key of a running member of any group, for the authority.")
                        .responds(MemberKeyDocument.class)
                        .problems(ProblemKind.NOT_FOUND));
    }

    private PassportRequestDocument request() {
        return new PassportRequestDocument(
                SwarmFile.REQUEST.text(PassportRequest.of(key, node.self().name())));
    }

    private MemberKeyDocument memberKey(ApiRequest request) throws ApiException {
        OptionalLong id = GatherParameters.id(request.keyText());
        Bytes found = id.isEmpty() ? null : fetch(id.getAsLong());
        if (found == null) {
            throw new ApiException(Problem.notFound("no member with that id responds; see `murmur members`"));
        }
        return new MemberKeyDocument(Encodings.base64(found.toArray()));
    }

    private @Nullable Bytes fetch(long id) {
        return id == key.id()
                ? key.publicKey()
                : node.publicKey(id)
                        .exceptionally(_ -> null)
                        .completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .join();
    }
}
