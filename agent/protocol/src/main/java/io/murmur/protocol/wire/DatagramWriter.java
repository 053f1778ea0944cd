package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Sums;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Reserve;
import io.murmur.protocol.state.Scope;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Writes one datagram directly into a buffer of the host. A message is either appended in full, or rejected without
 * changing the datagram. One instance is reused for all datagrams of a thread.
 */
public final class DatagramWriter {
    private static final byte[] EMPTY = {};

    private byte[] bytes = EMPTY;
    private int position;
    private ByteBuffer view = ByteBuffer.wrap(bytes);
    private int start;
    private int limit;
    private boolean needsRoot;
    private boolean acceptsEntries;
    private boolean carriesEntries;
    private boolean namesEntries;

    /** The key prefix of the datagram's last entry, or 0. */
    private long lastPushed;

    // the last run, which is still open if it ends at the position
    private byte[] firstSeal = EMPTY;
    private byte[] lastSeal = EMPTY;
    private int runAt;
    private int hashesAt;
    private int runEnd = -1;

    /**
     * Attaches {@code capacity} bytes at {@code offset}; at least the header's {@value DatagramLayout#HEADER_BYTES}.
     */
    public void wrap(byte[] buffer, int offset, int capacity) {
        if (capacity < DatagramLayout.HEADER_BYTES || offset + capacity > buffer.length) {
            throw new IllegalArgumentException(
                    "buffer is too small for a datagram: " + capacity + " bytes at " + offset);
        }
        bytes = buffer;
        start = offset;
        position = offset;
        limit = offset + capacity;
    }

    /** Starts a datagram by writing its header. The root can be set later with {@link #state}. */
    public DatagramWriter header(long sender, long group, long rosterDigest, long watermark, Hash root) {
        bytes[start] = DatagramLayout.VERSION;
        bytes[start + DatagramLayout.FLAGS_AT] = 0;
        DatagramLayout.u64(bytes, start + DatagramLayout.SENDER_AT, sender);
        DatagramLayout.u64(bytes, start + DatagramLayout.GROUP_AT, group);
        DatagramLayout.u64(bytes, start + DatagramLayout.ROSTER_AT, rosterDigest);
        DatagramLayout.u64(bytes, start + DatagramLayout.WATERMARK_AT, watermark);
        root.write(bytes, start + DatagramLayout.ROOT_AT);
        position = start + DatagramLayout.HEADER_BYTES;
        needsRoot = false;
        runEnd = -1;
        lastPushed = 0;
        acceptsEntries = true;
        carriesEntries = false;
        namesEntries = false;
        return this;
    }

    /** Sets the scope to compare: {@link Scope#GROUP} for everything (the default), or {@link Scope#SWARM}. */
    public DatagramWriter reach(Scope reach) {
        bytes[start + DatagramLayout.FLAGS_AT] |= (byte) (reach == Scope.SWARM ? DatagramLayout.SWARM : 0);
        return this;
    }

    /** Makes this datagram reject entries, fragments and chunks, as if they did not fit. */
    public DatagramWriter withoutEntries() {
        acceptsEntries = false;
        return this;
    }

    /** Returns whether entries, fragments and chunks are accepted, space permitting. */
    public boolean acceptsEntries() {
        return acceptsEntries;
    }

    public Scope reach() {
        return (bytes[start + DatagramLayout.FLAGS_AT] & DatagramLayout.SWARM) == 0 ? Scope.GROUP : Scope.SWARM;
    }

    /** Returns whether any message requires the sender's root in the header. */
    public boolean needsRoot() {
        return needsRoot;
    }

    /** Returns whether the datagram carries entries, fragments or chunks. */
    public boolean carriesEntries() {
        return carriesEntries;
    }

    /** Returns whether the datagram carries, offers or requests entries. */
    public boolean namesEntries() {
        return namesEntries || carriesEntries;
    }

