package io.murmur.sidecar.feature.enrol;

import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reports that an issuer cannot write its files. The store of an idle agent writes nothing, and would not notice. */
record IssuerDisk(Path directory, Troubles troubles) {
    void onFailure(IOException cause) {
        troubles.raise(
                Trouble.ISSUER,
                "the issuer cannot write to " + directory + ", so it admits only jobs with an unlimited token, and"
                        + " does not log them: free or repair that disk (" + cause + ")");
    }

    boolean isFailing() {
        return !troubles.reason(Trouble.ISSUER).isEmpty();
    }

    /** Clears the trouble once the disk takes a file, because the next enrolment may be days away. */
    void probe() {
        try {
            if (isFailing()) {
                Path file = directory.resolve("issuer.probe");
                DurableFiles.replace(file, new byte[4_096], Readers.OWNER);
                Files.delete(file);
                troubles.clear(Trouble.ISSUER, "the issuer can write to " + directory + " again");
            }
        } catch (IOException e) {
            onFailure(e);
        }
    }
}
