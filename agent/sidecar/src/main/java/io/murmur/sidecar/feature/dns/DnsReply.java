package io.murmur.sidecar.feature.dns;

import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The response code and records for a query.
 *
 * @param answers the answer section
 * @param additional the additional section
 * @param pending completes when the query is worth resolving again; null if this reply is final
 */
record DnsReply(
        DnsResponseCode code,
        List<ResourceRecord> answers,
        List<ResourceRecord> additional,
        @Nullable CompletableFuture<?> pending) {
    /** The name exists, but has no record of the requested type. */
    static final DnsReply NO_DATA = new DnsReply(DnsResponseCode.NOERROR, List.of(), List.of());

    /** The name does not exist. */
    static final DnsReply NO_NAME = new DnsReply(DnsResponseCode.NXDOMAIN, List.of(), List.of());

    /** This server does not serve the query's zone, class or type. */
    static final DnsReply REFUSED = error(DnsResponseCode.REFUSED);

    /** The agent cannot know. Resolvers cache a negative response, but try another server after this (RFC 2308). */
    static final DnsReply UNKNOWN = error(DnsResponseCode.SERVFAIL);

    DnsReply(DnsResponseCode code, List<ResourceRecord> answers, List<ResourceRecord> additional) {
        this(code, answers, additional, null);
    }

    /** Returns this reply as the one to send if other agents do not respond in time. */
    DnsReply unless(@Nullable CompletableFuture<?> answered) {
        return new DnsReply(code, answers, additional, answered);
    }

    static DnsReply error(DnsResponseCode code) {
        return new DnsReply(code, List.of(), List.of());
    }

    static DnsReply of(List<ResourceRecord> answers) {
        return answers.isEmpty() ? NO_DATA : new DnsReply(DnsResponseCode.NOERROR, answers, List.of());
    }

    /** Returns whether this is a negative response, which needs an SOA record for caching (RFC 2308). */
    boolean isNegative() {
        return answers.isEmpty() && isAuthoritative();
    }

    boolean isAuthoritative() {
        return code.equals(DnsResponseCode.NOERROR) || code.equals(DnsResponseCode.NXDOMAIN);
    }
}
