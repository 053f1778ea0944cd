package io.murmur.telemetry.vocabulary;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.Properties;

/** The build's version and instrumentation scope, which the agent and the simulator attach to every signal. */
public final class Build {
    /** The instrumentation scope of all signals. */
    public static final String SCOPE = "io.murmur";

    /** The version of this build. */
    public static final String VERSION = version();

    private Build() {}

    private static String version() {
        try (InputStream in = Build.class.getResourceAsStream("build.properties")) {
            Properties properties = new Properties();
            properties.load(Objects.requireNonNull(in, "build.properties is missing"));
            return Objects.requireNonNull(properties.getProperty("version"), "build.properties has no version");
        } catch (IOException broken) {
            throw new IllegalStateException("build.properties cannot be read", broken);
        }
    }
}