    /** Sets the watermark and the root in the header. */
    public DatagramWriter state(long watermark, Hash root) {
        DatagramLayout.u64(bytes, start + DatagramLayout.WATERMARK_AT, watermark);
        root.write(bytes, start + DatagramLayout.ROOT_AT);
        return this;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Returns the offset of the datagram in {@link #bytes}. */
    public int offset() {
        return start;
    }

    /** Returns the length of the datagram so far. */
    public int length() {
        return position - start;
    }

    /** Returns the number of free bytes. */
    public int remaining() {
        return limit - position;
    }

    /** Returns whether the datagram contains any message. */
    public boolean filled() {
        return position > start + DatagramLayout.HEADER_BYTES;
    }

    /** Returns the space for messages in an empty datagram, in bytes. */
    public int capacity() {
        return limit - start - DatagramLayout.HEADER_BYTES;
    }

    /** Appends a message. Returns false if it does not fit. */
    public boolean write(Message message) {
        return switch (message) {
            case Message.Digest m -> digest(m.exchange());
            case Message.Same m -> numbered(DatagramLayout.SAME, m.exchange());
            case Message.Differs m -> numbered(DatagramLayout.DIFFERS, m.exchange());
            case Message.Push m -> push(m.hops(), m.entry(), m.context());
            case Message.Offer m -> offer(m.key(), m.version(), m.owner());
            case Message.Want m -> want(m.key(), m.offset());
            case Message.Fragment m -> fragment(m);
            case Message.Nodes m -> nodes(m);
            case Message.Leaves m -> leaves(m);
            case Message.Fetch m -> fetch(m);
            case Message.Chunk m -> chunk(m);
            case Message.Join m ->
                member(DatagramLayout.JOIN, m.self(), m.self().id());
            case Message.Update m -> member(DatagramLayout.UPDATE, m.member(), m.authorOrTime());
            case Message.Known m ->
                member(DatagramLayout.KNOWN, m.member(), m.member().id());
            case Message.Rosters m -> rosters(m.response(), m.sums());
            case Message.Ping m -> ping(m.sequence(), m.target());
            case Message.Ack m -> ack(m.sequence());
            case Message.Nack m -> numbered(DatagramLayout.NACK, m.sequence());
            case Message.PingRequest m -> pingRequest(m.sequence(), m.target(), m.address());
            case Message.Extension m -> extension(m.body());
        };
    }

    public boolean digest(int exchange) {
        return numbered(DatagramLayout.DIGEST, exchange);
    }

    /** Appends the response to a digest. */
    public boolean compared(int exchange, boolean same) {
        return numbered(same ? DatagramLayout.SAME : DatagramLayout.DIFFERS, exchange);
    }

    /** Returns the number of bytes that {@link #push} needs for an entry. */
    public static int pushBytes(Entry entry) {
        return 4 + entry.encodedLength();
    }

    /** Returns the number of bytes that {@link #push} needs for an entry and its creation context. */
    public static int pushBytes(Entry entry, @Nullable CreationContext context) {
        return pushBytes(entry) + (context == null ? 0 : CreationContext.BYTES);
    }

    /** Appends an entry that may have an expiry record. Unless that is the message before it, it gets a mark. */
    public boolean push(int hops, Entry entry, @Nullable Entry record, @Nullable CreationContext context) {
        boolean needsMark = record != null && record.key().prefix() != lastPushed;
        if (needsMark && (!acceptsEntries || remaining() < ExpiryMark.BYTES + pushBytes(entry, context))) {
            return false;
        }
        return (!needsMark || write(ExpiryMark.of(entry))) && push(hops, entry, context);
    }

    /**
     * Appends an entry, or returns false if it does not fit. The creation context is omitted only if an empty datagram
     * could not fit both.
     */
    public boolean push(int hops, Entry entry, @Nullable CreationContext context) {
        boolean inRun = acceptsEntries && context == null && !Reserve.isUrgent(entry);
        byte[] seal = inRun ? entry.seal() : EMPTY;
        if (SealedRun.isShared(seal)) {
            return pushInRun(Math.min(hops, 255), entry, seal);
        }
        int length = entry.encodedLength();
        CreationContext attached = contextIfFits(3 + length, context);
        if (!acceptsEntries || !startMessage(DatagramLayout.PUSH, 3 + length, attached)) {
            return false;
        }
        u8(Math.min(hops, 255));
        u16(length);
        entry.encode(bytes, position);
        position += length;
        trace(attached);
        lastPushed = entry.key().prefix();
        carriesEntries = true;
        flagUpdates();
        return true;
    }

    private boolean pushInRun(int hops, Entry entry, byte[] seal) {
        if (runEnd == position && bytes[runAt] == (byte) hops && SealedRun.follows(lastSeal, seal)) {
            if (remaining() < entry.unsealedLength() + SealedRun.growth(lastSeal, seal)) {
                return false;
            }
        } else if (startMessage(DatagramLayout.RUN, 2 + entry.encodedLength())) {
            SealedRun.writeHeader(hops, seal, bytes, position);
            firstSeal = seal;
            runAt = position;
            hashesAt = position + SealedRun.HEADER_BYTES;
        } else {
            return false;
        }
        bytes[runAt + SealedRun.COUNT_AT]++;
        entry.encodeUnsealed(bytes, hashesAt);
        hashesAt += entry.unsealedLength();
        lastSeal = seal;
        position = SealedRun.writeHashes(firstSeal, seal, bytes, hashesAt);
        runEnd = position;
        lastPushed = entry.key().prefix();
        carriesEntries = true;
        flagUpdates();
        return true;
    }

    public boolean offer(long key, long version, long owner) {
        if (!startMessage(DatagramLayout.OFFER, 24)) {
            return false;
        }
        namesEntries = true;
        u64(key);
        u64(version);
        u64(owner);
        return true;
    }

    private boolean want(long key, int offset) {
        if (!startMessage(DatagramLayout.WANT, 12)) {
            return false;
        }
        namesEntries = true;
        u64(key);
        i32(offset);
        return true;
    }

    private boolean fragment(Message.Fragment m) {
        int length = 26 + m.part().length();
        CreationContext attached = contextIfFits(length, m.context());
        if (!acceptsEntries || !startMessage(DatagramLayout.FRAGMENT, length, attached)) {
            return false;
        }
        u64(m.key());
        u64(m.version());
        i32(m.total());
        i32(m.offset());
        part(m.part(), true);
        trace(attached);
        return true;
    }

    private boolean chunk(Message.Chunk m) {
        if (!(acceptsEntries || m.isPlaceholder())
                || !startMessage(
                        DatagramLayout.CHUNK, Hash.BYTES + 10 + m.part().length())) {
            return false;
        }
        hash(m.content());
        i32(m.total());
        i32(m.offset());
        part(m.part(), !m.isPlaceholder());
        return true;
    }

    private boolean fetch(Message.Fetch m) {
        if (!startMessage(DatagramLayout.FETCH, Hash.BYTES + 4)) {
            return false;
        }
        hash(m.content());
        i32(m.offset());
        return true;
    }

    private boolean nodes(Message.Nodes m) {
        if (!startMessage(DatagramLayout.NODES, 9 + 8 * Children.COUNT)) {
            return false;
        }
        u8(m.depth());
        u64(m.path());
        for (int i = 0; i < Children.COUNT; i++) {
            u64(m.children().at(i));
        }
        return true;
    }

    private boolean leaves(Message.Leaves m) {
        LeafSummaries stamps = m.stamps();
        if (!startMessage(DatagramLayout.LEAVES, 10 + 8 * LeafSummaries.WIDTH * stamps.size())) {
            return false;
        }
        u8(m.depth());
        u64(m.path());
        u8(stamps.size());
        for (int i = 0; i < stamps.size(); i++) {
            u64(stamps.key(i));
            u64(stamps.version(i));
            u64(stamps.hash(i));
        }
        return true;
    }

    /** Appends a claim about a member. Returns false if it does not fit. */
    public boolean update(Member member, long authorOrTime) {
        return member(DatagramLayout.UPDATE, member, authorOrTime);
    }

    private boolean member(int kind, Member member, long authorOrTime) {
        byte[] name = utf8(member.name());
        byte[] zone = utf8(member.zone().label());
        if (!startMessage(kind, 8 + Address.BYTES + 8 + 1 + 8 + 1 + name.length + 1 + zone.length)) {
            return false;
        }
        u64(member.id());
        address(member.address());
        u64(member.incarnation());
        u8(member.status().code());
        u64(authorOrTime);
        text(name);
        text(zone);
        flagUpdates();
        return true;
    }

    private boolean rosters(boolean response, Sums sums) {
        if (!startMessage(DatagramLayout.ROSTERS, 2 + 8 * sums.size())) {
            return false;
        }
        u8(response ? 1 : 0);
        u8(sums.bits());
        for (int i = 0; i < sums.size(); i++) {
            u64(sums.at(i));
        }
        return true;
    }

    public boolean ping(int sequence, long target) {
        if (remaining() < 13 || !probe(DatagramLayout.PING, sequence)) {
            return false;
        }
        u64(target);
        return true;
    }

    public boolean ack(int sequence) {
        return probe(DatagramLayout.ACK, sequence);
    }

    private boolean probe(int kind, int sequence) {
        boolean needed = needsRoot;
        boolean fits = numbered(kind, sequence);
        needsRoot = sequence == DatagramLayout.WITHOUT_ROOT ? needed : needsRoot;
        return fits;
    }

    private boolean pingRequest(int sequence, long target, Address address) {
        if (!startMessage(DatagramLayout.PING_REQUEST, 12 + Address.BYTES)) {
            return false;
        }
        i32(sequence);
        u64(target);
        address(address);
        return true;
    }

    /** Appends an {@link Message.Extension} message. Returns false if it does not fit. */
    public boolean extension(Bytes body) {
        if (!startMessage(DatagramLayout.EXTENSION, 2 + body.length())) {
            return false;
        }
        sized(body);
        return true;
    }

    /**
     * Appends an {@link Message.Extension} message, whose body the caller must fill before it writes anything else.
     *
     * @return a reused view of the datagram with exactly the body remaining, or null if the message does not fit
     */
    @SuppressWarnings({"ByteBufferBackingArray", "ReferenceEquality"}) // the view wraps the whole, identical array
    public @Nullable ByteBuffer extension(int length) {
        if (!startMessage(DatagramLayout.EXTENSION, 2 + length)) {
            return null;
        }
        u16(length);
        if (view.array() != bytes) {
            view = ByteBuffer.wrap(bytes);
        }
        position += length;
        return view.limit(position).position(position - length);
    }

    private boolean numbered(int kind, int number) {
        if (!startMessage(kind, 4)) {
            return false;
        }
        i32(number);
        return true;
    }

    private boolean startMessage(int kind, int bodyBytes) {
        if (remaining() < 1 + bodyBytes) {
            return false;
        }
        bytes[position++] = (byte) kind;
        needsRoot |= DatagramLayout.needsRoot(kind);
        return true;
    }

    /** Returns the context to append to a message, or null if even an empty datagram could not fit both. */
    private @Nullable CreationContext contextIfFits(int bodyBytes, @Nullable CreationContext context) {
        return context != null && 1 + bodyBytes + CreationContext.BYTES <= capacity() ? context : null;
    }

    private boolean startMessage(int kind, int bodyBytes, @Nullable CreationContext context) {
        return context == null
                ? startMessage(kind, bodyBytes)
                : startMessage(kind | DatagramLayout.TRACED, bodyBytes + CreationContext.BYTES);
    }

    private void trace(@Nullable CreationContext context) {
        if (context != null) {
            u64(context.traceHigh());
            u64(context.traceLow());
            u64(context.span());
            u8(context.flags());
            u8(context.budget());
        }
    }

    private void flagUpdates() {
        bytes[start + DatagramLayout.FLAGS_AT] |= DatagramLayout.UPDATES;
    }

    private void part(Bytes part, boolean isPayload) {
        sized(part);
        carriesEntries |= isPayload;
        flagUpdates();
    }

    private void u8(int value) {
        bytes[position++] = (byte) value;
    }

    private void u16(int value) {
        DatagramLayout.u16(bytes, position, value);
        position += 2;
    }

    private void i32(int value) {
        DatagramLayout.i32(bytes, position, value);
        position += 4;
    }

    private void u64(long value) {
        DatagramLayout.u64(bytes, position, value);
        position += 8;
    }

    private void address(Address address) {
        u64(address.high());
        u64(address.low());
        u16(address.port());
    }

    private void hash(Hash hash) {
        hash.write(bytes, position);
        position += Hash.BYTES;
    }

    private static byte[] utf8(String text) {
        return text.isEmpty() ? EMPTY : text.getBytes(StandardCharsets.UTF_8);
    }

    /** Writes a string of at most 255 bytes, prefixed with a one-byte length. */
    private void text(byte[] text) {
        u8(text.length);
        System.arraycopy(text, 0, bytes, position, text.length);
        position += text.length;
    }

    /** Writes bytes, prefixed with a two-byte length. */
    private void sized(Bytes content) {
        u16(content.length());
        content.copyTo(bytes, position);
        position += content.length();
    }
}
