package io.murmur.protocol.pattern;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Groups single-owner keys by name, such as each agent's load or software version. Each name is a {@link Topic}. */
final class Topics {
    /** The number of names tracked. The least recently written is evicted. */
    private static final int NAMES_MAX = 64;

    /** Ordered by last write. */
    private final Map<String, Topic> topics = new LinkedHashMap<>();

    void wrote(long nowMillis, OwnedName name, Entry entry) {
        String subject = new String(name.name(), StandardCharsets.UTF_8);
        Topic known = topics.remove(subject);
        Topic topic = known == null ? new Topic() : known;
        topics.put(subject, topic);
        if (topics.size() > NAMES_MAX) {
            topics.remove(topics.keySet().iterator().next());
        }
        if (entry.isTombstone()) {
            topic.remove(entry.owner());
        } else {
            topic.update(nowMillis, entry.owner(), entry.value());
        }
    }

    /** Removes the values of an agent that failed or left. */
    void remove(long agent) {
        topics.values().forEach(topic -> topic.remove(agent));
    }

    void detect(long nowMillis, Consumer<Pattern> found) {
        topics.forEach((subject, topic) -> topic.detect(nowMillis, subject, found));
    }
}
