package io.murmur.sidecar.feature.dns;

import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.sidecar.feature.dns.DnsRequest.Edns;
import io.murmur.sidecar.feature.dns.DnsRequest.Question;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.metric.OutcomeCounts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the response to a query, within the client's size limit, and with an OPT record (RFC 6891) if the query has
 * one.
 */
final class Responder {
    /** The longest datagram for a client without EDNS. */
    private static final int PLAIN_BYTES_MAX = 512;
    /** Longer datagrams could be fragmented. */
    private static final int DATAGRAM_BYTES_MAX = 1_232;

    private static final int OPT_BYTES = 11;

    /** The opcode and "recursion desired", which a response echoes. */
    private static final int ECHOED_FLAGS = 0x7900;

    private static final int AUTHORITATIVE_FLAG = 0x400;
    private static final int TRUNCATED_FLAG = 0x200;

    /** Well below the five seconds after which a stub resolver gives up. */
    private static final long WAIT_MILLIS = 1_500;

    private static final int WAITING_MAX = 1_024;

    private final SwarmZone names;
    private final int ttlSeconds;
    private final FeatureSignals signals;
    private final OutcomeCounts<DnsOutcome> answers = new OutcomeCounts<>(DnsOutcome.class);
    /** The number of queries that wait for other agents. */
    private int waiting;

    Responder(SwarmZone names, int ttlSeconds, FeatureSignals signals) {
        this.names = names;
        this.ttlSeconds = ttlSeconds;
        this.signals = signals;
    }

    /**
     * Responds to a query, at once or when other agents have responded. Runs on the server's event loop.
     *
     * @param bytesMax the size limit over TCP; 0 over UDP, where the query specifies it
     * @param envelope wraps the response for the channel. An immediate one is written, but not flushed
     * @return false if the message is not a query
     */
    boolean respond(ByteBuf message, int bytesMax, ChannelHandlerContext context, Function<ByteBuf, Object> envelope) {
        DnsRequest request = DnsRequest.read(message);
        if (request == null) {
            return false;
        }
        FeatureSignals traced = signals.begin();
        DnsReply reply = traced.within(() -> reply(request));
        CompletableFuture<?> pending = reply.pending();
        if (pending == null || waiting >= WAITING_MAX) {
            ByteBuf response = encode(message, request, record(request, reply, traced), bytesMax, context.alloc());
            var _ = context.write(envelope.apply(response), context.voidPromise());
            return true;
        }
        waiting++;
        ByteBuf query = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(message));
        Runnable resume = () -> {
            waiting--;
            ByteBuf response =
                    encode(query, request, record(request, reply(request), traced), bytesMax, context.alloc());
            var _ = context.writeAndFlush(envelope.apply(response), context.voidPromise());
        };
        var _ = pending.copy()
                .completeOnTimeout(null, WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .thenRunAsync(resume, context.executor());
        return true;
    }

    private DnsReply record(DnsRequest request, DnsReply reply, FeatureSignals traced) {
        DnsOutcome known = reply.answers().isEmpty() ? DnsOutcome.EMPTY : DnsOutcome.FOUND;
        DnsOutcome outcome = reply.isAuthoritative() ? known : DnsOutcome.REFUSED;
        Question question = reply.isAuthoritative() ? request.question() : null;
        answers.add(outcome);
        traced.resolved(outcome, question == null ? null : question.name());
        return reply;
    }

    private ByteBuf encode(
            ByteBuf message, DnsRequest request, DnsReply reply, int bytesMax, ByteBufAllocator buffers) {
        ByteBuf out = buffers.ioBuffer(PLAIN_BYTES_MAX).writeZero(DnsRequest.HEADER_BYTES);
        Question question = request.question();
        if (question != null) {
            out.writeBytes(message, message.readerIndex() + DnsRequest.HEADER_BYTES, question.bytes());
            out.setShort(4, 1);
        }
        write(out, request, reply, bytesMax > 0 ? bytesMax : datagramBytes(request.edns()));
        return out;
    }

    Map<DnsOutcome, Long> answers() {
        return answers.snapshot();
    }

    private DnsReply reply(DnsRequest request) {
        Question question = request.question();
        if (!request.isStandardQuery()) {
            return DnsReply.error(DnsResponseCode.NOTIMP);
        }
        if (question == null) {
            return DnsReply.error(DnsResponseCode.FORMERR);
        }
        if (request.edns() != null && request.edns().version() != 0) {
            return DnsReply.error(DnsResponseCode.BADVERS_OR_BADSIG);
        }
        boolean transfer =
                question.type().equals(DnsRecordType.AXFR) || question.type().equals(DnsRecordType.IXFR);
        return transfer || question.dnsClass() != DnsRecord.CLASS_IN
                ? DnsReply.REFUSED
                : names.find(question.name(), question.type());
    }

    private static int datagramBytes(@Nullable Edns edns) {
        return edns == null ? PLAIN_BYTES_MAX : Math.clamp(edns.payloadBytes(), PLAIN_BYTES_MAX, DATAGRAM_BYTES_MAX);
    }

    /** Appends the records, and fills in the header. */
    private void write(ByteBuf out, DnsRequest request, DnsReply reply, int bytesMax) {
        int end = request.edns() == null ? bytesMax : bytesMax - OPT_BYTES;
        int answered = write(out, reply.answers(), end);
        boolean truncated = answered < reply.answers().size();
        int authorities = reply.isNegative() ? write(out, List.of(names.authority()), end) : 0;
        int additional = truncated ? 0 : write(out, reply.additional(), end);
        int code = reply.code().intValue();
        if (request.edns() != null) {
            out.writeByte(0).writeShort(DnsRecordType.OPT.intValue()).writeShort(DATAGRAM_BYTES_MAX);
            out.writeByte(code >> 4).writeZero(5); // version 0, no flags, no options
            additional++;
        }
        int flags = DnsRequest.RESPONSE_FLAG
                | (request.flags() & ECHOED_FLAGS)
                | (reply.isAuthoritative() ? AUTHORITATIVE_FLAG : 0)
                | (truncated ? TRUNCATED_FLAG : 0)
                | (code & 0xF);
        out.setShort(0, request.id()).setShort(2, flags);
        out.setShort(6, answered).setShort(8, authorities).setShort(10, additional);
    }

    /** Appends as many records as fit before {@code end}, and returns their number. */
    private int write(ByteBuf out, List<ResourceRecord> resources, int end) {
        int written = 0;
        for (ResourceRecord resource : resources) {
            if (out.writerIndex() + resource.length() > end) {
                break;
            }
            resource.write(out, ttlSeconds);
            written++;
        }
        return written;
    }
}
