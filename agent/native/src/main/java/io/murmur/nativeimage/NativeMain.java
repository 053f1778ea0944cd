package io.murmur.nativeimage;

import io.murmur.config.Platform;
import io.murmur.sidecar.Main;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Output;
import io.murmur.sidecar.cli.base.OutputException;
import io.murmur.sidecar.os.process.Watchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.graalvm.nativeimage.ProcessProperties;
import org.graalvm.nativeimage.RuntimeOptions;
import org.graalvm.nativeimage.VMRuntime;
import org.jspecify.annotations.Nullable;

/** The entry point of the native executable. It does what the launcher does for a JVM. */
public final class NativeMain {
    private static final Map<String, String> PROPERTIES = Map.of(
            "sun.misc.unsafe.memory.access", "allow",
            "io.netty.noUnsafe", "false",
            "io.netty.leakDetection.level", "disabled",
            "org.apache.ratis.thirdparty.io.netty.noUnsafe", "false",
            "org.apache.ratis.thirdparty.io.netty.leakDetection.level", "disabled",
            // The ledger uses the JDK's sockets and TLS, so that no library is extracted to a temporary directory.
            "org.apache.ratis.thirdparty.io.netty.transport.noNative", "true",
            "org.apache.ratis.thirdparty.io.netty.handler.ssl.noOpenSsl", "true",
            // jblst uses the library beside the executable if this resource does not exist.
            "supranational.blst.jniResource", "installed");

    private NativeMain() {}

    public static void main(String[] arguments) throws IOException {
        System.setOut(new MetadataGaps(System.out, System.err, NativeMain::gapsFile));
        String command = arguments.length == 0 ? "" : arguments[0];
        if (command.equals(NativePlatform.ENTRY_POINT + Watchdog.class.getName())) {
            Watchdog.main(new String[0]);
        } else if (Commands.asksForHelp(command)) {
            printHelp();
        } else {
            Commands.refusal(command).ifPresent(NativeMain::refuse);
            PROPERTIES.forEach(System::setProperty);
            System.setProperty("murmur.launcher", ProcessProperties.getExecutableName());
            applyOptions(command);
            VMRuntime.initialize(); // installs the signal handlers, which a runtime that parses no options leaves to us
            Main.main(arguments);
        }
    }

    private static void printHelp() {
        try {
            Commands.HELP.lines().forEach(Output.standard()::println);
        } catch (OutputException _) {
            System.exit(Failure.UNWRITABLE);
        }
    }

    private static void refuse(String reason) {
        System.err.println("murmur: " + reason);
        System.exit(Failure.MISUSE);
    }

    private static void applyOptions(String command) {
        long memoryBytes = Runtime.getRuntime().maxMemory(); // the build's default is all of it
        String text = System.getenv().getOrDefault(NativePlatform.OPTIONS_VARIABLE, "");
        try {
            JavaOptions options = JavaOptions.parse(text, command, memoryBytes);
            HeapSizer.start(options.heap());
            options.properties().forEach(System::setProperty);
            options.flags().forEach(RuntimeOptions::set);
            options.ignored().forEach(NativeMain::ignore);
        } catch (IllegalArgumentException e) {
            refuse(NativePlatform.OPTIONS_VARIABLE + ": " + e.getMessage());
        }
    }

    private static void ignore(String option) {
        System.err.println(
                "murmur: the native executable ignores " + option + " in " + NativePlatform.OPTIONS_VARIABLE);
    }

    /** Tests name the file, or create it in the installation if they give processes no environment. */
    private static @Nullable Path gapsFile() {
        String named = System.getenv("MURMUR_METADATA_GAPS");
        Path installed = Platform.CURRENT.home().resolve("metadata-gaps");
        return named != null ? Path.of(named) : Files.exists(installed) ? installed : null;
    }
}
