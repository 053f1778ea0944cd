package io.murmur.sidecar.cli.enrol;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.MemberPages;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuersDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentsDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokenDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokensDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads {@link Admissions} from an agent. */
public final class Enrolments {
    public static final String LIVE = "&status=live";

    private static final int NAMED_MAX = 10;
    private static final IssuersDocument NO_ISSUERS = new IssuersDocument(List.of(), false, List.of());
    private static final EnrolmentsDocument NO_LOG = new EnrolmentsDocument(List.of(), false, null, null, List.of());

    private Enrolments() {}

    /** Reads the account, with the members that a filter selects. {@code coverage} receives how many responded. */
    public static Admissions read(Client client, String filter, Consumer<@Nullable CoverageDocument> coverage) {
        List<MemberDocument> members = members(client, filter, coverage).members();
        return new Admissions(members, issuers(client).listed(), orElse(() -> log(client), NO_LOG));
    }

    /** Reads only the members. */
    public static Admissions members(Client client, String filter, Consumer<@Nullable CoverageDocument> coverage) {
        MembersDocument found = new MemberPages(client, filter, Duration.ZERO).readAll(Integer.MAX_VALUE);
        coverage.accept(found.coverage());
        return new Admissions(found.members(), NO_ISSUERS, NO_LOG);
    }

    /** Reads only the issuers, which needs no admin role. */
    public static Admissions issuers(Client client) {
        IssuersDocument listed = orElse(() -> client.get("/v1/issuers", IssuersDocument.class), NO_ISSUERS);
        return new Admissions(List.of(), listed, NO_LOG);
    }

    static Admissions of(EnrolmentsDocument log) {
        return new Admissions(List.of(), NO_ISSUERS, log);
    }

    /** Returns the tokens, not deleted, whose enrolments a full log has dropped. There are none without the admin role. */
    public static List<String> incompleteTokens(Client client) {
        try {
            JoinTokensDocument known = client.get("/v1/join-tokens", JoinTokensDocument.class);
            List<String> ids = Objects.requireNonNullElse(log(client).incompleteTokenIds(), List.of());
            return known.tokens().stream()
                    .map(JoinTokenDocument::id)
                    .filter(ids::contains)
                    .toList();
        } catch (Failure e) {
            return List.of(); // or the agent is no issuer
        }
    }

    private static <T> T orElse(Supplier<T> request, T none) {
        try {
            return request.get();
        } catch (Failure e) {
            if (e.is("not-an-issuer")) {
                return none; // the agent has no passport
            }
            throw e;
        }
    }

    /** Returns the filter for a name or id. */
    public static String only(String agent) {
        return (GatherParameters.id(agent).isPresent() ? "&id=" : "&name=") + Client.escaped(agent);
    }

    static EnrolmentsDocument log(Client client) {
        return client.get("/v1/enrolments", EnrolmentsDocument.class);
    }

    /** Returns the names in the log by agent id. There are none without the admin role. */
    public static Map<String, String> names(Client client) {
        Map<String, String> names = new HashMap<>();
        try {
            log(client).enrolments().forEach(each -> names.put(each.agentId(), Display.line(each.agentName())));
        } catch (Failure e) {
            if (!e.isProblem()) {
                throw e;
            }
        }
        return names;
    }

    /** Waits for the enrolments that another issuer has not published yet. */
    public static void awaitLogs(Client client, Consumer<String> progress) throws InterruptedException {
        Long millis = log(client).pendingMillis();
        if (millis != null) {
            progress.accept("waiting " + Math.ceilDiv(millis, 1_000) + " s for the latest enrolments of other issuers");
            Thread.sleep(millis);
        }
    }

    static void warnIfPending(@Nullable Long millis, Consumer<String> warn) {
        if (millis != null) {
            warn.accept("the latest enrolments of other issuers may be missing for another "
                    + Math.ceilDiv(millis, 1_000) + " s");
        }
    }

    /** Names the first few of some agents. */
    public static String names(List<EnrolmentDocument> agents) {
        return agents.stream()
                        .limit(NAMED_MAX)
                        .map(each -> Display.line(each.agentName()) + " (" + each.agentId() + ")")
                        .collect(Collectors.joining(", "))
                + (agents.size() > NAMED_MAX ? " and " + (agents.size() - NAMED_MAX) + " more" : "");
    }

    /** Returns the id of a join token. A token given by mistake must not reach a log. */
    public static String tokenId(String text) {
        if (!text.matches("\\p{XDigit}{16}")) {
            throw Failure.misuse("ID must be 16 hexadecimal digits; see `murmur invite list`");
        }
        return text.toLowerCase(Locale.ROOT);
    }
}
