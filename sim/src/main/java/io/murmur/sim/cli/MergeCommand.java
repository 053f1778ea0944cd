package io.murmur.sim.cli;

import io.murmur.config.text.ControlCharacters;
import io.murmur.sim.sweep.SweepMerge;
import io.murmur.sim.sweep.SweepResult;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Merges the parts of a sweep. */
@Command(
        name = "merge",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class,
        sortOptions = false,
        description = "Merges the parts of a sweep into the table and the files of the whole sweep.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every invariant and expectation held",
            "1:an invariant or expectation was violated",
            "2:invalid command, or a part is missing, unfinished, damaged, or from another sweep or build"
        })
final class MergeCommand extends CliCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "PART",
            description = "A file that --part wrote, or the directory that was its --json.")
    Path[] parts = {};

    @Option(names = "--json", paramLabel = "FILE", description = "Also writes the result as JSON.")
    @Nullable
    Path json;

    @Option(names = "--csv", paramLabel = "FILE", description = "Also writes the table as CSV.")
    @Nullable
    Path csv;

    @Option(names = "--report", paramLabel = "FILE", description = "Also writes a self-contained HTML report.")
    @Nullable
    Path report;

    @Override
    public Integer call() {
        check();
        SweepResult whole;
        try {
            whole = SweepMerge.of(List.of(parts));
        } catch (IllegalArgumentException e) {
            err().println("murmur sim: " + ControlCharacters.escape(String.valueOf(e.getMessage())));
            return CommandLine.ExitCode.USAGE;
        }
        SweepOutput output = new SweepOutput(json, csv, report);
        output.write(whole, output.open((message, cause) -> new ParameterException(command(), message, cause)), out());
        return whole.failed() == 0 ? 0 : 1;
    }

    private void check() {
        refuseEarlierOptions("options must follow `merge`");
        Map<String, Path> files = new LinkedHashMap<>();
        files.compute("--json", (_, _) -> json);
        files.compute("--csv", (_, _) -> csv);
        files.compute("--report", (_, _) -> report);
        ResultPrinter.check(files).ifPresent(obstacle -> {
            throw usageError(obstacle);
        });
    }
}
