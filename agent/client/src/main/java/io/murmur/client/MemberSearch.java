package io.murmur.client;

import io.murmur.client.internal.Request;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A search for the members of the whole swarm. Immutable. In a tree, each page asks every group, so do not poll it.
 */
public final class MemberSearch {
    private static final int PAGE_SIZE = 1_000;

    private final AgentRequests requests;
    private final String filter;
    /** Zero for the agent's default. */
    private final Duration within;

    MemberSearch(AgentRequests requests, String filter, Duration within) {
        this.requests = requests;
        this.filter = filter;
        this.within = within;
    }

    /** Returns this search with a further tag condition, such as {@code role=db} or {@code role!=db}. */
    public MemberSearch where(String condition) {
        return with("where", condition);
    }

    /** Returns this search for the members with a name, in any case. */
    public MemberSearch named(String name) {
        return with("name", name);
    }

    /** Returns this search without dead members and those that have left. */
    public MemberSearch live() {
        return with("status", "live");
    }

    /** Returns this search with the time that each page waits for other groups: 100 ms to a minute, by default 3 s. */
    public MemberSearch within(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout must be positive, not " + timeout);
        }
        return new MemberSearch(requests, filter, timeout);
    }

    private MemberSearch with(String parameter, String value) {
        return new MemberSearch(requests, filter + "&" + parameter + "=" + Request.urlEncode(value), within);
    }

    /** Returns the first page, with at most {@code limit} members: 1 to 1,000. Check whether it is partial. */
    public MemberPage page(int limit) {
        return page(limit, "");
    }

    /** Returns the page that follows a {@link MemberPage#next} cursor. */
    public MemberPage page(int limit, String after) {
        String path = "/v1/members?limit=" + limit + filter
                + (after.isEmpty() ? "" : "&after=" + Request.urlEncode(after))
                + (within.isZero() ? "" : "&within=" + within.toMillis() + "ms");
        return MemberPage.of(requests.get(path, within));
    }

    /**
     * Returns all matching members, and fetches their pages lazily.
     *
     * @throws MurmurException of kind {@code partial} if some groups do not respond; {@link #page} returns what the
     *     others know
     */
    public Stream<SwarmMember> stream() {
        return Stream.iterate(
                        Optional.of(wholePage("")),
                        Optional::isPresent,
                        page -> page.filter(MemberPage::hasNext).map(before -> wholePage(before.next())))
                .flatMap(page -> page.orElseThrow().members().stream());
    }

    private MemberPage wholePage(String after) {
        MemberPage page = page(PAGE_SIZE, after);
        if (page.coverage().isPartial()) {
            throw MurmurException.partial(
                    page.coverage().agents(), page.coverage().reason());
        }
        return page;
    }
}
