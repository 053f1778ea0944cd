package io.murmur.hierarchical.wire;

import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Side;
import io.murmur.hierarchical.tree.Summary;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes and reads {@link TreeMessage}s strictly. Every message has exactly one encoding. */
public final class TreeCodec {
    /** The length of the longest message in bytes. */
    public static final int BYTES_MAX = 1_100;

    /** More than a report takes beside a descriptor. */
    private static final int BESIDE_BYTES = 96;

    private static final int REPORT = 1;
    private static final int ABOVE = 2;
    private static final int INDEX = 3;
    private static final int LOOKUP = 4;
    private static final int LISTING = 5;
    private static final int FOUNDING = 6;
    private static final int MERGER = 7;
    private static final int REFERRAL = 8;
    private static final int COUNT = 9;
    private static final int COUNTED = 10;
    private static final int INQUIRY = 11;
    private static final int LEFT = 12;
    private static final int HAIL = 13;
    private static final int POINTER = 14;
    private static final int ROLL = 15;
    private static final int SEEK = 16;
    private static final int ABSENT = 17;

    private TreeCodec() {}

    // --- writing ---------------------------------------------------------------------------------------------------

    /** Returns the message in its only encoding, which has at most {@value #BYTES_MAX} bytes. */
    public static Bytes write(TreeMessage message) {
        ByteBuffer to = ByteBuffer.allocate(room(message)).put((byte) Family.TREE);
        switch (message) {
            case TreeMessage.Report report -> report(to.put((byte) REPORT), report);
            case TreeMessage.Above above -> {
                to.put((byte) ABOVE).put((byte) above.height()).put((byte) above.reach());
                TreeParts.flag(to, above.whole());
                TreeParts.descriptor(to, above.unit());
            }
            case TreeMessage.Index index -> {
                to.put((byte) INDEX).put((byte) index.level()).putLong(index.unit());
                TreeParts.longs(to, index.fingerprints());
            }
            case TreeMessage.Absent absent -> {
                to.put((byte) ABSENT).put((byte) absent.level()).putLong(absent.unit());
                TreeParts.absences(to, absent.groups());
            }
            case TreeMessage.Lookup lookup -> {
                to.put((byte) LOOKUP).put((byte) lookup.level()).putLong(lookup.unit());
                TreeParts.longs(to, lookup.fingerprints());
            }
            case TreeMessage.Listing listing -> {
                to.put((byte) LISTING).put((byte) listing.level()).putLong(listing.unit());
                to.put((byte) listing.groups().size());
                listing.groups().forEach(group -> TreeParts.descriptor(to, group));
            }
            case TreeMessage.Founding founding -> founding(to.put((byte) FOUNDING), founding);
            case TreeMessage.Merger merger -> {
                to.put((byte) MERGER).putLong(merger.group()).putLong(merger.term());
                TreeParts.descriptor(to, merger.into());
            }
            case TreeMessage.Referral referral ->
                TreeParts.contacts(to.put((byte) REFERRAL).put((byte) referral.shared()), referral.contacts());
            case TreeMessage.Inquiry inquiry -> to.put((byte) INQUIRY).putLong(inquiry.group());
            case TreeMessage.Left left -> to.put((byte) LEFT).putLong(left.group());
            case TreeMessage.Hail hail -> {
                to.put((byte) HAIL).put((byte) (hail.answer() ? 1 : 0)).putInt(hail.size());
                to.put((byte) hail.chain().size());
                hail.chain().forEach(unit -> TreeParts.descriptor(to, unit));
            }
            case TreeMessage.Count count -> to.put((byte) COUNT).putInt(count.number());
            case TreeMessage.Counted counted -> {
                to.put((byte) COUNTED).putInt(counted.number());
                to.put((byte) counted.height()).put((byte) counted.reach());
                TreeParts.summary(to, counted.summary());
            }
            case TreeMessage.Pointer pointer -> {
                to.put((byte) POINTER).putInt(pointer.number());
                TreeParts.contact(to, pointer.leader());
            }
            case TreeMessage.Roll roll -> TreeParts.contacts(to.put((byte) ROLL).putLong(roll.unit()), roll.members());
            case TreeMessage.Seek seek -> {
                TreeParts.contact(to.put((byte) SEEK), seek.self());
                TreeParts.zone(to, seek.zone());
            }
        }
        byte[] bytes = new byte[to.position()];
        to.flip().get(bytes);
        return Bytes.of(bytes);
    }

    /** Returns the encoded message as an extension, ready to add to a datagram. */
    public static Message.Extension wrap(TreeMessage message) {
        return new Message.Extension(write(message));
    }

    /** Returns enough bytes for a message. What agents say all the time gets little more than it needs. */
    private static int room(TreeMessage message) {
        return switch (message) {
            case TreeMessage.Report report ->
                BESIDE_BYTES + (report.self() == null ? 0 : TreeParts.bytes(report.self()));
            case TreeMessage.Above above -> BESIDE_BYTES + TreeParts.bytes(above.unit());
            default -> BYTES_MAX;
        };
    }

    /** Returns how many descriptors, from an index on, fit into a {@link TreeMessage.Listing}. At least one does. */
    public static int fitting(List<Descriptor> groups, int from) {
        int room = BYTES_MAX - 12;
        int count = 0;
        while (from + count < groups.size() && count < 255) {
            room -= TreeParts.bytes(groups.get(from + count));
            if (room < 0) {
                break;
            }
            count++;
        }
        return count;
    }

