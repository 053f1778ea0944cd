package io.murmur.hierarchical.tree.wire;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Side;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and strictly decodes {@link TreeMessage}s. Every message has exactly one encoding. */
public final class TreeCodec {
    /** The maximum message size in bytes. */
    public static final int BYTES_MAX = DatagramLayout.EXTENSION_BODY_BYTES;

    /** The bytes that an extension adds to its body. */
    public static final int EXTENSION_BYTES = 3;

    /** The size of a report without its descriptor, which is also an upper bound for an update about a unit. */
    private static final int REPORT_BYTES = 73;

    private static final int REPORT = 1;
    private static final int ABOVE = 2;
    private static final int INDEX = 3;
    private static final int LOOKUP = 4;
    private static final int LISTING = 5;
    private static final int SPLIT = 6;
    private static final int MERGE = 7;
    private static final int REFERRAL = 8;
    private static final int COUNT_REQUEST = 9;
    private static final int COUNT_RESPONSE = 10;
    private static final int INQUIRY = 11;
    private static final int LEFT = 12;
    private static final int DISCOVERY = 13;
    private static final int COUNT_REDIRECT = 14;
    private static final int ADDRESS_LIST = 15;
    private static final int SEEK = 16;
    private static final int ABSENT = 17;
    private static final int ORDER_SIGNATURE = 18;
    private static final int GROUP_REQUEST = 19;
    private static final int GROUP_RESPONSE = 20;

    /** The most that a signature adds to the datagram of an order. */
    private static final int SIGNATURE_BYTES = EXTENSION_BYTES + 11 + Hash.BYTES + ElectionMessage.SIGNATURE_BYTES_MAX;

    private TreeCodec() {}

