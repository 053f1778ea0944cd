package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * ASCII armour: Base64 between two title lines, as in PEM files (RFC 7468), so that a file can be mailed and pasted.
 * The content ends with a CRC-32, which detects a lost or changed character.
 *
 * <p>Reading tolerates the line endings, indentation and encodings that editors, mail programs and shells introduce.
 * Base64 padding is omitted, because mail programs may escape equals signs.
 */
final class Armour {
    private static final int LINE = 64;
    private static final int CHECKSUM_BYTES = 4;
    private static final String TITLE = "-----%s MURMUR %s-----";
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN MURMUR ([A-Z ]+)-----");

    /** Matches everything but printable ASCII, such as whitespace and byte order marks. */
    private static final Pattern NON_PRINTABLE = Pattern.compile("[^\\x21-\\x7E]");

    private Armour() {}

    static String write(String title, Bytes content) {
        byte[] bytes = Arrays.copyOf(content.toArray(), content.length() + CHECKSUM_BYTES);
        int checksum = checksum(bytes, content.length());
        for (int i = 0; i < CHECKSUM_BYTES; i++) {
            bytes[content.length() + i] = (byte) (checksum >>> (24 - 8 * i));
        }
        byte[] lineEnd = {'\n'};
        String lines = Base64.getMimeEncoder(LINE, lineEnd).withoutPadding().encodeToString(bytes);
        return TITLE.formatted("BEGIN", title) + "\n" + lines + "\n" + TITLE.formatted("END", title) + "\n";
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    /**
     * Decodes the only block with this title, and ignores any text around it.
     *
     * @param file the raw bytes of the file, in any encoding
     */
    static Bytes read(String title, byte[] file) throws SwarmFileException {
        List<Bytes> blocks = readAll(title, file);
        if (blocks.size() > 1) {
            throw new SwarmFileException(false, "contains more than one " + name(title) + ": give each its own file");
        }
        return blocks.getFirst();
    }

    /** Decodes all blocks with this title, of which there must be at least one. */
    static List<Bytes> readAll(String title, byte[] file) throws SwarmFileException {
        // Latin-1 decodes any bytes. Dropping NULs handles UTF-16, and other non-ASCII is stripped later.
        String text = new String(file, StandardCharsets.ISO_8859_1).replace("\0", "");
        String begin = TITLE.formatted("BEGIN", title);
        int start = text.indexOf(begin);
        if (start < 0) {
            Matcher other = BEGIN.matcher(text);
            throw other.find()
                    ? new SwarmFileException(false, "contains a " + name(other.group(1)) + ", not a " + name(title))
                    : new SwarmFileException(false, "contains no " + name(title));
        }
        List<Bytes> blocks = new ArrayList<>();
        while (start >= 0) {
            int end = text.indexOf(TITLE.formatted("END", title), start + begin.length());
            if (end < 0) {
                throw new SwarmFileException(true, "is truncated: its last lines are missing");
            }
            blocks.add(decode(text.substring(start + begin.length(), end)));
            start = text.indexOf(begin, end);
        }
        return blocks;
    }

    private static String name(String title) {
        return "murmur " + title.toLowerCase(Locale.ROOT);
    }

    private static Bytes decode(String lines) throws SwarmFileException {
        byte[] bytes;
        try {
            // Mail programs prefix quoted lines with ">".
            bytes = Base64.getDecoder()
                    .decode(NON_PRINTABLE.matcher(lines).replaceAll("").replace(">", ""));
        } catch (IllegalArgumentException e) {
            throw damaged();
        }
        int length = bytes.length - CHECKSUM_BYTES;
        if (length < 0) {
            throw damaged();
        }
        int checksum = checksum(bytes, length);
        for (int i = 0; i < CHECKSUM_BYTES; i++) {
            if (bytes[length + i] != (byte) (checksum >>> (24 - 8 * i))) {
                throw damaged();
            }
        }
        return Bytes.copyOf(bytes, 0, length);
    }

    private static SwarmFileException damaged() {
        return new SwarmFileException(true, "is damaged: a character is missing or was changed");
    }
}
