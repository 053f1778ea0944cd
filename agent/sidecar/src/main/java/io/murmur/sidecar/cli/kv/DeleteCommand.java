package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.kv.BatchDocuments.DeletedDocument;
import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "delete",
        description = "Delete an entry, or all whose keys begin in some way, wherever their scope reaches.")
public final class DeleteCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY", arity = "0..1", description = "The key; or see --prefix.")
    private @Nullable String key;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Delete all keys that begin so. Name it again for others.")
    private List<String> prefixes = List.of();

    @Mixin
    private ScopeOption scoped = new ScopeOption();

    @Mixin
    private WritersOptions writers = new WritersOptions();

    @Mixin
    private CopiesOptions copied = new CopiesOptions();

    @Option(
            names = "--if-match",
            paramLabel = "VERSION",
            description = "Only if this is the version of the entry that the agent holds.")
    private @Nullable String version;

    @Override
    public Integer call() {
        if ((key == null) == prefixes.isEmpty()) {
            throw new Failure(Failure.MISUSE, "delete needs a KEY or --prefix, one of the two");
        }
        if (key == null) {
            deleteAll();
        } else {
            delete(key);
        }
        return 0;
    }

    /** Deletes keys until none is left. One request does not take them all if there are many. */
    private void deleteAll() {
        if (version != null || !copied.parameter().isEmpty()) {
            throw new Failure(Failure.MISUSE, "--prefix cannot be used with --if-match or --copies");
        }
        String path = "/v1/entries?" + scoped.parameter() + writers.parameter() + Client.repeated("prefix", prefixes);
        int deleted = 0;
        boolean more = true;
        while (more) {
            DeletedDocument done = Json.read(client().delete(path, Map.of()), DeletedDocument.class);
            deleted += done.deleted();
            more = done.more();
        }
        DeletedDocument all = new DeletedDocument(deleted, false);
        out().println(json() ? Json.text(all) : deleted + (deleted == 1 ? " key deleted" : " keys deleted"));
    }

    private void delete(String name) {
        String path = "/v1/entries/" + Client.escaped(name) + "?" + scoped.parameter() + writers.parameter()
                + copied.parameter();
        String answer = client().delete(path, version == null ? Map.of() : Map.of("If-Match", '"' + version + '"'));
        show(
                answer,
                EntryDocument.class,
                (entry, out) -> out.println(entry.label() + " deleted, version " + entry.version()));
    }
}
