package io.murmur.hierarchical.tree.wire;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Location;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.RecordReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes and decodes the values within tree messages. Each value has exactly one encoding. Malformed input fails the
 * reader's check, or makes a value's constructor throw {@link IllegalArgumentException}.
 */
final class TreeParts {
    /** The size of a descriptor without its nodes and zone. */
    private static final int DESCRIPTOR_BYTES = 23;

    /** The size of an address in bytes, which is also its type prefix. */
    private static final int IPV4 = 4;

    private static final int IPV6 = 16;

    /** The maximum size of a contact in bytes. */
    static final int CONTACT_BYTES_MAX = Long.BYTES + 1 + IPV6 + Short.BYTES;

    /** The prefix of an IPv4-mapped address. */
    private static final long MAPPED = 0xFFFFL;

    private TreeParts() {}

    static void absences(ByteBuffer to, List<MissingGroup> absences) {
        to.put((byte) absences.size());
        absences.forEach(absence -> absence(to, absence));
    }

    private static void absence(ByteBuffer to, MissingGroup absence) {
        Contact last = absence.last();
        to.putLong(absence.group()).putLong(absence.sinceMillis());
        flag(to, last != null);
        if (last != null) {
            contact(to, last);
        }
    }

    static void flag(ByteBuffer to, boolean flag) {
        to.put((byte) (flag ? 1 : 0));
    }

    static void descriptor(ByteBuffer to, Descriptor descriptor) {
        to.putLong(descriptor.group()).put((byte) descriptor.level());
        to.putLong(descriptor.term()).putInt(descriptor.number());
        contacts(to, descriptor.nodes());
        zone(to, descriptor.zone());
    }

    static void zone(ByteBuffer to, Zone zone) {
        byte[] label = bytes(zone);
        to.put((byte) label.length).put(label);
    }

    private static byte[] bytes(Zone zone) {
        return zone.label().getBytes(StandardCharsets.UTF_8);
    }

    static void contacts(ByteBuffer to, List<Contact> contacts) {
        to.put((byte) contacts.size());
        contacts.forEach(contact -> contact(to, contact));
    }

    static void contact(ByteBuffer to, Contact contact) {
        address(to.putLong(contact.id()), contact.address());
    }

    static void address(ByteBuffer to, Address address) {
        if (isMapped(address)) {
            to.put((byte) IPV4).putInt((int) address.low());
        } else {
            to.put((byte) IPV6).putLong(address.high()).putLong(address.low());
        }
        to.putShort((short) address.port());
    }

    private static boolean isMapped(Address address) {
        return address.high() == 0 && address.low() >>> Integer.SIZE == MAPPED;
    }

    private static int bytes(List<Contact> contacts) {
        int sum = 0;
        for (Contact contact : contacts) {
            sum += bytes(contact);
        }
        return sum;
    }

    /** Returns the encoded size of a descriptor in bytes. */
    static int bytes(Descriptor descriptor) {
        return DESCRIPTOR_BYTES + bytes(descriptor.zone()).length + bytes(descriptor.nodes());
    }

    /** Returns the encoded size of a contact in bytes. */
    static int bytes(Contact contact) {
        return Long.BYTES + 1 + (isMapped(contact.address()) ? IPV4 : IPV6) + Short.BYTES;
    }

    static void longs(ByteBuffer to, List<Long> longs) {
        to.put((byte) longs.size());
        longs.forEach(to::putLong);
    }

    static void summary(ByteBuffer to, Summary summary) {
        to.putInt(summary.live()).putInt(summary.groups()).putInt(summary.missing());
        to.putLong(summary.root()).putInt(summary.holders());
        to.putInt(summary.loads()).putLong(summary.asOfMillis());
        flag(to, summary.absent());
    }

    static Descriptor readDescriptor(RecordReader from) {
        long group = from.u64();
        int level = from.u8();
        long term = from.u64();
        int number = from.u32();
        List<Contact> nodes = readContacts(from, Descriptor.NODES_MAX);
        return new Descriptor(group, level, term, number, nodes, readZone(from));
    }

    static Location readLocation(RecordReader from) {
        Address address = readAddress(from);
        return new Location(readZone(from), address);
    }

    static Zone readZone(RecordReader from) {
        int length = count(from, Zone.LABEL_BYTES_MAX);
        if (length == 0) {
            return Zone.NONE;
        }
        byte[] bytes = from.bytes(length).toArray();
        String label = new String(bytes, StandardCharsets.UTF_8);
        from.check(Arrays.equals(bytes, label.getBytes(StandardCharsets.UTF_8)));
        return new Zone(label);
    }

    static List<Contact> readContacts(RecordReader from, int max) {
        return from.list(count(from, max), TreeParts::readContact);
    }

    static Contact readContact(RecordReader from) {
        return new Contact(from.u64(), readAddress(from));
    }

    static Address readAddress(RecordReader from) {
        int length = from.u8();
        if (length == IPV4) {
            return new Address(0, (MAPPED << Integer.SIZE) | Integer.toUnsignedLong(from.u32()), from.u16());
        }
        Address address = from.address();
        from.check(length == IPV6 && !isMapped(address)); // IPv4 must use the short form
        return address;
    }

    static List<Descriptor> readDescriptors(RecordReader from, int max) {
        return from.list(count(from, max), TreeParts::readDescriptor);
    }

    static List<Long> readLongs(RecordReader from) {
        return from.list(count(from, TreeMessage.INDEX_MAX), RecordReader::u64);
    }

    static List<MissingGroup> readAbsences(RecordReader from) {
        List<MissingGroup> absences = from.list(
                count(from, Directory.ABSENT_MAX),
                in -> new MissingGroup(in.u64(), in.u64(), flag(in) ? readContact(in) : null));
        from.check(absences.stream().filter(absence -> absence.last() != null).count() <= Directory.LAST_MAX);
        return absences;
    }

    static Summary readSummary(RecordReader from) {
        return new Summary(
                from.u32(), from.u32(), from.u32(), from.u64(), from.u32(), from.u32(), from.u64(), flag(from));
    }

    static int level(RecordReader from) {
        return count(from, Descriptor.LEVEL_MAX);
    }

    static boolean flag(RecordReader from) {
        return count(from, 1) == 1;
    }

    /** Reads a u8 that must not exceed {@code max}. */
    static int count(RecordReader from, int max) {
        int value = from.u8();
        from.check(value <= max);
        return value;
    }
}
