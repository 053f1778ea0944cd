package io.murmur.sidecar.cli.authority;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.cli.enrol.Enrolments;
import io.murmur.sidecar.feature.admission.AdmissionDocuments.RevocationsDocument;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "revocations",
        description = {
            "List the revoked agents and retired issuers, and save them for `murmur verify`.",
            "Exits with 1 if the list is still partial after 5 s, which the file then says too."
        },
        footerHeading = "%nExample:%n",
        footer = "  murmur revocations --out swarm.revocations")
public final class RevocationsCommand extends ApiCommand {
    /** A group that an agent has just left counts as lost for up to 3 s, which must not fail a script. */
    private static final int RETRIES = 10;

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    @Option(names = "--out", paramLabel = "FILE", description = "Also save them, with the authority's signatures.")
    private @Nullable Path file;

    @Override
    public Integer call() throws SwarmFileException, InterruptedException {
        String response = client().get("/v1/revocations");
        RevocationsDocument document = Json.read(response, RevocationsDocument.class);
        for (int i = 0; i < RETRIES && document.partial(); i++) {
            Thread.sleep(RETRY_INTERVAL);
            response = client().get("/v1/revocations");
            document = Json.read(response, RevocationsDocument.class);
        }
        RevocationList list = SwarmFile.REVOCATIONS.parse(document.file());
        if (file != null) {
            OutputFile.write(file, document.file());
        }
        show(response, RevocationsDocument.class, (_, _) -> print(list));
        if (file != null) {
            say("saved " + file + " for `murmur verify --revocations`");
        }
        if (document.partial()) {
            warn("the list is partial: the agent is joining, leaving, full or cut off"
                    + (list.partial() && list.syncedMillis() > 0
                            ? ". It is complete at least up to " + Formats.time(list.syncedMillis())
                            : "")
                    + ". Use another agent, or see `murmur doctor`");
            return Failure.NEGATIVE;
        }
        return 0;
    }

    private void print(RevocationList list) {
        if (list.revocations().isEmpty() && list.retirements().isEmpty()) {
            out().println("no agent is revoked, and no issuer is retired");
            return;
        }
        Map<String, String> names = Enrolments.names(client());
        Table table = new Table("ID", "NAME", "STATE", "SINCE");
        list.revocations().forEach((agent, revocation) -> {
            String id = Encodings.hex(agent);
            table.row(id, names.getOrDefault(id, "-"), "revoked", Formats.time(revocation.atMillis()));
        });
        list.retirements().forEach(retirement -> {
            String id = Encodings.hex(retirement.id());
            table.row(id, names.getOrDefault(id, "-"), "retired", "-");
        });
        table.print(out());
    }
}
