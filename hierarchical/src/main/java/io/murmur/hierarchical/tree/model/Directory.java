package io.murmur.hierarchical.tree.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The descriptors of a unit's groups, sorted by id, and its missing groups. Immutable. The digest is the sum of the
 * fingerprints, so it is order-independent and updates in constant time.
 */
public final class Directory {
    /** The maximum number of missing groups; the most recent are retained. */
    public static final int ABSENT_MAX = 48;

    /** How many of the most recent missing groups retain their last leader. */
    public static final int LAST_MAX = 4;

    private static final Comparator<Descriptor> BY_GROUP = (a, b) -> Long.compareUnsigned(a.group(), b.group());

    private final long unit;
    private final int level;
    private final Descriptor[] groups;
    private final List<MissingGroup> absent;
    /** The sum of the listed groups' fingerprints. */
    private final long digest;

    private final boolean partial;
    private final int ephemeral;

    /** The id of each group's leader, or 0, so that a search for one reads no descriptor. */
    private final long[] leaders;

    private Directory(
            long unit, int level, Descriptor[] groups, List<MissingGroup> absent, long digest, boolean partial) {
        this.unit = unit;
        this.level = level;
        this.groups = groups;
        this.absent = absent;
        this.digest = digest;
        this.partial = partial;
        this.leaders = new long[groups.length];
        int count = 0;
        for (int i = 0; i < groups.length; i++) {
            leaders[i] = groups[i].leader();
            count += groups[i].isEphemeral() ? 1 : 0;
        }
        this.ephemeral = count;
    }

    public static Directory empty(long unit, int level) {
        return new Directory(unit, level, new Descriptor[0], List.of(), 0, false);
    }

    /** Returns a directory of these groups, whose ids must be distinct. */
    public static Directory of(long unit, int level, List<Descriptor> groups) {
        List<Descriptor> sorted = new ArrayList<>(groups);
        sorted.sort(BY_GROUP);
        long digest = 0;
        for (Descriptor group : sorted) {
            digest += group.fingerprint();
        }
        return new Directory(unit, level, sorted.toArray(new Descriptor[0]), List.of(), digest, false);
    }

    /** Returns the unit's id. */
    public long unit() {
        return unit;
    }

    /** Returns the unit's level. Its groups are one level below. */
    public int level() {
        return level;
    }

    public int size() {
        return groups.length;
    }

    /** Returns the number of groups whose leaders vote: the lasting ones, or all if none is. */
    public int voters() {
        return ephemeral < size() ? size() - ephemeral : size();
    }

    /** Returns the leaders of the ephemeral groups. */
    public LongStream ephemeralLeaders() {
        return ephemeral == 0
                ? LongStream.empty()
                : Arrays.stream(groups).filter(Descriptor::isEphemeral).mapToLong(Descriptor::leader);
    }

    /** Returns the group at an index, in the order of ids. */
    public Descriptor at(int index) {
        return groups[index];
    }

    /** Returns the id of the leader of the group at an index, or 0. */
    public long leaderAt(int index) {
        return leaders[index];
    }

    /** Returns a group's descriptor, or null if the group is not listed. */
    public @Nullable Descriptor find(long group) {
        int index = indexOf(group);
        return index < 0 ? null : groups[index];
    }

    /** Returns whether an agent leads one of the groups. */
    public boolean isLedBy(long id) {
        return leader(id) != null;
    }

    /** Returns an agent as the first group that it leads lists it, or null if it leads none. */
    public @Nullable Contact leader(long id) {
        for (int i = 0; i < leaders.length; i++) {
            if (leaders[i] == id && id != 0) {
                return groups[i].node(0);
            }
        }
        return null;
    }

    /** Returns whether the unit may have groups that are neither listed nor missing, because its leader is rebuilding it. */
    public boolean isPartial() {
        return partial;
    }

    public Directory withPartial(boolean value) {
        return value == partial ? this : new Directory(unit, level, groups, absent, digest, value);
    }

    /** Returns a 64-bit digest of the listed and missing groups, and of whether they are all. */
    public long digest() {
        long sum = digest + (partial ? 1 : 0);
        for (int i = 0; i < absent.size(); i++) {
            sum += absent.get(i).fingerprint();
        }
        return sum;
    }

    /** Returns the missing groups, oldest first. */
    public List<MissingGroup> absent() {
        return absent;
    }

    /** Returns this directory with its missing groups replaced. Drops the oldest beyond the limit. */
    public Directory withAbsent(List<MissingGroup> absences) {
        List<MissingGroup> latest = new ArrayList<>(absences.size());
        int remembered = 0;
        for (int i = absences.size() - 1; i >= 0 && latest.size() < ABSENT_MAX; i--) {
            MissingGroup absence = absences.get(i);
            remembered += absence.last() == null ? 0 : 1;
            latest.add(remembered > LAST_MAX ? absence.ledBy(null) : absence);
        }
        return new Directory(unit, level, groups, List.copyOf(latest.reversed()), digest, partial);
    }

    /** Returns this directory with a group moved from listed to missing. */
    public Directory missing(MissingGroup absence) {
        Directory rest = without(absence.group());
        Descriptor known = find(absence.group());
        List<MissingGroup> absences = new ArrayList<>(rest.absent);
        absences.add(known == null ? absence : absence.ledBy(known.node(0)));
        return rest.withAbsent(absences);
    }

    private List<MissingGroup> absentBut(long group) {
        return absent.stream().noneMatch(absence -> absence.group() == group)
                ? absent
                : absent.stream().filter(absence -> absence.group() != group).toList();
    }

    /** Returns this directory with a descriptor added or replaced. The group ceases to be missing. */
    public Directory with(Descriptor group) {
        List<MissingGroup> others = absentBut(group.group());
        int index = indexOf(group.group());
        if (index >= 0) {
            Descriptor[] changed = groups.clone();
            changed[index] = group;
            return new Directory(
                    unit, level, changed, others, digest - groups[index].fingerprint() + group.fingerprint(), partial);
        }
        int insertion = -index - 1;
        Descriptor[] grown = new Descriptor[groups.length + 1];
        System.arraycopy(groups, 0, grown, 0, insertion);
        grown[insertion] = group;
        System.arraycopy(groups, insertion, grown, insertion + 1, groups.length - insertion);
        return new Directory(unit, level, grown, others, digest + group.fingerprint(), partial);
    }

    /** Returns this directory without a group, whether listed or missing. */
    public Directory without(long group) {
        List<MissingGroup> others = absentBut(group);
        int index = indexOf(group);
        if (index < 0) {
            return others.size() == absent.size() ? this : withAbsent(others);
        }
        Descriptor[] rest = new Descriptor[groups.length - 1];
        System.arraycopy(groups, 0, rest, 0, index);
        System.arraycopy(groups, index + 1, rest, index, rest.length - index);
        return new Directory(unit, level, rest, others, digest - groups[index].fingerprint(), partial);
    }

    /** Returns the index of a group, or -(insertion point) - 1 if it is not listed. */
    public int indexOf(long group) {
        int low = 0;
        int high = groups.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(groups[middle].group(), group);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    @Override
    public String toString() {
        return "Directory[" + Long.toHexString(unit) + ", level " + level + ", " + groups.length + " groups]";
    }
}
