package io.murmur.telemetry.export;

import java.util.Locale;

/** Hears what becomes of the signals that are sent to a receiver. Called by threads of the SDK. */
public interface ExportListener {
    /** Nobody is told. */
    ExportListener NONE = new ExportListener() {
        private static final Sending UNHEARD = new Sending() {
            @Override
            public void taken() {}

            @Override
            public void failed(boolean answered, String why) {}
        };

        @Override
        public void dropped(long total) {}

        @Override
        public Sending begin(Kind kind, int count) {
            return UNHEARD;
        }
    };

    /** What goes to a receiver at a path of its own. */
    enum Kind {
        TRACES,
        METRICS,
        LOGS;

        /** Behind the URL of the receiver. */
        public String path() {
            return "/v1/" + name().toLowerCase(Locale.ROOT);
        }
    }

    /** The spans and log records that the SDK had no room to keep until they could be sent, since it began. */
    void dropped(long total);

    /**
     * The SDK begins to send some signals, in several attempts if it must.
     *
     * @param count the signals that are lost if that fails; 0 for metrics, since later ones tell the same
     */
    Sending begin(Kind kind, int count);

    /** What becomes of those signals: one of the two. */
    interface Sending {
        /** The receiver took them. */
        void taken();

        /**
         * They did not arrive.
         *
         * @param answered whether the receiver was there and refused them
         * @param why for operators, a few words
         */
        void failed(boolean answered, String why);
    }
}
