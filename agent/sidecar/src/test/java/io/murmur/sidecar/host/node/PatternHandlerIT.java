package io.murmur.sidecar.host.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.InBothTopologies;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A pattern triggers its handler. The agent is real; the entries of thirty others are synthetic. */
@Timeout(60)
@Tag("slow")
class PatternHandlerIT extends InBothTopologies {
    @Test
    void theHandlerReceivesThePatternAndItsSubject(@TempDir Path folder) throws Exception {
        Path output = Files.createFile(folder.resolve("output"));
        String yaml = """
                api: {enabled: false}
                events: {handlers: [{on: pattern, run: [/bin/sh, -c, 'echo $MURMUR_PATTERN $MURMUR_SUBJECT >> %s']}]}
                """.formatted(output);
        Sidecar sidecar = swarm.start(yaml);
        Eventually.until(() -> {
            for (int agent = 1; agent <= 30; agent++) {
                receive(sidecar.node(), agent, agent == 7 ? 9000 : agent);
            }
            return Files.size(output) > 0;
        });

        assertEquals("anomaly queue\n", Files.readString(output));
    }

    private static void receive(Node node, long agent, int number) {
        byte[] key = OwnedName.of(List.of(new Writer(agent, 0)), "queue".getBytes(UTF_8))
                .key();
        Origin origin = new Origin(Version.of(System.currentTimeMillis(), 0), agent, Scope.SWARM);
        Entry entry = Entry.put(origin, key, Integer.toString(number).getBytes(UTF_8), new Hasher());
        // An entry with this much delay does not count towards the lock-step pattern.
        Event event = new Event.EntryApplied(entry, agent, 1, Long.MAX_VALUE, null, false);
        node.execute((_, _) -> {
                    node.patterns().event(event);
                    return event;
                })
                .join();
    }
}
