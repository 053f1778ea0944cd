package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Sums;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import org.jspecify.annotations.Nullable;

/**
 * Writes one datagram straight into a buffer of the host. Every message either fits whole, or is refused and leaves the
 * datagram as it was. One writer serves all datagrams of a thread.
 */
public final class DatagramWriter extends FieldWriter {
    private int start;
    private int limit;
    private boolean tellsRoot;
    private boolean takesEntries;
    private boolean carriesEntries;
    private boolean namesEntries;

    /**
     * Takes a buffer of {@code capacity} bytes at {@code offset}. It needs room for the header's
     * {@value Layout#HEADER_BYTES}.
     */
    public void lend(byte[] buffer, int offset, int capacity) {
        if (capacity < DatagramLayout.HEADER_BYTES || offset + capacity > buffer.length) {
            throw new IllegalArgumentException("no room for a datagram: " + capacity + " bytes at " + offset);
        }
        bytes = buffer;
        start = offset;
        position = offset;
        limit = offset + capacity;
    }

    /** Begins a datagram with its header. The root may follow later, by {@link #state}. */
    public DatagramWriter header(long sender, long group, long rosterDigest, long watermark, Hash root) {
        bytes[start] = DatagramLayout.VERSION;
        bytes[start + DatagramLayout.FLAGS_AT] = 0;
        DatagramLayout.u64(bytes, start + DatagramLayout.SENDER_AT, sender);
        DatagramLayout.u64(bytes, start + DatagramLayout.GROUP_AT, group);
        DatagramLayout.u64(bytes, start + DatagramLayout.ROSTER_AT, rosterDigest);
        DatagramLayout.u64(bytes, start + DatagramLayout.WATERMARK_AT, watermark);
        root.write(bytes, start + DatagramLayout.ROOT_AT);
        position = start + DatagramLayout.HEADER_BYTES;
        tellsRoot = false;
        takesEntries = true;
        carriesEntries = false;
        namesEntries = false;
        return this;
    }

    /**
     * Sets what is compared: everything that a group shares ({@link Scope#GROUP}, the default), or what the whole swarm
     * shares.
     */
    public DatagramWriter reach(Scope reach) {
        bytes[start + DatagramLayout.FLAGS_AT] |= (byte) (reach == Scope.SWARM ? DatagramLayout.SWARM : 0);
        return this;
    }

    /**
     * Closes this datagram to entries, contents and parts of them. From now on they are refused as if there were no
     * room.
     */
    public DatagramWriter withoutEntries() {
        takesEntries = false;
        return this;
    }

    /** Returns whether entries, contents and parts of them may be written if there is room. */
    public boolean takesEntries() {
        return takesEntries;
    }

    public Scope reach() {
        return (bytes[start + DatagramLayout.FLAGS_AT] & DatagramLayout.SWARM) == 0 ? Scope.GROUP : Scope.SWARM;
    }

    /** Returns whether a message is about the sender's state, so that the header needs its root. */
    public boolean tellsRoot() {
        return tellsRoot;
    }

    /** Returns whether the datagram carries entries, contents or parts of them. */
    public boolean carriesEntries() {
        return carriesEntries;
    }

    /** Returns whether the datagram carries entries, offers some or asks for some. */
    public boolean namesEntries() {
        return namesEntries || carriesEntries;
    }

    /** Sets the root of the part of the sender's state that is compared, and the watermark of that state. */
    public DatagramWriter state(long watermark, Hash root) {
        DatagramLayout.u64(bytes, start + DatagramLayout.WATERMARK_AT, watermark);
        root.write(bytes, start + DatagramLayout.ROOT_AT);
        return this;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Returns where the datagram begins in {@link #bytes}. */
    public int offset() {
        return start;
    }

    /** Returns the length of the datagram so far. */
    public int length() {
        return position - start;
    }

    /** Returns how many bytes still fit. */
    public int room() {
        return limit - position;
    }

    /** Returns whether the datagram holds more than its header. */
    public boolean filled() {
        return position > start + DatagramLayout.HEADER_BYTES;
    }

    /** Returns how many bytes an empty datagram of this size has for messages. */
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
            case Message.Update m -> member(DatagramLayout.UPDATE, m.member(), m.source());
            case Message.Known m ->
                member(DatagramLayout.KNOWN, m.member(), m.member().id());
            case Message.Rosters m -> rosters(m.answer(), m.sums());
            case Message.Ping m -> ping(m.sequence(), m.target());
            case Message.Ack m -> numbered(DatagramLayout.ACK, m.sequence());
            case Message.Nack m -> numbered(DatagramLayout.NACK, m.sequence());
            case Message.PingRequest m -> pingRequest(m.sequence(), m.target(), m.address());
            case Message.Extension m -> extension(m.body());
        };
    }

    public boolean digest(int exchange) {
        return numbered(DatagramLayout.DIGEST, exchange);
    }

    /** Appends the answer to a digest, which says whether the states are the same. */
    public boolean compared(int exchange, boolean same) {
        return numbered(same ? DatagramLayout.SAME : DatagramLayout.DIFFERS, exchange);
    }

    /** Returns how many bytes {@link #push} takes for an entry. */
    public static int pushBytes(Entry entry) {
        return 4 + entry.encodedLength();
    }

