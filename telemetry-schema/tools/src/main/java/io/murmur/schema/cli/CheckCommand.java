package io.murmur.schema.cli;

import io.murmur.schema.registry.Checked;
import io.murmur.schema.registry.InvalidRegistry;
import io.murmur.schema.registry.Registry;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code murmur schema check}: checks a registry. */
@Command(name = "check", description = "Validates a registry against OpenTelemetry's rules and Murmur's.")
final class CheckCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private RegistryOption registry = new RegistryOption();

    @Mixin
    private Findings findings = new Findings();

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        try {
            Registry valid = Checked.read(registry.folder()).registry();
            if (findings.json()) {
                findings.problems(out, registry.folder(), List.of());
            } else {
                out.printf(
                        "%d metrics, %d spans, %d events, %d entities, %d attributes: no problems%n",
                        valid.metrics().size(),
                        valid.spans().size(),
                        valid.events().size(),
                        valid.entities().size(),
                        valid.attributes().size());
            }
            return 0;
        } catch (InvalidRegistry e) {
            findings.problems(out, registry.folder(), e.problems());
            return SchemaCommand.FOUND;
        }
    }
}
