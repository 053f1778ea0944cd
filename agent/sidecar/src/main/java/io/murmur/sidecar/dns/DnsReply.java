package io.murmur.sidecar.dns;

import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.List;

/**
 * The response code and records for a query.
 *
 * @param answers the answer section
 * @param additional the additional section
 */
record DnsReply(DnsResponseCode code, List<ResourceRecord> answers, List<ResourceRecord> additional) {
    /** The name exists, but has no record of the requested type. */
    static final DnsReply NO_DATA = new DnsReply(DnsResponseCode.NOERROR, List.of(), List.of());

    /** The name does not exist. */
    static final DnsReply NO_NAME = new DnsReply(DnsResponseCode.NXDOMAIN, List.of(), List.of());

    /** This server does not serve the query's zone, class or type. */
    static final DnsReply REFUSED = error(DnsResponseCode.REFUSED);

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
