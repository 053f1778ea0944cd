package io.murmur.sidecar.feature.log;

import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.os.transport.Addresses;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Members that made the same transition at about the same time. The log line names a few and counts the rest. */
final class MemberList {
    private static final int NAMED_MAX = 3;

    private final List<Member> named = new ArrayList<>(NAMED_MAX);
    private final Set<Long> ids = new HashSet<>();

    /** Adds a member once, however often it flaps. Returns whether it is the first. */
    boolean add(Member member) {
        if (!ids.add(member.id())) {
            return false;
        }
        if (named.size() < NAMED_MAX) {
            named.add(member);
        }
        return count() == 1;
    }

    int count() {
        return ids.size();
    }

    /** Returns {@code ben at 10.0.0.2:7946}, or {@code 40 members} with the first few in brackets. */
    @Override
    public String toString() {
        List<String> names = named.stream().map(MemberList::text).toList();
        if (count() > NAMED_MAX) {
            return String.format(Locale.ROOT, "%,d members (%s and others)", count(), String.join(", ", names));
        }
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /** Returns a member's name and address. */
    static String text(Member member) {
        return member.name() + " at " + Addresses.text(member.address());
    }
}
