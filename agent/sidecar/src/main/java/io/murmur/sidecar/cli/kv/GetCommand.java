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
            "Print an entry's value.",
            "A binary value is printed in Base64 after the prefix \"base64:\", and so is text that starts with that prefix. Exits with 1 if the key does not exist."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur get greeting", "  murmur get logo --raw > logo.png", "  murmur get status --of ben"})
public final class GetCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY", description = "The key to read.")
    private String key = "";

    @Option(names = "--raw", description = "Print the exact bytes of the value, without Base64 or a line feed.")
    private boolean raw;

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Mixin
    private OwnerOptions writers = new OwnerOptions();

    @Override
    public Integer call() {
        String path = "/v1/entries/" + Client.escaped(key) + "?" + scope.parameter() + writers.parameter();
        if (raw) {
            out().printRaw(client().bytes(path));
        } else if (json()) {
            out().println(client().get(path));
        } else {
            // The JSON document omits a large value, so fetch the bytes.
            out().printValue(client().bytes(path));
        }
        return 0;
    }
}
