package io.murmur.telemetry.export;

import io.opentelemetry.exporter.internal.marshal.CodedInputStream;
import java.io.IOException;

/**
 * What a receiver rejected of an export that it accepted. The responses of all signals have this format, and the SDK
 * ignores them.
 */
record PartialSuccess(long rejected, String message) {
    private static final PartialSuccess NONE = new PartialSuccess(0, "");
    // Protobuf tags: the field's number, times eight, plus its wire type
    private static final int PARTIAL_SUCCESS = 10;
    private static final int REJECTED = 8;
    private static final int MESSAGE = 18;

    /** Reads the body of a successful response. One that is not an OTLP response rejects nothing. */
    static PartialSuccess parse(byte[] response) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(response);
            if (in.readTag() != PARTIAL_SUCCESS) {
                return NONE;
            }
            var _ = in.readRawVarint32(); // its length; the response has no other field
            long rejected = 0;
            String message = "";
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                switch (tag) {
                    case REJECTED -> rejected = in.readRawVarint32();
                    case MESSAGE -> message = in.readStringRequireUtf8();
                    default -> in.skipField(tag);
                }
            }
            return new PartialSuccess(rejected, message);
        } catch (IOException | RuntimeException _) {
            return NONE;
        }
    }
}
