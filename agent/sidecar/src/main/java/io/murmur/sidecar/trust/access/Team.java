package io.murmur.sidecar.trust.access;

import io.murmur.config.Size;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.PartKey;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The stored names of teams. */
public final class Team {
    public static final String ROOT = "team/";

    public static final String NAME_RULE = "up to 24 lower-case letters and digits, with single dashes between them";

    public static final long QUOTA_DEFAULT = 4 << 20;

    /** The largest batch must fit into a gateway's share of it. */
    private static final Size QUOTA_MIN = new Size(512 << 10);

    /** Without a dash at its end or two in a row, so that no team's services start like another's. */
    private static final Pattern NAME = Pattern.compile("(?=.{1,24}\\z)[a-z0-9]+(-[a-z0-9]+)*");

    private static final String SERVICES = "--";

    private Team() {}

    public static boolean isName(String team) {
        return NAME.matcher(team).matches();
    }

    /** Returns the bytes, or throws {@link IllegalArgumentException} if the text is no size, or too small. */
    public static long parseQuota(String text) {
        long bytes = Size.parse(text).bytes();
        if (bytes < QUOTA_MIN.bytes()) {
            throw new IllegalArgumentException("a quota has at least " + QUOTA_MIN);
        }
        return bytes;
    }

    /** Returns the prefix of a team's keys, locks and values that merge. */
    public static String prefix(String team) {
        return ROOT + team + "/";
    }

    public static String servicePrefix(String team) {
        return team + SERVICES;
    }

    /** Returns the team that a stored name would belong to, or the empty string. */
    public static String ofName(String stored) {
        int end = stored.startsWith(ROOT) ? stored.indexOf('/', ROOT.length()) : -1;
        return end < 0 ? "" : stored.substring(ROOT.length(), end);
    }

    /** Returns the team in the name of a job, which also owns its sessions, or the empty string. */
    public static String ofJob(String name) {
        return name.substring(0, Math.max(0, name.indexOf('/')));
    }

    /** Returns the team whose quota an entry counts against, or the empty string. */
    public static String of(Entry entry) {
        return entry.isOwned() ? "" : ofName(nameOf(entry));
    }

    /** Returns the name under which applications read an entry: its key, or the name of a value that merges. */
    public static String nameOf(Entry entry) {
        Part part = PartKey.isPart(entry) ? Part.readKey(entry) : null;
        if (part != null) {
            return part.name();
        }
        OwnedName owned = entry.isOwned() ? OwnedName.read(entry.keyBytes()) : null;
        return new String(owned == null ? entry.keyBytes() : owned.name(), StandardCharsets.UTF_8);
    }
}
