package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.query.facts.Where;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Encodes the values that queries and answers share. Readers throw {@link IllegalArgumentException} if out of range. */
public final class Fields {
    /** The longest text; the size of a message bounds all of them together. */
    private static final int TEXT_BYTES_MAX = 0xFFFF;

    private static final long IPV4_MAPPED = 0xFFFFL;

    private Fields() {}

    /** Reads a text. Unlike {@link RecordReader#text}, accepts U+FFFD, which a tag or a name may contain. */
    public static String text(RecordReader from) {
        return from.sized(TEXT_BYTES_MAX).text();
    }

    public static void flag(RecordWriter to, boolean flag) {
        to.u8(flag ? 1 : 0);
    }

    public static boolean flag(RecordReader from) {
        int flag = from.u8();
        from.check(flag <= 1);
        return flag == 1;
    }

    /** Reads a u32 that must not be negative. */
    public static int count(RecordReader from) {
        int count = from.u32();
        from.check(count >= 0);
        return count;
    }

    /** Adds two counts without overflow. */
    public static int sum(int one, int other) {
        return (int) Math.min(Integer.MAX_VALUE, (long) one + other);
    }

    @SuppressWarnings("EnumOrdinal") // GatherCodecProperties pins the order of the constants
    public static RecordWriter constant(RecordWriter to, Enum<?> constant) {
        return to.u8(constant.ordinal());
    }

    /** Reads one of some constants, written as its index. */
    public static <T> T constant(RecordReader from, T[] constants) {
        int index = from.u8();
        from.check(index < constants.length);
        return constants[Math.min(index, constants.length - 1)];
    }

    public static <T> void list(RecordWriter to, Collection<T> items, BiConsumer<RecordWriter, T> item) {
        to.u16(items.size());
        items.forEach(each -> item.accept(to, each));
    }

    public static <T> List<T> list(RecordReader from, Function<RecordReader, T> item) {
        return from.list(from.u16(), item);
    }

    public static void tags(RecordWriter to, Map<String, String> tags) {
        list(
                to,
                new TreeMap<>(tags).entrySet(),
                (out, tag) -> out.text(tag.getKey()).text(tag.getValue()));
    }

    public static Map<String, String> tags(RecordReader from) {
        SortedMap<String, String> tags = new TreeMap<>();
        list(from, in -> Map.entry(text(in), text(in))).forEach(tag -> tags.put(tag.getKey(), tag.getValue()));
        return Collections.unmodifiableSortedMap(tags);
    }

    public static void where(RecordWriter to, List<Where> conditions) {
        list(
                to,
                conditions,
                (out, where) -> out.text(where.name()).u8(where.equal() ? 1 : 0).text(where.value()));
    }

    public static List<Where> where(RecordReader from) {
        return list(from, in -> new Where(text(in), flag(in), text(in)));
    }

    public static void member(RecordWriter to, Member member) {
        Address address = member.address();
        boolean ipv4 = address.high() == 0 && address.low() >>> Integer.SIZE == IPV4_MAPPED;
        flag(to.u64(member.id()), ipv4);
        (ipv4 ? to.u32((int) address.low()) : to.u64(address.high()).u64(address.low())).u16(address.port());
        constant(to.u64(member.incarnation()), member.status());
        to.text(member.name()).text(member.zone().label());
    }

    public static Member member(RecordReader from) {
        long id = from.u64();
        Address address = flag(from)
                ? new Address(0, IPV4_MAPPED << Integer.SIZE | Integer.toUnsignedLong(from.u32()), from.u16())
                : from.address();
        return new Member(id, address, from.u64(), constant(from, Status.values()), text(from), new Zone(text(from)));
    }
}
