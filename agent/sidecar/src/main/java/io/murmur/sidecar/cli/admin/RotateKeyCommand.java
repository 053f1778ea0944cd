package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.cli.base.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "rotate",
        description = {
            "Replace the swarm's keys with a new one: add, use and remove in one command.",
            "Exits with 1 if a step is not confirmed in time. After that or an interruption, run it again."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur keys rotate", "  murmur keys rotate --key authority.key"})
final class RotateKeyCommand extends RotatingCommand {
    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "The authority's secret key, which is not sent. It permits this agent to change the keys for"
                    + " an hour. An issuer with a permit, or a swarm without an authority, needs none.")
    private @Nullable Path authorityKey;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Duration pause = grace();
        try {
            rotate(authorityKey, pause);
        } catch (Failure e) {
            throw e.is("permit") && authorityKey == null
                    ? new Failure(e.code(), e.getMessage() + "; or repeat with --key authority.key")
                    : e;
        }
        return 0;
    }
}
