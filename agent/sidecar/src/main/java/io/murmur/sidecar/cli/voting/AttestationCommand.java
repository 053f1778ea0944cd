package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.CommandGroup;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.feature.voting.PostQuantumDocuments.AttestationDocument;
import io.murmur.sidecar.feature.voting.PostQuantumDocuments.VoterKeyDocument;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "attestation",
        description = "Set up the voters' keys for post-quantum certificates.",
        subcommands = {AttestationCommand.Key.class, AttestationCommand.Publish.class})
public final class AttestationCommand extends CommandGroup {

    /** Returns the part of a fingerprint that people compare: 128 bits. */
    static String shortened(String fingerprint) {
        return fingerprint.substring(0, 32);
    }

    @Command(
            name = "key",
            description =
                    "Show the fingerprint of this agent's post-quantum public key, or save the key for the authority.")
    static final class Key extends ApiCommand {

        @Option(names = "--out", paramLabel = "FILE", description = "Write the key, for `murmur ca attest`.")
        private @Nullable Path file;

        @Override
        public Integer call() {
            VoterKeyDocument key = show(
                    client().get("/v1/post-quantum/key"),
                    VoterKeyDocument.class,
                    (shown, out) -> out.println(Display.line(shown.name()) + "  " + shortened(shown.fingerprint())));
            if (file != null) {
                OutputFile.write(file, key.key());
            }
            return 0;
        }
    }

    @Command(name = "publish", description = "Publish the attestation of the voters' keys, through any one agent.")
    static final class Publish extends ApiCommand {

        @Parameters(index = "0", paramLabel = "FILE", description = "The output of `murmur ca attest`.")
        private Path file = Path.of("");

        @Override
        public Integer call() {
            show(
                    client().post("/v1/post-quantum/attestation", content(file)),
                    AttestationDocument.class,
                    (published, out) -> out.println("published the post-quantum keys of " + published.keys() + " of "
                            + published.voters() + " voters"));
            return 0;
        }
    }
}
