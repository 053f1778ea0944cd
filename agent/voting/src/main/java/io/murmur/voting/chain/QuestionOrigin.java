package io.murmur.voting.chain;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When a question was asked, which bounds the blocks that can contain its result. The origin is part of the question's
 * key, so the question's id covers it.
 *
 * @param millis the time of asking
 * @param height the height of the author's next block; -1 if the key has no origin
 * @param anchor the first 8 bytes of the hash of the author's last block, or of the first epoch at height 0. The hash
 *     is unpredictable, so it proves that the question is newer than the block
 */
public record QuestionOrigin(long millis, long height, long anchor) {

    private static final Pattern NAME =
            Pattern.compile(DecisionNames.QUESTION + "([0-9]{1,18})/([0-9]{1,18})/([0-9a-f]{16})/");

    /**
     * Parses the origin in an entry's name.
     *
     * @param millisMax an upper bound for the time of asking, which overrides the name
     */
    static QuestionOrigin of(String name, long millisMax) {
        Matcher parts = NAME.matcher(name);
        return parts.lookingAt()
                ? new QuestionOrigin(
                        Math.min(millisMax, Long.parseLong(parts.group(1))),
                        Long.parseLong(parts.group(2)),
                        HexFormat.fromHexDigitsToLong(parts.group(3)))
                : new QuestionOrigin(millisMax, -1, 0);
    }

    /** Returns the name of an entry with this origin. */
    public String name(String suffix) {
        return DecisionNames.QUESTION + millis + "/" + height + "/"
                + HexFormat.of().toHexDigits(anchor) + "/" + suffix;
    }
}
