package io.murmur.sidecar.dns;

import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.List;

/**
 * What is said to a question.
 *
 * @param answers what was asked for
 * @param more what the asker would ask for next
 */
record DnsReply(DnsResponseCode code, List<Resource> answers, List<Resource> more) {
    /** The name is there, but not with what was asked for. */
    static final DnsReply NO_DATA = new DnsReply(DnsResponseCode.NOERROR, List.of(), List.of());

    /** There is no such name. */
    static final DnsReply NO_NAME = new DnsReply(DnsResponseCode.NXDOMAIN, List.of(), List.of());

    /** The question is not for this server. */
    static final DnsReply REFUSED = error(DnsResponseCode.REFUSED);

    static DnsReply error(DnsResponseCode code) {
        return new DnsReply(code, List.of(), List.of());
    }

    static DnsReply of(List<Resource> answers) {
        return answers.isEmpty() ? NO_DATA : new DnsReply(DnsResponseCode.NOERROR, answers, List.of());
    }

    /** Returns whether the answer must say how long it holds that there is nothing. */
    boolean isNegative() {
        return answers.isEmpty() && isAuthoritative();
    }

    boolean isAuthoritative() {
        return code.equals(DnsResponseCode.NOERROR) || code.equals(DnsResponseCode.NXDOMAIN);
    }
}
