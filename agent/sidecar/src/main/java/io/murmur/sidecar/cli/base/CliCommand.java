package io.murmur.sidecar.cli.base;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base class of commands. It gives them their output streams. */
public abstract class CliCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec = CommandSpec.create();

    public PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Prints a remark on standard error, so that standard output holds only the result. */
    public void warn(String remark) {
        err().println("murmur: " + remark);
    }

    protected ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
