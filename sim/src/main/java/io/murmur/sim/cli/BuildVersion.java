package io.murmur.sim.cli;

import io.murmur.telemetry.vocabulary.Build;
import picocli.CommandLine.IVersionProvider;

/** Provides the output of {@code --version}. */
final class BuildVersion implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"murmur " + Build.VERSION};
    }
}
