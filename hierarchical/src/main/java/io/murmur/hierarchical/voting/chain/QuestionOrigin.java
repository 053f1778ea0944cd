package io.murmur.hierarchical.voting.chain;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When a question was asked, which limits the blocks that can hold its result. The author writes this into the question's key, so
 * the id of the question covers it.
 *
 * @param millis the time at which it was asked
 * @param height of the author's next block; -1 if the key does not say
 * @param anchor the first 8 bytes of the hash of the author's last block, or of the first epoch at height 0. Nobody knows that
 *     hash in advance, so it proves that the question is newer than the block
 */
public record QuestionOrigin(long millis, long height, long anchor) {

    private static final Pattern NAME =
            Pattern.compile(DecisionNames.QUESTION + "([0-9]{1,18})/([0-9]{1,18})/([0-9a-f]{16})/");

    /**
     * Reads the origin from the name of an entry.
     *
     * @param millisMax the question was asked no later than this, whatever the name says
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
