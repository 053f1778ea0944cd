package io.murmur.sidecar.feature.telemetry;

import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.node.Traces;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.LedgerSignals;
import io.murmur.telemetry.RequestSignals;
import org.jspecify.annotations.Nullable;

/** The instrumentation of an agent. It observes the kernel's events, and the rest of the agent calls it. */
public interface AgentSignals extends Observer {

    /** Records nothing. */
    AgentSignals NONE = new AgentSignals() {};

    /** Returns what the node needs to trace its inputs. */
    default Traces traces() {
        return Traces.NONE;
    }

    /** Returns the instrumentation for API requests. */
    default @Nullable RequestSignals requests() {
        return null;
    }

    /** Returns the instrumentation for checks, handlers, queries, calls, locks and changes of keys. */
    default FeatureSignals features() {
        return FeatureSignals.NONE;
    }

    /** Creates the instrumentation for the agent's ledger. */
    default @Nullable LedgerSignals ledger() {
        return null;
    }

    /** Moves the spans that have ended to the agent's buffer. Must not run on an event loop. */
    default void flush() {}
}