    /**
     * Returns to how many members a receiver may be asked to relay an order, so that the order still fits into a
     * datagram.
     */
    public static int relays(TreeMessage.Founding order) {
        int room = BYTES_MAX - write(order.relayedTo(List.of())).length();
        return Math.min(TreeMessage.CONTACTS_MAX, room / TreeParts.CONTACT_BYTES_MAX);
    }

    /** Returns the length of a contact in bytes. */
    public static int bytes(Contact contact) {
        return TreeParts.bytes(contact);
    }

    private static void report(ByteBuffer to, TreeMessage.Report report) {
        to.put((byte) report.level()).putLong(report.group()).putLong(report.replaced());
        TreeParts.summary(to, report.summary());
        to.putLong(report.chain()).putLong(report.directories());
        Descriptor self = report.self();
        to.put((byte) (self == null ? 0 : 1));
        if (self != null) {
            TreeParts.descriptor(to, self);
        }
    }

    private static void founding(ByteBuffer to, TreeMessage.Founding founding) {
        to.put((byte) founding.level()).putLong(founding.group()).putLong(founding.term());
        to.put((byte) (founding.side().upper() ? 1 : 0));
        TreeParts.address(to, founding.side().pivot().address());
        TreeParts.zone(to, founding.side().pivot().zone());
        half(to, founding.half());
        to.put((byte) founding.founders().size());
        for (int i = 0; i < founding.founders().size(); i++) {
            to.putLong(founding.founders().at(i));
        }
        half(to, founding.other());
        TreeParts.descriptor(to, founding.above());
        TreeParts.contacts(to, founding.relayTo());
    }

    private static void half(ByteBuffer to, TreeMessage.Founding.Half half) {
        to.putLong(half.group());
        TreeParts.contacts(to, half.nodes());
    }

    // --- reading ---------------------------------------------------------------------------------------------------

    /** Returns the message of these bytes, or null if they are none. */
    public static @Nullable TreeMessage read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        try {
            TreeMessage message = from.u8() == Family.TREE ? message(from) : null;
            return from.isWhole() ? message : null;
        } catch (IllegalArgumentException invalid) {
            return null; // cut off, or out of a range that the values themselves check
        }
    }

    private static @Nullable TreeMessage message(RecordReader from) {
        return switch (from.u8()) {
            case REPORT -> readReport(from);
            case ABOVE ->
                new TreeMessage.Above(
                        TreeParts.level(from), (byte) from.u8(), TreeParts.flag(from), TreeParts.readDescriptor(from));
            case INDEX -> new TreeMessage.Index(TreeParts.level(from), from.u64(), TreeParts.readLongs(from));
            case ABSENT -> new TreeMessage.Absent(TreeParts.level(from), from.u64(), TreeParts.readAbsences(from));
            case LOOKUP -> new TreeMessage.Lookup(TreeParts.level(from), from.u64(), TreeParts.readLongs(from));
            case LISTING ->
                new TreeMessage.Listing(
                        TreeParts.level(from),
                        from.u64(),
                        TreeParts.readDescriptors(from, 255));
            case FOUNDING -> readFounding(from);
            case MERGER -> new TreeMessage.Merger(from.u64(), from.u64(), TreeParts.readDescriptor(from));
            case REFERRAL ->
                new TreeMessage.Referral(
                        TreeParts.count(from, Zone.LABEL_BYTES_MAX),
                        TreeParts.readContacts(from, TreeMessage.CONTACTS_MAX));
            case INQUIRY -> new TreeMessage.Inquiry(from.u64());
            case LEFT -> new TreeMessage.Left(from.u64());
            case HAIL -> new TreeMessage.Hail(TreeParts.flag(from), from.u32(), TreeParts.readDescriptors(from, Descriptor.LEVEL_MAX + 1));
            case COUNT -> new TreeMessage.Count(from.u32());
            case COUNTED ->
                new TreeMessage.Counted(
                        from.u32(), TreeParts.level(from), TreeParts.level(from), TreeParts.readSummary(from));
            case POINTER -> new TreeMessage.Pointer(from.u32(), TreeParts.readContact(from));
            case ROLL -> new TreeMessage.Roll(from.u64(), TreeParts.readContacts(from, TreeMessage.ROLL_MAX));
            case SEEK -> new TreeMessage.Seek(TreeParts.readContact(from), TreeParts.readZone(from));
            default -> null;
        };
    }

    private static TreeMessage readReport(RecordReader from) {
        int level = TreeParts.level(from);
        long group = from.u64();
        long replaced = from.u64();
        Summary summary = TreeParts.readSummary(from);
        long chain = from.u64();
        long directories = from.u64();
        Descriptor self = TreeParts.flag(from) ? TreeParts.readDescriptor(from) : null;
        return new TreeMessage.Report(level, group, replaced, self, summary, chain, directories);
    }

    private static TreeMessage readFounding(RecordReader from) {
        int level = TreeParts.level(from);
        long group = from.u64();
        long term = from.u64();
        boolean upper = TreeParts.flag(from);
        Side side = new Side(TreeParts.readSite(from), upper);
        TreeMessage.Founding.Half half = readHalf(from);
        long[] founders = new long[TreeParts.count(from, TreeMessage.FOUNDERS_MAX)];
        for (int i = 0; i < founders.length; i++) {
            founders[i] = from.u64();
        }
        return new TreeMessage.Founding(
                level,
                group,
                term,
                side,
                half,
                Ids.of(founders),
                readHalf(from),
                TreeParts.readDescriptor(from),
                TreeParts.readContacts(from, TreeMessage.CONTACTS_MAX));
    }

    private static TreeMessage.Founding.Half readHalf(RecordReader from) {
        return new TreeMessage.Founding.Half(from.u64(), TreeParts.readContacts(from, Descriptor.BRIEF_NODES));
    }
}
