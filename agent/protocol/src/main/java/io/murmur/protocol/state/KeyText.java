package io.murmur.protocol.state;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Formats keys for display. The result is always printable, whatever bytes a peer sent. */
final class KeyText {

    private KeyText() {}

    /** Returns the bytes as text if they are printable UTF-8, otherwise as {@code 0x} and hexadecimal digits. */
    static String of(byte[] bytes, int offset, int length) {
        try {
            ByteBuffer slice = ByteBuffer.wrap(bytes, offset, length);
            String text = StandardCharsets.UTF_8.newDecoder().decode(slice).toString();
            if (text.codePoints().noneMatch(Character::isISOControl)) {
                return text;
            }
        } catch (CharacterCodingException notText) {
            // fall back to hexadecimal
        }
        return "0x" + HexFormat.of().formatHex(bytes, offset, offset + length);
    }
}
