package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.telemetry.FeatureSignals;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;

/** Records the calls that a program makes and serves directly at the kernel. Confined to the event loop. */
public final class ClaimedCalls {
    private final FeatureSignals recorder;
    private final String service;
    private final Map<Long, CallSignals> made = new HashMap<>();
    private final Map<Long, CallSignals> served = new HashMap<>();

    ClaimedCalls(FeatureSignals recorder, String service) {
        this.recorder = recorder;
        this.service = service;
    }

    /** Begins a call, and returns the trace context for its request. */
    public String calling(long number) {
        CallSignals signals = CallSignals.calling(recorder, service, "", "", Bytes.NONE);
        made.put(number, signals);
        return signals.forCallee();
    }

    public void responded(long call, CallOutcome outcome) {
        CallSignals signals = served.remove(call);
        if (signals != null) {
            if (outcome == CallOutcome.CANCELLED) {
                signals.cancel();
            }
            signals.responded(outcome);
        }
    }

    public void observe(CallEvent event) {
        switch (event) {
            case CallEvent.Received call
            when call.service().equals(service) -> served.put(call.id(), CallSignals.serving(recorder, call));
            case CallEvent.Cancelled(long id) -> responded(id, CallOutcome.CANCELLED);
            case CallEvent.Completed call -> completed(call);
            default -> {}
        }
    }

    private void completed(CallEvent.Completed call) {
        CallSignals signals = made.remove(call.number());
        if (signals != null) {
            signals.ended(
                    switch (call.outcome()) {
                        case OK -> null;
                        case CANCELLED -> new CancellationException();
                        default -> new ApiException(CallProgress.problem(call.outcome(), "", ""));
                    });
        }
    }
}
