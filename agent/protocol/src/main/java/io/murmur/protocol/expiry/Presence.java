package io.murmur.protocol.expiry;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where in a tree an owner of expiring keys is. The owner publishes it in an entry that expires with it too, and
 * rewrites it only when it changes or is voided. A <i>notice</i> is an entry that voids every older presence that names
 * a certain agent, group or unit.
 *
 * @param version the version of the entry
 * @param ancestry the ids of the owner's group and of its units below the top, lowest first; not empty
 */
public record Presence(long owner, long version, Address address, List<Long> ancestry) {
    static final Bytes NAME = name("presence");
    /** The name prefix of notices. The id of the agent, group or unit follows. */
    private static final Bytes NOTICE = name("gone/");

    private static final int FORMAT = 1;

    public Presence {
        ancestry = List.copyOf(ancestry);
    }

    private static Bytes name(String name) {
        return Bytes.of((OwnedName.RESERVED + name).getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns whether a notice about this agent, group or unit applies to the owner. */
    public boolean names(long id) {
        return id == owner || ancestry.contains(id);
    }

    /** Returns whether an entry has the key of a presence. */
    static boolean is(Entry entry) {
        return hasName(entry, NAME, 0);
    }

    private static boolean hasName(Entry entry, Bytes prefix, int suffixBytes) {
        int end = OwnedKey.PREFIX_BYTES + prefix.length();
        if (entry.keyLength() != end + suffixBytes || entry.scope() != Scope.SWARM) {
            return false;
        }
        byte[] key = entry.keyBytes();
        return OwnedKey.isOwned(key)
                && Arrays.equals(key, OwnedKey.PREFIX_BYTES, end, prefix.toArray(), 0, prefix.length());
    }

    /** Returns the key of the presence of the agent that owns another key. */
    static byte[] keyBeside(byte[] ownedKey) {
        byte[] key = Arrays.copyOf(ownedKey, OwnedKey.PREFIX_BYTES + NAME.length());
        NAME.copyTo(key, OwnedKey.PREFIX_BYTES);
        return key;
    }

    static Bytes value(Address address, List<Long> ancestry) {
        RecordWriter to = new RecordWriter().u8(FORMAT);
        to.u64(address.high()).u64(address.low()).u16(address.port()).u8(ancestry.size());
        ancestry.forEach(to::u64);
        return to.toBytes();
    }

    /** Decodes the entry of a presence. Returns null if it is deleted or invalid. */
    static @Nullable Presence read(Entry entry) {
        if (entry.kind() != Kind.INLINE) {
            return null;
        }
        RecordReader from = RecordReader.ofFormat(FORMAT, Bytes.of(entry.value()));
        Address address = from.address();
        List<Long> ancestry = from.list(from.u8(), RecordReader::u64);
        return from.isComplete() && !ancestry.isEmpty()
                ? new Presence(entry.owner(), entry.version(), address, ancestry)
                : null;
    }

    /** Returns the name of the notice about an agent, group or unit. */
    static Bytes noticeName(long id) {
        return new RecordWriter().bytes(NOTICE).u64(id).toBytes();
    }

    /** Returns the id that a notice is about, or 0 if the entry is not a notice. */
    static long noticed(Entry entry) {
        return entry.kind() == Kind.INLINE && hasName(entry, NOTICE, Long.BYTES)
                ? new RecordReader(Bytes.copyOf(entry.keyBytes(), entry.keyLength() - Long.BYTES, Long.BYTES)).u64()
                : 0;
    }
}
