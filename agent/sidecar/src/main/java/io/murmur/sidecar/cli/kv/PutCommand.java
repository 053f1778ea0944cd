package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "put",
        description = {
            "Write an entry.",
            "This agent accepts the write, and gossip spreads it. If writes conflict, the highest version wins. For strongly consistent keys, use `murmur ledger put`."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur put greeting hello",
            "  murmur put logo --file logo.png --copies 3",
            "  murmur put --own status busy --ttl 10m"
        })
public final class PutCommand extends TransferCommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key to write.")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value, unless --file is given.")
    private @Nullable String value;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Read the value from this file, or from standard input if FILE is -.")
    private @Nullable String file;

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Mixin
    private WritersOptions writers = new WritersOptions();

    @Mixin
    private LifetimeOptions lifetime = new LifetimeOptions();

    @Mixin
    private CopiesOptions copies = new CopiesOptions();

    @ArgGroup
    private ConditionOptions condition = new ConditionOptions();

    @Override
    public Integer call() {
        String path = "/v1/entries/" + Client.escaped(key) + "?" + scope.parameter() + writers.parameter()
                + lifetime.parameter() + copies.parameter();
        byte[] content = content();
        Function<Client, String> put = client -> client.put(path, content, condition.headers());
        show(
                file == null ? put.apply(client()) : send(put), // a peer may take long to fetch a large value
                EntryDocument.class,
                (entry, out) -> out.println(entry.label() + " written, version " + entry.version()));
        return 0;
    }

    private byte[] content() {
        if ((value == null) == (file == null)) {
            throw Failure.misuse("put needs either a VALUE or --file");
        }
        return value != null ? value.getBytes(StandardCharsets.UTF_8) : new InputFile(String.valueOf(file)).value();
    }
}
