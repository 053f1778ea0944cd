package io.murmur.sim;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Records the cause of a failed write, which a wrapping {@code PrintWriter} would swallow. */
final class CheckedOutput extends FilterOutputStream {
    private volatile @Nullable String failure;

    CheckedOutput(OutputStream out) {
        super(out);
    }

    /** Returns the message of the last failed write, or null if none failed. */
    @Nullable
    String failure() {
        return failure;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            failure = String.valueOf(e.getMessage());
            throw e;
        }
    }
}