    /** Returns the message's canonical encoding, at most {@value #BYTES_MAX} bytes. */
    public static Bytes write(TreeMessage message) {
        ByteBuffer to = ByteBuffer.allocate(capacity(message)).put((byte) Family.TREE);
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
            case TreeMessage.Split split -> split(to.put((byte) SPLIT), split);
            case TreeMessage.Merge merge -> {
                to.put((byte) MERGE).putLong(merge.group()).putLong(merge.term());
                TreeParts.descriptor(to, merge.into());
            }
            case TreeMessage.Referral referral ->
                TreeParts.contacts(to.put((byte) REFERRAL).put((byte) referral.shared()), referral.contacts());
            case TreeMessage.Inquiry inquiry -> to.put((byte) INQUIRY).putLong(inquiry.group());
            case TreeMessage.Left left -> to.put((byte) LEFT).putLong(left.group());
            case TreeMessage.Discovery discovery -> discovery(to.put((byte) DISCOVERY), discovery);
            case TreeMessage.CountRequest count -> to.put((byte) COUNT_REQUEST).putInt(count.number());
            case TreeMessage.CountResponse counted -> {
                to.put((byte) COUNT_RESPONSE).putInt(counted.number());
                to.put((byte) counted.height()).put((byte) counted.reach());
                TreeParts.summary(to, counted.summary());
            }
            case TreeMessage.CountRedirect redirect -> {
                to.put((byte) COUNT_REDIRECT).putInt(redirect.number());
                TreeParts.contact(to, redirect.leader());
            }
            case TreeMessage.AddressList addresses ->
                TreeParts.contacts(to.put((byte) ADDRESS_LIST).putLong(addresses.unit()), addresses.members());
            case TreeMessage.OrderSignature signature -> signature(to.put((byte) ORDER_SIGNATURE), signature);
            case TreeMessage.GroupRequest request ->
                to.put((byte) GROUP_REQUEST).putLong(request.group());
            case TreeMessage.GroupResponse response ->
                to.put((byte) GROUP_RESPONSE).putLong(response.group()).putLong(response.leader());
            case TreeMessage.Seek seek -> {
                TreeParts.contact(to.put((byte) SEEK), seek.self());
                TreeParts.zone(to, seek.zone());
            }
        }
        return Bytes.copyOf(to.array(), 0, to.position());
    }

    /** Returns the encoded message as an extension, ready to add to a datagram. */
    public static Message.Extension wrap(TreeMessage message) {
        return new Message.Extension(write(message));
    }

    /** Appends a report to a datagram, if it fits. */
    public static void append(TreeMessage.Report report, DatagramWriter datagram) {
        ByteBuffer body = datagram.extension(length(report));
        if (body != null) {
            report(body.put((byte) Family.TREE).put((byte) REPORT), report);
        }
    }

    private static int length(TreeMessage.Report report) {
        return REPORT_BYTES + (report.self() == null ? 0 : TreeParts.bytes(report.self()));
    }

    /** Returns the extensions that must share a datagram: an order's signature, if any, and the message. */
    public static List<Message> wrapSigned(TreeMessage message) {
        TreeMessage.OrderSignature signature = message instanceof TreeMessage.Order order ? order.signature() : null;
        return signature == null ? List.of(wrap(message)) : List.of(wrap(signature), wrap(message));
    }

    /** Returns the buffer size for a message. Frequent messages get a tight bound, to save allocation. */
    private static int capacity(TreeMessage message) {
        return switch (message) {
            case TreeMessage.Report report -> length(report);
            case TreeMessage.Above above -> REPORT_BYTES + TreeParts.bytes(above.unit());
            default -> BYTES_MAX;
        };
    }

    /** Returns how many descriptors, starting at an index, fit into a {@link TreeMessage.Listing}; at least one. */
    public static int fitting(List<Descriptor> groups, int from) {
        int space = BYTES_MAX - 12;
        int count = 0;
        while (from + count < groups.size() && count < 255) {
            space -= TreeParts.bytes(groups.get(from + count));
            if (space < 0) {
                break;
            }
            count++;
        }
        return count;
    }

    /** Returns how many bytes of founders and relay targets fit into a datagram besides an order and its signature. */
    public static int space(TreeMessage.Split order) {
        return DatagramLayout.MESSAGES_BYTES
                - EXTENSION_BYTES
                - SIGNATURE_BYTES
                - write(order).length();
    }

    /** Returns the encoded size of a contact in bytes. */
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

    private static void split(ByteBuffer to, TreeMessage.Split split) {
        to.put((byte) split.level()).putLong(split.group()).putLong(split.term());
        to.put((byte) (split.side().upper() ? 1 : 0));
        TreeParts.address(to, split.side().pivot().address());
        TreeParts.zone(to, split.side().pivot().zone());
        half(to, split.half());
        to.put((byte) split.founders().size());
        for (int i = 0; i < split.founders().size(); i++) {
            to.putLong(split.founders().at(i));
        }
        half(to, split.other());
        TreeParts.descriptor(to, split.above());
        TreeParts.contacts(to, split.relayTo());
    }

    private static void signature(ByteBuffer to, TreeMessage.OrderSignature signature) {
        byte[] founders = signature.founders().toArray();
        to.putLong(signature.signer()).put(founders);
        to.put((byte) signature.bytes().length()).put(signature.bytes().toArray());
    }

    private static void discovery(ByteBuffer to, TreeMessage.Discovery discovery) {
        TreeParts.flag(to, discovery.response());
        to.putInt(discovery.size()).put((byte) discovery.chain().size());
        discovery.chain().forEach(unit -> TreeParts.descriptor(to, unit));
    }

    private static void half(ByteBuffer to, TreeMessage.Split.Half half) {
        to.putLong(half.group());
        TreeParts.contacts(to, half.nodes());
    }

    /** Decodes a message, or returns null if the bytes are malformed. */
    public static @Nullable TreeMessage read(Bytes bytes) {
        return read(new RecordReader(bytes));
    }

    /** Decodes a message of a datagram in place, or returns null. An order gets the signature that precedes it. */
    public static @Nullable TreeMessage read(DatagramReader datagram, int index) {
        TreeMessage message = read(reader(datagram, index));
        return message instanceof TreeMessage.Order order ? order.signed(signatureBefore(datagram, index)) : message;
    }

    private static TreeMessage.@Nullable OrderSignature signatureBefore(DatagramReader datagram, int index) {
        return index > 0
                        && datagram.kind(index - 1) == DatagramLayout.EXTENSION
                        && read(reader(datagram, index - 1)) instanceof TreeMessage.OrderSignature signature
                ? signature
                : null;
    }

    private static RecordReader reader(DatagramReader datagram, int index) {
        return new RecordReader(datagram.bytes(), datagram.bodyOffset(index), datagram.bodyLength(index));
    }

    private static @Nullable TreeMessage read(RecordReader from) {
        try {
            return from.ifComplete(from.u8() == Family.TREE ? message(from) : null);
        } catch (IllegalArgumentException invalid) {
            return null; // a value's constructor rejected its fields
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
                new TreeMessage.Listing(TreeParts.level(from), from.u64(), TreeParts.readDescriptors(from, 255));
            case SPLIT -> readSplit(from);
            case MERGE -> new TreeMessage.Merge(from.u64(), from.u64(), TreeParts.readDescriptor(from), null);
            case REFERRAL ->
                new TreeMessage.Referral(
                        TreeParts.count(from, Zone.LABEL_BYTES_MAX),
                        TreeParts.readContacts(from, TreeMessage.CONTACTS_MAX));
            case INQUIRY -> new TreeMessage.Inquiry(from.u64());
            case LEFT -> new TreeMessage.Left(from.u64());
            case DISCOVERY ->
                new TreeMessage.Discovery(
                        TreeParts.flag(from), from.u32(), TreeParts.readDescriptors(from, Descriptor.LEVEL_MAX + 1));
            case COUNT_REQUEST -> new TreeMessage.CountRequest(from.u32());
            case COUNT_RESPONSE ->
                new TreeMessage.CountResponse(
                        from.u32(), TreeParts.level(from), TreeParts.level(from), TreeParts.readSummary(from));
            case COUNT_REDIRECT -> new TreeMessage.CountRedirect(from.u32(), TreeParts.readContact(from));
            case ADDRESS_LIST ->
                new TreeMessage.AddressList(from.u64(), TreeParts.readContacts(from, TreeMessage.ADDRESS_LIST_MAX));
            case SEEK -> new TreeMessage.Seek(TreeParts.readContact(from), TreeParts.readZone(from));
            case ORDER_SIGNATURE ->
                new TreeMessage.OrderSignature(
                        from.u64(),
                        from.hash(),
                        from.bytes(TreeParts.count(from, ElectionMessage.SIGNATURE_BYTES_MAX)));
            case GROUP_REQUEST -> new TreeMessage.GroupRequest(from.u64());
            case GROUP_RESPONSE -> new TreeMessage.GroupResponse(from.u64(), from.u64());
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

    private static TreeMessage readSplit(RecordReader from) {
        int level = TreeParts.level(from);
        long group = from.u64();
        long term = from.u64();
        boolean upper = TreeParts.flag(from);
        Side side = new Side(TreeParts.readLocation(from), upper);
        TreeMessage.Split.Half half = readHalf(from);
        long[] founders = new long[TreeParts.count(from, TreeMessage.FOUNDERS_MAX)];
        for (int i = 0; i < founders.length; i++) {
            founders[i] = from.u64();
        }
        return new TreeMessage.Split(
                level,
                group,
                term,
                side,
                half,
                Ids.of(founders),
                readHalf(from),
                TreeParts.readDescriptor(from),
                TreeParts.readContacts(from, TreeMessage.CONTACTS_MAX),
                null);
    }

    private static TreeMessage.Split.Half readHalf(RecordReader from) {
        return new TreeMessage.Split.Half(from.u64(), TreeParts.readContacts(from, Descriptor.BRIEF_NODES));
    }
}
