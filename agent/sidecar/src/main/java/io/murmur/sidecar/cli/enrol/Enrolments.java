package io.murmur.sidecar.cli.enrol;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.MemberPages;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentsDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads whom join tokens have enrolled, and which of those agents run. */
public final class Enrolments {

    private static final int NAMED_MAX = 10;

    private Enrolments() {}

    public static EnrolmentsDocument read(Client client) {
        return Json.read(client.get("/v1/enrolments"), EnrolmentsDocument.class);
    }

    /** Reads the enrolments up to now, and waits for those that another issuer has not published yet. */
    public static EnrolmentsDocument readAll(Client client, Consumer<String> progress) throws InterruptedException {
        EnrolmentsDocument known = read(client);
        Long millis = known.pendingMillis();
        if (millis == null) {
            return known;
        }
        progress.accept("waiting " + Math.ceilDiv(millis, 1_000) + " s for the latest enrolments of other issuers");
        Thread.sleep(millis);
        return read(client);
    }

    static void warnIfPending(@Nullable Long millis, Consumer<String> warn) {
        if (millis != null) {
            warn.accept("the latest enrolments of other issuers may be missing for another "
                    + Math.ceilDiv(millis, 1_000) + " s");
        }
    }

    /** Returns the ids of the live members. {@code coverage} receives how much of the swarm has responded. */
    public static Set<String> live(Client client, Consumer<@Nullable CoverageDocument> coverage) {
        MembersDocument found = new MemberPages(client, "&status=live", Duration.ZERO).readAll(Integer.MAX_VALUE);
        coverage.accept(found.coverage());
        return found.members().stream().map(MemberDocument::id).collect(Collectors.toSet());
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
            throw new Failure(Failure.MISUSE, "ID must be 16 hexadecimal digits; see `murmur invite list`");
        }
        return text.toLowerCase(Locale.ROOT);
    }
}
