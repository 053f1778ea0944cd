package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "put", description = "Write an entry.")
public final class PutCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "KEY")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "Text; or see --file.")
    private @Nullable String value;

    @Option(names = "--file", paramLabel = "FILE", description = "Take the value from a file, - for standard input.")
    private @Nullable String file;

    @Mixin
    private ScopeOption scoped = new ScopeOption();

    @Mixin
    private WritersOptions writers = new WritersOptions();

    @Mixin
    private LifetimeOptions lifetime = new LifetimeOptions();

    @Mixin
    private CopiesOptions copied = new CopiesOptions();

    @ArgGroup
    private ConditionOptions guard = new ConditionOptions();

    @Override
    public Integer call() {
        String path = "/v1/entries/" + Client.escaped(key) + "?" + scoped.parameter() + writers.parameter()
                + lifetime.parameter() + copied.parameter();
        show(
                client().put(path, content(), guard.headers()),
                EntryDocument.class,
                (entry, out) -> out.println(entry.label() + " written, version " + entry.version()));
        return 0;
    }

    private byte[] content() {
        if ((value == null) == (file == null)) {
            throw new Failure(Failure.MISUSE, "put needs a VALUE or --file, one of the two");
        }
        return value != null ? value.getBytes(StandardCharsets.UTF_8) : new InputFile(String.valueOf(file)).bytes();
    }
}
