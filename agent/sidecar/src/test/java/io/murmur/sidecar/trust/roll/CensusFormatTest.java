package io.murmur.sidecar.trust.roll;

import static io.murmur.sidecar.trust.roll.TestRoll.AUTHORITY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.Roll;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a census keep the format in which they were first released. */
class CensusFormatTest {
    @Test
    void theReleasedFilesAreReadAndWrittenUnchanged(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("roll");
        Roll roll = TestRoll.write(file, AUTHORITY, 1, 1, 2);
        String written =
                SwarmFile.AUTHORITY.text(AUTHORITY.publicKey()) + SwarmFile.ROLL_REQUEST.text(TestRoll.request(1))
                        + SwarmFile.CENSUS.text(TestRoll.certificate(roll, 1, 3)) + "The roll, in Base64:\n"
                        + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(Files.readAllBytes(file)) + "\n";
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/census-format-1.txt"))) {
            String released = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(released, written);
            assertNotNull(SwarmFile.ROLL_REQUEST.parse(released).verifiedKey());
            assertEquals(
                    CensusCertificate.Validity.VALID,
                    SwarmFile.CENSUS
                            .parse(released)
                            .verify(roll, SwarmFile.AUTHORITY.parse(released), new VoteSignatures(), new Hasher()));
        }
    }
}
