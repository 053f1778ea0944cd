package io.murmur.protocol.testing;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Records a swarm's datagrams and events, in order. */
public final class History {
    private final List<Transmission> sendings = new ArrayList<>();
    private final List<Observation> observations = new ArrayList<>();

    /** A datagram that an agent sent. */
    public record Transmission(long atNanos, int from, RecordingHost.Sent sent) {
        public Datagram datagram() {
            return Datagram.decoded(sent.bytes());
        }
    }

    /** An event that an agent reported. */
    public record Observation(long atNanos, int agent, Event event) {}

    void sent(long atNanos, int from, RecordingHost.Sent sent) {
        sendings.add(new Transmission(atNanos, from, sent));
    }

    void observed(long atNanos, int agent, Event event) {
        observations.add(new Observation(atNanos, agent, event));
    }

    /** Discards everything recorded so far. */
    public void clear() {
        sendings.clear();
        observations.clear();
    }

    public List<Transmission> sendings() {
        return sendings;
    }

    public List<Observation> observations() {
        return observations;
    }

    /** Returns the events of one kind. */
    public <E extends Event> Stream<E> events(Class<E> kind) {
        return observations.stream()
                .map(Observation::event)
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    public <E extends Event> long count(Class<E> kind, Predicate<? super E> predicate) {
        return events(kind).filter(predicate).count();
    }

    /** Returns the history as text and bytes. Equal transcripts mean identical runs. */
    public List<Object> transcript() {
        List<Object> lines = new ArrayList<>();
        for (Transmission sending : sendings) {
            Bytes bytes = sending.sent().bytes();
            lines.add(sending.atNanos() + " " + sending.from() + " to "
                    + sending.sent().to());
            lines.add(bytes);
        }
        observations.forEach(observation -> lines.add(observation.toString()));
        return lines;
    }
}
