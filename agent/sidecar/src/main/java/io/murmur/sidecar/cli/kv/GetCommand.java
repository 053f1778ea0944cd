package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "get",
        description = {
            "Read an entry.",
            "A value that is no text is printed in Base64 behind \"base64:\", and so is a text that begins so itself."
        })
public final class GetCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Option(names = "--raw", description = "Print the value's bytes and nothing else.")
    private boolean raw;

    @Mixin
    private ScopeOption scoped = new ScopeOption();

    @Mixin
    private OwnerOptions writers = new OwnerOptions();

    @Override
    public Integer call() {
        String path = "/v1/entries/" + Client.escaped(key) + "?" + scoped.parameter() + writers.parameter();
        if (raw) {
            out().printRaw(client().bytes(path));
        } else if (json()) {
            out().println(client().get(path));
        } else {
            // the document of a long value does not contain the value itself
            out().printValue(client().bytes(path));
        }
        return 0;
    }
}
