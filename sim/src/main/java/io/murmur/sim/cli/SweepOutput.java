package io.murmur.sim.cli;

import io.murmur.sim.sweep.SweepFile;
import io.murmur.sim.sweep.SweepReport;
import io.murmur.sim.sweep.SweepResult;
import io.murmur.sim.sweep.SweepTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The files for a sweep's result, each null if not requested. A sweep and a merge write them alike. */
record SweepOutput(
        @Nullable Path json, @Nullable Path csv, @Nullable Path report) {
    /** Opens the JSON file. {@code usageError} creates the exception for one that must not be overwritten. */
    SweepFile open(BiFunction<String, Throwable, RuntimeException> usageError) {
        try {
            return SweepFile.open(json);
        } catch (IOException e) {
            throw usageError.apply("--json " + json + " cannot be read", e);
        } catch (IllegalArgumentException e) {
            throw usageError.apply("--json " + json + " " + e.getMessage() + "; delete it or choose another file", e);
        }
    }

    /** Prints the table, and writes the files. */
    void write(SweepResult result, SweepFile file, PrintWriter out) {
        SweepTable table = new SweepTable(result.points());
        out.print(table.text());
        out.println(SweepTable.LEGEND);
        out.flush();
        file.write(result);
        Path current = csv;
        try {
            if (csv != null) {
                table.write(csv);
            }
            current = report;
            if (report != null) {
                SweepReport.write(result, report);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot write " + current + ": " + failure.getMessage(), failure);
        }
    }
}
