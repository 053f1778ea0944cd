package io.murmur.sidecar.host.store;

import java.nio.ByteBuffer;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ObjectDataType;

/**
 * H2's default type, which all releases have written, but reading arrays in bulk. H2 reads them byte by byte, and
 * changing one large value reads its neighbours in the page.
 */
final class ByteArrayType extends ObjectDataType {
    /** H2's tags for an array and for its elements, if it has more than 15 bytes. */
    private static final short LONG_BYTE_ARRAY = 14 << Byte.SIZE | 1;

    static MVMap<byte[], byte[]> openMap(MVStore file, String name) {
        return file.openMap(
                name,
                new MVMap.Builder<byte[], byte[]>().keyType(new ByteArrayType()).valueType(new ByteArrayType()));
    }

    @Override
    public Object read(ByteBuffer from) {
        if (from.remaining() < Short.BYTES || from.getShort(from.position()) != LONG_BYTE_ARRAY) {
            return super.read(from);
        }
        from.position(from.position() + Short.BYTES);
        byte[] bytes = new byte[DataUtils.readVarInt(from)];
        from.get(bytes);
        return bytes;
    }
}
