package io.murmur.schema.cli;

import io.murmur.schema.registry.Checked;
import io.murmur.schema.render.GeneratedFiles;
import io.murmur.schema.render.Rendered;
import io.murmur.schema.render.ResolvedDocument;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code murmur schema docs}: writes the files that are generated from the registry. */
@Command(
        name = "docs",
        description = "Generates the reference, dashboards, rules and Java constants, and lists the changed files.")
final class DocsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private RegistryOption registry = new RegistryOption();

    @Option(
            names = "--root",
            paramLabel = "DIR",
            defaultValue = "${sys:murmur.root:-.}",
            description = "The checkout to read templates from and write files to. Default: this one.")
    private Path root = Path.of("");

    @Option(names = "--check", description = "Write nothing; exit with 1 if a file is out of date.")
    private boolean check;

    @Mixin
    private Findings findings = new Findings();

    @Override
    public Integer call() throws IOException {
        List<String> changed = new ArrayList<>();
        for (Rendered file : GeneratedFiles.render(root, ResolvedDocument.of(Checked.read(registry.folder())))) {
            if (!file.isCurrent(root)) {
                changed.add(file.name());
                if (!check) {
                    file.write(root);
                }
            }
        }
        findings.files(spec.commandLine().getOut(), check ? "outdated" : "written", changed);
        return check && !changed.isEmpty() ? SchemaCommand.FOUND : 0;
    }
}
