package io.murmur.sidecar.dns;

import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.telemetry.OutcomeCounts;
import io.netty.handler.codec.dns.AbstractDnsOptPseudoRrRecord;
import io.netty.handler.codec.dns.DnsOpCode;
import io.netty.handler.codec.dns.DnsQuery;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns a question into an answer that its asker can take: no longer than it says, with an extension (RFC 6891) if it has one. */
final class Responder {
    /** An asker without an extension takes no longer datagrams. */
    static final int PLAIN_BYTES_MAX = 512;
    /** Longer datagrams could be cut on their way. */
    private static final int BYTES_MAX = 1_232;

    private static final int HEADER_BYTES = 12;
    private static final int EXTENSION_BYTES = 11;
    private static final int BAD_VERSION = 1;

    private final SwarmNames names;
    private final int ttlSeconds;
    private final OutcomeCounts<DnsOutcome> answers = new OutcomeCounts<>(DnsOutcome.class);

    Responder(SwarmNames names, int ttlSeconds) {
        this.names = names;
        this.ttlSeconds = ttlSeconds;
    }

    /** The extension of an answer. */
    private static final class Extension extends AbstractDnsOptPseudoRrRecord {
        Extension(int extendedCode) {
            super(BYTES_MAX, extendedCode, 0);
        }
    }

    /**
     * Fills an answer.
     *
     * @param bytesMax the longest message of a connection; 0 for a datagram, whose asker says it
     */
    <R extends DnsResponse> R answer(DnsQuery query, R answer, int bytesMax) {
        respond(query, answer, bytesMax);
        DnsOutcome known = answer.count(DnsSection.ANSWER) > 0 ? DnsOutcome.FOUND : DnsOutcome.EMPTY;
        answers.add(answer.isAuthoritativeAnswer() ? known : DnsOutcome.REFUSED);
        return answer;
    }

    Map<DnsOutcome, Long> answers() {
        return answers.now();
    }

    private void respond(DnsQuery query, DnsResponse answer, int bytesMax) {
        answer.setRecursionDesired(query.isRecursionDesired());
        if (!query.opCode().equals(DnsOpCode.QUERY)) {
            answer.setCode(DnsResponseCode.NOTIMP);
            return;
        }
        if (query.count(DnsSection.QUESTION) != 1) {
            answer.setCode(DnsResponseCode.FORMERR);
            return;
        }
        DnsQuestion question = query.recordAt(DnsSection.QUESTION);
        answer.addRecord(DnsSection.QUESTION, question);
        DnsRecord extension = extension(query);
        int room = (bytesMax > 0 ? bytesMax : datagram(extension))
                - HEADER_BYTES
                - question.name().length()
                - 5;
        if (extension != null) {
            boolean known = (extension.timeToLive() >> 16 & 0xFF) == 0;
            answer.addRecord(DnsSection.ADDITIONAL, new Extension(known ? 0 : BAD_VERSION));
            room -= EXTENSION_BYTES;
            if (!known) {
                return;
            }
        }
        DnsReply reply = question.dnsClass() == DnsRecord.CLASS_IN
                ? names.find(question.name(), question.type())
                : DnsReply.REFUSED;
        fill(answer, reply, room);
    }

    private static @Nullable DnsRecord extension(DnsQuery query) {
        for (int i = 0; i < query.count(DnsSection.ADDITIONAL); i++) {
            DnsRecord record = query.recordAt(DnsSection.ADDITIONAL, i);
            if (record.type().equals(DnsRecordType.OPT)) {
                return record;
            }
        }
        return null;
    }

    /** The class of an extension is the longest datagram that its sender takes. */
    private static int datagram(@Nullable DnsRecord extension) {
        return extension == null ? PLAIN_BYTES_MAX : Math.clamp(extension.dnsClass(), PLAIN_BYTES_MAX, BYTES_MAX);
    }

    private void fill(DnsResponse answer, DnsReply reply, int bytesMax) {
        answer.setCode(reply.code());
        answer.setAuthoritativeAnswer(!reply.code().equals(DnsResponseCode.REFUSED));
        int room = add(answer, DnsSection.ANSWER, reply.answers(), bytesMax);
        if (room < 0) {
            answer.setTruncated(true); // the asker comes again by a connection
        } else if (reply.isNegative()) {
            add(answer, DnsSection.AUTHORITY, List.of(names.authority()), room);
        } else {
            add(answer, DnsSection.ADDITIONAL, reply.more(), room);
        }
    }

    /** Adds what there is room for. Returns the room that is left, or -1 if there was too little. */
    private int add(DnsResponse answer, DnsSection section, List<Resource> resources, int bytesMax) {
        int room = bytesMax;
        for (Resource resource : resources) {
            room -= resource.length();
            if (room < 0) {
                return -1;
            }
            answer.addRecord(section, new ResourceEncoder.Timed(resource, ttlSeconds));
        }
        return room;
    }
}
