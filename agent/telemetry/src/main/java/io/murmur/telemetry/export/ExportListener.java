package io.murmur.telemetry.export;

import java.util.Locale;

/** Receives the outcome of each export. Called on the SDK's threads. */
public interface ExportListener {
    /** Ignores all outcomes. */
    ExportListener NONE = new ExportListener() {
        private static final Export IGNORED = new Export() {
            @Override
            public void succeeded() {}

            @Override
            public void failed(boolean rejected, String reason) {}
        };

        @Override
        public void dropped(long total) {}

        @Override
        public Export start(Kind kind, int count) {
            return IGNORED;
        }
    };

    /** A signal type. Each has its own OTLP path. */
    enum Kind {
        TRACES,
        METRICS,
        LOGS;

        /** Returns the path relative to the receiver's base URL. */
        public String path() {
            return "/v1/" + name().toLowerCase(Locale.ROOT);
        }
    }

    /** Reports how many spans and log records the SDK has dropped from full queues since it started. */
    void dropped(long total);

    /**
     * Called when an export starts. The export includes the SDK's retries.
     *
     * @param count how many signals are lost if it fails; 0 for metrics, which are cumulative
     */
    Export start(Kind kind, int count);

    /** An export in progress. Exactly one of its methods is called. */
    interface Export {
        /** Called when the receiver has accepted the export. */
        void succeeded();

        /**
         * Called when the export has failed.
         *
         * @param rejected true if the receiver responded with an error, false if it did not respond
         * @param reason a short human-readable cause
         */
        void failed(boolean rejected, String reason);
    }
}
