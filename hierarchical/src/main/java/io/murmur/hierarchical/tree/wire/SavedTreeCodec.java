package io.murmur.hierarchical.tree.wire;

import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Encodes a {@link SavedTree} for a store. Descriptors are brief, and directories have no absent groups. */
public final class SavedTreeCodec {
    private static final int FORMAT = 1;

    private SavedTreeCodec() {}

    public static byte[] write(SavedTree saved) {
        RecordWriter to = new RecordWriter().u8(FORMAT);
        descriptors(to, saved.view().chain());
        to.u8(saved.view().directories().size());
        for (Directory directory : saved.view().directories()) {
            descriptors(
                    to.u64(directory.unit()).u8(directory.level()),
                    IntStream.range(0, directory.size()).mapToObj(directory::at).toList());
        }
        to.u16(saved.losses().size());
        saved.losses().forEach(loss -> append(to, TopCodec.LOSS_BYTES_MAX, buffer -> TopCodec.loss(buffer, loss)));
        return to.toArray();
    }

    private static void descriptors(RecordWriter to, List<Descriptor> groups) {
        to.u16(groups.size());
        groups.forEach(
                group -> append(to, TreeParts.bytes(group), buffer -> TreeParts.descriptor(buffer, group.brief())));
    }

    private static void append(RecordWriter to, int bytesMax, Consumer<ByteBuffer> part) {
        ByteBuffer buffer = ByteBuffer.allocate(bytesMax);
        part.accept(buffer);
        to.bytes(Bytes.copyOf(buffer.array(), 0, buffer.position()));
    }

    /** Decodes a tree, or returns null if the bytes are malformed. */
    public static @Nullable SavedTree read(byte[] bytes) {
        RecordReader from = new RecordReader(Bytes.of(bytes));
        try {
            from.check(from.u8() == FORMAT);
            KnownTree view = new KnownTree(
                    readDescriptors(from),
                    from.list(
                            from.u8(), each -> Directory.of(each.u64(), TreeParts.level(each), readDescriptors(each))));
            return from.ifComplete(new SavedTree(view, from.list(from.u16(), TopCodec::readLoss)));
        } catch (IllegalArgumentException invalid) {
            return null; // a value's constructor rejected its fields
        }
    }

    private static List<Descriptor> readDescriptors(RecordReader from) {
        return from.list(from.u16(), TreeParts::readDescriptor);
    }
}
