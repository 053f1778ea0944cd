package io.murmur.sidecar.cli.kv;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.authority.OwnedKeyDeleter;
import io.murmur.sidecar.cli.authority.SigningCommand;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.MissingOption;
import io.murmur.sidecar.feature.kv.BatchDocuments.DeletedDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "delete",
        description = {
            "Delete an entry, or all entries with a prefix.",
            "The deletion spreads to every agent in the scope."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur delete greeting", "  murmur delete --prefix cache/"})
public final class DeleteCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY", arity = "0..1", description = "The key to delete, unless --prefix is given.")
    private @Nullable String key;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Delete all keys with this prefix. Repeatable.")
    private List<String> prefixes = List.of();

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Mixin
    private WritersOptions writers = new WritersOptions();

    @Mixin
    private CopiesOptions copies = new CopiesOptions();

    @Option(
            names = {"--if-match", "--if-version"},
            paramLabel = "VERSION",
            description = "Delete only if this agent's copy of the entry has this version.")
    private @Nullable String version;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description =
                    "With --writers: the authority's secret key, which is not sent. It deletes the owned keys of other agents, such as those that are gone.")
    private @Nullable Path authorityKey;

    @Mixin
    private MissingOption missing = new MissingOption();

    @Override
    public Integer call() throws IOException {
        if ((key == null) == prefixes.isEmpty()) {
            throw Failure.misuse("delete needs either a KEY or --prefix");
        }
        String name = key;
        if (name != null && authorityKey == null) {
            return missing.run(this, () -> delete(name));
        }
        if (version != null || !copies.parameter().isEmpty()) {
            throw Failure.misuse("--prefix and --key cannot be used with --if-match or --copies");
        }
        String query = scope.parameter()
                + writers.parameter()
                + Client.repeated("prefix", name == null ? prefixes : List.of(name));
        int deleted = authorityKey == null ? deleteAll(query) : deleteAsAuthority(query, authorityKey);
        DeletedDocument all = new DeletedDocument(deleted, false);
        out().println(json() ? Json.text(all) : Formats.count(deleted, "key") + " deleted");
        return missing.exitCode(deleted > 0);
    }

    private int deleteAsAuthority(String query, Path file) throws IOException {
        if (!writers.isOwned()) {
            throw Failure.misuse("--key needs --writers, because any agent may delete other keys");
        }
        byte[] only = key == null ? null : key.getBytes(StandardCharsets.UTF_8);
        return new OwnedKeyDeleter(client(), SigningCommand.authority(file))
                .delete(query, scope.scope(), name -> only == null || Arrays.equals(name, only));
    }

    /** Repeats the request until no key is left, because each request deletes a limited number. */
    private int deleteAll(String query) {
        int deleted = 0;
        boolean more = true;
        while (more) {
            DeletedDocument done = Json.read(client().delete("/v1/entries?" + query, Map.of()), DeletedDocument.class);
            deleted += done.deleted();
            more = done.more();
        }
        return deleted;
    }

    private void delete(String name) {
        String path = "/v1/entries/" + Client.escaped(name) + "?" + scope.parameter() + writers.parameter()
                + copies.parameter();
        String response = client().delete(path, version == null ? Map.of() : Map.of("If-Match", '"' + version + '"'));
        show(
                response,
                EntryDocument.class,
                (entry, out) -> out.println(entry.label() + " deleted, version " + entry.version()));
    }
}
