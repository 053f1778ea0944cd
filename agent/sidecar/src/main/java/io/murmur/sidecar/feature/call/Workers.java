package io.murmur.sidecar.feature.call;

import io.murmur.config.Tags;
import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.service.RegistrationException;
import io.murmur.sidecar.feature.service.Registrations;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.telemetry.FeatureSignals;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** Passes the calls that arrive to this agent's workers, and their responses back. Thread-safe. */
public final class Workers implements Observer {
    public static final int CONCURRENCY_MAX = 1_024;

    private static final int MESSAGE_BYTES_MAX = 4_096;

    private final Map<Long, Attachment> attached = new LinkedHashMap<>();
    private final Map<Long, Attachment> byCall = new HashMap<>();
    private final Map<Long, CallSignals> serving = new HashMap<>();
    private final Set<String> claimed = new HashSet<>();

    /** The calls that arrived before the start. */
    private final List<Long> early = new ArrayList<>();

    private FeatureSignals recorder = FeatureSignals.NONE;
    private @Nullable CallCommands commands;
    private @Nullable Registrations registrations;

    /** A worker's place at this agent: its instance of a service, and its calls. */
    public final class Attachment {
        private final long id = ThreadLocalRandom.current().nextLong();
        private final String service;
        private final String selector;
        private final int concurrency;
        private final Registrations.Held instance;
        private final Set<Long> calls = new HashSet<>();

        /** Null until it is ready for calls. */
        private @Nullable Worker worker;

        private boolean draining;

        private Attachment(String service, Tags tags, int concurrency, Registrations.Held instance) {
            this.selector = selector(tags);
            this.service = service;
            this.concurrency = concurrency;
            this.instance = instance;
        }

        public long id() {
            return id;
        }

        public void start(Worker ready) {
            synchronized (Workers.this) {
                worker = ready;
                attached.put(id, this);
            }
        }

        /** Withdraws the instance. The worker gets no more calls, and is notified when it has finished the others. */
        public void drain() {
            synchronized (Workers.this) {
                draining = true;
                notifyIfDrained();
            }
            instance.close();
        }

        private void notifyIfDrained() {
            if (draining && calls.isEmpty() && worker != null) {
                worker.drained();
            }
        }

        /** Withdraws the instance. The outcome of the worker's calls is unknown. */
        public void close(String why) {
            synchronized (Workers.this) {
                attached.remove(id);
                worker = null;
                for (long call : List.copyOf(calls)) {
                    var _ = respond(call, CallOutcome.UNKNOWN, text(why));
                }
            }
            instance.close();
        }
    }

    synchronized void start(CallCommands started, Registrations own, FeatureSignals signals) {
        recorder = signals;
        commands = started;
        registrations = own;
        early.forEach(call -> send(call, CallOutcome.NOT_SERVED, text("the agent is starting")));
        early.clear();
    }

    /** Publishes an instance of a service for a worker, which must then start or close it. */
    public Attachment attach(String service, Map<String, String> tags, int concurrency) throws RegistrationException {
        Registrations.Held instance = Objects.requireNonNull(registrations).hold(service, tags);
        return new Attachment(service, new Tags(tags), concurrency, instance);
    }

    /** Identifies the workers with these tags. Ids would not do, because a new worker with other tags reuses one. */
    static String selector(Tags tags) {
        CRC32 checksum = new CRC32();
        checksum.update(tags.toString().getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(checksum.getValue());
    }

    /** Leaves the calls of a service to another observer, which must respond to them. */
    public synchronized ClaimedCalls claim(String service) {
        claimed.add(service);
        return new ClaimedCalls(recorder, service);
    }

    synchronized @Nullable Attachment find(long id) {
        return attached.get(id);
    }

    /**
     * Responds to a call, which frees its place at the worker. Returns false if no worker has it.
     *
     * @param body at most 1 MiB; that of a failure is truncated to 4 KiB
     */
    public synchronized boolean respond(long call, CallOutcome outcome, Bytes body) {
        Attachment owner = byCall.remove(call);
        if (owner == null) {
            return false;
        }
        owner.calls.remove(call);
        send(
                call,
                outcome,
                outcome == CallOutcome.OK ? body : body.part(0, Math.min(body.length(), MESSAGE_BYTES_MAX)));
        owner.notifyIfDrained();
        return true;
    }

    private void send(long call, CallOutcome outcome, Bytes body) {
        if (commands == null) {
            early.add(call);
        } else {
            commands.submit(calls -> calls.respond(call, outcome, body));
        }
        CallSignals signals = serving.remove(call);
        if (signals != null) {
            signals.responded(outcome);
        }
    }

    @Override
    public void event(Event event) {
        if (event instanceof Received call) {
            dispatch(call);
        } else if (event instanceof CallEvent.Cancelled(long call)) {
            cancel(call);
        }
    }

    private synchronized void cancel(long call) {
        Attachment owner = byCall.get(call);
        if (owner != null && owner.worker != null) {
            Objects.requireNonNull(serving.get(call)).cancel();
            owner.worker.cancel(call);
        }
    }

    private synchronized void dispatch(Received received) {
        if (claimed.contains(received.service())) {
            return;
        }
        CallSignals signals = CallSignals.serving(recorder, received);
        serving.put(received.id(), signals);
        Received call = signals.forWorker(received);
        List<Attachment> matching = new ArrayList<>(1);
        for (Attachment each : attached.values()) {
            if (!each.draining
                    && (call.service().isEmpty() || call.service().equals(each.service))
                    && (call.selector().isEmpty() || call.selector().equals(each.selector))) {
                matching.add(each);
            }
        }
        if (matching.isEmpty() || matching.stream().anyMatch(each -> !each.service.equals(matching.get(0).service))) {
            send(call.id(), CallOutcome.NOT_SERVED, text(describeServices(call.service())));
            return;
        }
        matching.sort(Comparator.comparingInt(each -> each.calls.size()));
        for (Attachment each : matching) {
            if (each.calls.size() < each.concurrency && each.worker != null && each.worker.offer(call)) {
                each.calls.add(call.id());
                byCall.put(call.id(), each);
                return;
            }
        }
        send(call.id(), CallOutcome.BUSY, Bytes.NONE);
    }

    private String describeServices(String wanted) {
        Set<String> served = new TreeSet<>(claimed);
        attached.values().stream().filter(each -> !each.draining).forEach(each -> served.add(each.service));
        if (served.isEmpty()) {
            return "no worker is running";
        }
        return (wanted.isEmpty() ? "name a service" : "that worker is not running") + "; it serves "
                + String.join(", ", served);
    }

    /** Detaches every worker. */
    void closeAll() {
        List<Attachment> all;
        synchronized (this) {
            all = List.copyOf(attached.values());
        }
        all.forEach(each -> each.close("its agent stopped"));
    }

    private static Bytes text(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