    /** Returns how many bytes {@link #push} takes for an entry with its creation context. */
    public static int pushBytes(Entry entry, @Nullable CreationContext context) {
        return pushBytes(entry) + (context == null ? 0 : CreationContext.BYTES);
    }

    /**
     * Appends an entry. Returns false if it does not fit. The creation context goes along unless no datagram of this
     * size has room for both.
     */
    public boolean push(int hops, Entry entry, @Nullable CreationContext context) {
        int length = entry.encodedLength();
        CreationContext beside = beside(3 + length, context);
        if (!takesEntries || !begin(DatagramLayout.PUSH, 3 + length, beside)) {
            return false;
        }
        u8(Math.min(hops, 255));
        u16(length);
        entry.encode(bytes, position);
        position += length;
        trace(beside);
        carriesEntries = true;
        news();
        return true;
    }

    public boolean offer(long key, long version, long owner) {
        if (!begin(DatagramLayout.OFFER, 24)) {
            return false;
        }
        namesEntries = true;
        u64(key);
        u64(version);
        u64(owner);
        return true;
    }

    private boolean want(long key, int offset) {
        if (!begin(DatagramLayout.WANT, 12)) {
            return false;
        }
        namesEntries = true;
        u64(key);
        i32(offset);
        return true;
    }

    private boolean fragment(Message.Fragment m) {
        int length = 26 + m.part().length();
        CreationContext beside = beside(length, m.context());
        if (!takesEntries || !begin(DatagramLayout.FRAGMENT, length, beside)) {
            return false;
        }
        u64(m.key());
        u64(m.version());
        i32(m.total());
        i32(m.offset());
        part(m.part());
        trace(beside);
        return true;
    }

    private boolean chunk(Message.Chunk m) {
        if (!takesEntries
                || !begin(DatagramLayout.CHUNK, Hash.BYTES + 10 + m.part().length())) {
            return false;
        }
        hash(m.content());
        i32(m.total());
        i32(m.offset());
        part(m.part());
        return true;
    }

    private boolean fetch(Message.Fetch m) {
        if (!begin(DatagramLayout.FETCH, Hash.BYTES + 4)) {
            return false;
        }
        hash(m.content());
        i32(m.offset());
        return true;
    }

    private boolean nodes(Message.Nodes m) {
        if (!begin(DatagramLayout.NODES, 9 + 8 * Children.COUNT)) {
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
        Stamps stamps = m.stamps();
        if (!begin(DatagramLayout.LEAVES, 10 + 8 * Stamps.WIDTH * stamps.size())) {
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
    public boolean update(Member member, long source) {
        return member(DatagramLayout.UPDATE, member, source);
    }

    private boolean member(int kind, Member member, long source) {
        byte[] name = utf8(member.name());
        byte[] zone = utf8(member.zone().label());
        if (!begin(kind, 8 + Address.BYTES + 8 + 1 + 8 + 1 + name.length + 1 + zone.length)) {
            return false;
        }
        u64(member.id());
        address(member.address());
        u64(member.incarnation());
        u8(member.status().code());
        u64(source);
        text(name);
        text(zone);
        news();
        return true;
    }

    private boolean rosters(boolean answer, Sums sums) {
        if (!begin(DatagramLayout.ROSTERS, 2 + 8 * sums.size())) {
            return false;
        }
        u8(answer ? 1 : 0);
        u8(sums.bits());
        for (int i = 0; i < sums.size(); i++) {
            u64(sums.at(i));
        }
        return true;
    }

    private boolean ping(int sequence, long target) {
        if (!begin(DatagramLayout.PING, 12)) {
            return false;
        }
        i32(sequence);
        u64(target);
        return true;
    }

    private boolean pingRequest(int sequence, long target, Address address) {
        if (!begin(DatagramLayout.PING_REQUEST, 12 + Address.BYTES)) {
            return false;
        }
        i32(sequence);
        u64(target);
        address(address);
        return true;
    }

    /** Appends a message of the agent's second protocol. Returns false if it does not fit. */
    public boolean extension(Bytes body) {
        if (!begin(DatagramLayout.EXTENSION, 2 + body.length())) {
            return false;
        }
        sized(body);
        return true;
    }

    private boolean numbered(int kind, int number) {
        if (!begin(kind, 4)) {
            return false;
        }
        i32(number);
        return true;
    }

    private boolean begin(int kind, int bodyBytes) {
        if (room() < 1 + bodyBytes) {
            return false;
        }
        bytes[position++] = (byte) kind;
        tellsRoot |= DatagramLayout.tellsRoot(kind);
        return true;
    }

    /** Returns the context to write beside a message, or null if even an empty datagram has no room for both. */
    private @Nullable CreationContext beside(int bodyBytes, @Nullable CreationContext context) {
        return context != null && 1 + bodyBytes + CreationContext.BYTES <= capacity() ? context : null;
    }

    private boolean begin(int kind, int bodyBytes, @Nullable CreationContext context) {
        return context == null
                ? begin(kind, bodyBytes)
                : begin(kind | DatagramLayout.TRACED, bodyBytes + CreationContext.BYTES);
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

    private void news() {
        bytes[start + DatagramLayout.FLAGS_AT] |= DatagramLayout.NEWS;
    }

    private void part(Bytes part) {
        sized(part);
        carriesEntries = true;
        news();
    }
}
