package io.murmur.telemetry.export;

/** Receives the outcome of each export, after the SDK's retries. Called on the SDK's threads. */
public interface ExportListener {
    /** Ignores all outcomes. */
    ExportListener NONE = new ExportListener() {
        @Override
        public void succeeded(Destination destination) {}

        @Override
        public void failed(Destination destination, Failure failure) {}

        @Override
        public void dropped(long count) {}
    };

    /** A signal type. */
    enum Kind {
        TRACES,
        METRICS,
        LOGS
    }

    /**
     * Where a signal goes.
     *
     * @param url has no credentials
     */
    record Destination(Kind kind, String url) {}

    /** How an export failed. */
    enum Cause {
        /** The receiver did not respond, or not in time. */
        UNANSWERED,
        /** It responded with an error, or accepted only a part. */
        REJECTED,
        /** It responded that it has no service for the signal. */
        UNSUPPORTED
    }

    /**
     * A failed export.
     *
     * @param reason short, human-readable and free of credentials
     * @param lost how many spans or log records the receiver did not accept
     */
    record Failure(Cause cause, String reason, long lost) {}

    void succeeded(Destination destination);

    void failed(Destination destination, Failure failure);

    /** Reports spans and log records that the SDK has dropped from full queues since the last call. */
    void dropped(long count);
}
