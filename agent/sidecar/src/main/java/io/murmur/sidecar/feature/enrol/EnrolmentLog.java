package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentsDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.os.transport.Addresses;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whom the issuers have enrolled. Each writes pages into entries of its own, so that the log outlasts its disk and
 * the token. Thread-safe.
 */
final class EnrolmentLog {
    /** For each issuer. Every agent stores them. */
    static final int PAGES_MAX = 256;

    private static final int PAGE_BYTES_MAX = 900;

    /** Outlasts the longest {@code security.returnWithin}. */
    private static final Lifetime RETENTION = new Lifetime(JoinTokens.RETENTION_MILLIS, false);

    private final Node node;
    private final IssuerEntries entries;
    private final Publisher publisher;
    private final SecureRandom random = new SecureRandom();

    /** The last page, after the full ones that are not written yet. */
    private final Deque<Page> pages = new ArrayDeque<>();

    private boolean quiet = true;

    private static final class Page {
        final String name;
        final List<Enrollee> enrollees = new ArrayList<>();

        /** Null if the page has changed since. */
        @Nullable
        CompletableFuture<Boolean> write;

        Page(long id) {
            name = IssuerEntries.ENROLLED + Encodings.hex(id);
        }
    }

    EnrolmentLog(Node node, IssuerEntries entries) {
        this.node = node;
        this.entries = entries;
        this.publisher = new Publisher(node);
    }

    /** Logs an enrolment at once, or in a burst at the next {@link #flush}, because each write goes to all agents. */
    synchronized void add(Enrollee added) {
        List<Enrollee> last = new ArrayList<>(pages.isEmpty() ? List.of() : pages.getLast().enrollees);
        if (last.stream().anyMatch(each -> each.id() == added.id() && each.token() == added.token())) {
            return;
        }
        last.add(added);
        int bytesMax =
                Math.min(PAGE_BYTES_MAX, node.config().settings().limits().valueBytesMax());
        if (pages.isEmpty() || Enrollee.encode(last).length() > bytesMax) {
            // With a random name, an issuer that has lost its data overwrites no page.
            pages.add(new Page(random.nextLong()));
        }
        if (pages.size() > PAGES_MAX) {
            pages.removeFirst();
        }
        pages.getLast().enrollees.add(added);
        pages.getLast().write = null;
        if (quiet) {
            flush();
        }
    }

    /** Writes the pages that have changed or were rejected, and deletes the oldest. */
    synchronized void flush() {
        quiet = true;
        for (Page page : List.copyOf(pages)) {
            CompletableFuture<Boolean> write = page.write;
            if (write == null || !write.getNow(true)) {
                quiet = false;
                page.write = publisher
                        .writeOnce(page.name, Enrollee.encode(page.enrollees), RETENTION)
                        .handle((outcome, _) -> outcome instanceof Outcome.Written);
            } else if (write.getNow(false) && !page.equals(pages.getLast())) {
                pages.remove(page);
            }
        }
        newestFirst(node.self().id()).skip(PAGES_MAX).forEach(entry -> {
            var _ = node.writes().delete(entry.keyBytes(), Scope.SWARM, entry::equals);
        });
    }

    private Stream<Entry> newestFirst(long issuer) {
        return entries.find(node.view(), IssuerEntries.ENROLLED, owner -> owner == issuer)
                .sorted(Comparator.comparingLong(Entry::version).reversed());
    }

    /** Returns what some issuers have logged. Any other member's pages could get an honest agent revoked. */
    EnrolmentsDocument list(List<Long> issuers, LongPredicate revoked) {
        List<EnrolmentDocument> all = new ArrayList<>();
        boolean truncated = false;
        for (long issuer : issuers) {
            List<Entry> held = newestFirst(issuer).limit(PAGES_MAX).toList();
            truncated |= held.size() == PAGES_MAX;
            held.stream()
                    .flatMap(entry -> Enrollee.decode(Bytes.of(entry.value())).stream())
                    .forEach(each -> all.add(new EnrolmentDocument(
                            Encodings.hex(each.id()),
                            each.name(),
                            Addresses.text(each.from()),
                            Encodings.hex(each.token()),
                            Encodings.hex(issuer),
                            each.millis(),
                            revoked.test(each.id()))));
        }
        all.sort(Comparator.comparingLong(EnrolmentDocument::atMillis));
        Set<String> seen = new HashSet<>();
        return new EnrolmentsDocument(
                all.stream()
                        .filter(each -> seen.add(each.agentId() + each.tokenId()))
                        .toList(),
                truncated);
    }
}
