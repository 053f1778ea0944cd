package io.murmur.sim;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Remembers why a write failed, which a {@code PrintWriter} on top of it would hide. */
final class CheckedOutput extends FilterOutputStream {
    private volatile @Nullable String failure;

    CheckedOutput(OutputStream out) {
        super(out);
    }

    /** Returns why the last failed write failed; null if none did. */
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
