package io.murmur.sidecar.feature.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class FeedProperties {
    private static final int HISTORY = 4;

    /** A watch that reads whenever it is woken. */
    private static final class Reader {
        final List<String> prefixes;
        final Feed.Cursor cursor;
        final List<String> keys = new ArrayList<>();
        boolean woken;

        Reader(List<String> prefixes) {
            this.prefixes = prefixes;
            List<byte[]> starts =
                    prefixes.stream().map(it -> it.getBytes(UTF_8)).toList();
            this.cursor = new Feed.Cursor(Interest.inKeys(Scope.SWARM, starts));
        }

        boolean wants(String key) {
            return prefixes.stream().anyMatch(key::startsWith);
        }
    }

    @Property
    void aChangeWakesExactlyTheWatchesOfItsPrefixesAndOthersEvictNothingOfTheirs(
            @ForAll("prefixes") List<List<String>> watched, @ForAll("batches") List<List<String>> batches) {
        Feed feed = new Feed(1, HISTORY, 1 << 20);
        List<Reader> readers = watched.stream().map(Reader::new).toList();
        readers.forEach(reader -> feed.open(reader.cursor, 0, () -> reader.woken = true));
        for (List<String> batch : batches) {
            for (String key : batch) {
                Origin origin = new Origin(1, 1, Scope.SWARM);
                feed.event(new Event.EntryWritten(Entry.put(origin, key.getBytes(UTF_8), new byte[0], new Hasher())));
            }
            feed.viewPublished();
            for (Reader reader : readers) {
                List<String> wanted = batch.stream().filter(reader::wants).toList();
                assertEquals(!wanted.isEmpty(), reader.woken);
                for (Feed.Change change : reader.woken ? FeedTest.drain(feed, reader.cursor) : List.<Feed.Change>of()) {
                    reader.keys.add(
                            Objects.requireNonNull(change.entry(), "a gap").keyText());
                }
                assertEquals(wanted, reader.keys.stream().filter(reader::wants).toList());
                reader.keys.clear();
                reader.woken = false;
            }
        }
    }

    @Provide
    Arbitrary<List<List<String>>> prefixes() {
        return keys(0).list().ofMaxSize(3).list().ofMaxSize(8);
    }

    @Provide
    Arbitrary<List<List<String>>> batches() {
        return keys(1).list().ofMaxSize(HISTORY).list().ofMaxSize(20);
    }

    private static Arbitrary<String> keys(int lengthMin) {
        return Arbitraries.strings().withChars("abc").ofMinLength(lengthMin).ofMaxLength(4);
    }
}
