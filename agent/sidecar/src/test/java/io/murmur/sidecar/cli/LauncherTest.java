package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.manual.Page;
import io.murmur.sidecar.Main;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launchers of a checkout and of an installation, run against a fake JDK. */
class LauncherTest {
    private static final Path SHARED = Path.of("agent/distribution/src/main/launcher");

    private static final String JAVA = """
            #!/bin/sh
            for word; do
                case $word in @*) grep -v '^#' "${word#@}" ;; *) echo "$word" ;; esac
            done
            echo "charmap=$(locale charmap 2>&1)" "inherited=${JAVA_TOOL_OPTIONS-nothing}"
            """;

    private static Set<String> commands() {
        return new TreeSet<>(Murmur.withAllCommands().getSubcommands().keySet());
    }

    @Test
    @Tag("slow")
    void startsEveryCommand(@TempDir Path root) throws Exception {
        for (String command : commands()) {
            assertTrue(launched(root, command, Map.of()).contains(Main.class.getName()), command);
        }
        assertTrue(launched(root, "--version", Map.of()).contains(Main.class.getName()));
    }

    @Test
    void theHelpNamesEveryCommandInFiftyLines(@TempDir Path root) throws Exception {
        String help = output(root, "murmur", "--help", Map.of());

        assertTrue(List.of(help.split("\\s+")).containsAll(commands()), help);
        assertTrue(help.lines().count() <= 50 && help.lines().allMatch(line -> line.length() <= 80), help);
    }

    @Test
    void startsNoJvmForAnUnknownCommand(@TempDir Path root) throws Exception {
        for (String unknown : List.of("nonsense", "run", "'*'", "'put get'", "Voting")) {
            String printed = output(root, "murmur", unknown + " 2>&1; echo status=$?", Map.of());

            assertTrue(printed.matches("murmur: there is no command .*\nstatus=2\n"), printed);
        }
    }

    @Test
    void suggestsASimilarCommand(@TempDir Path root) throws Exception {
        Map<String, String> meant = Map.of("locks", "lock", "mem", "members", "gte", "get", "Agent", "agent");
        for (Map.Entry<String, String> typo : meant.entrySet()) {
            assertEquals(
                    "murmur: there is no command '%s'; did you mean '%s'?\n".formatted(typo.getKey(), typo.getValue()),
                    output(root, "murmur", typo.getKey() + " 2>&1", Map.of()));
        }
        assertFalse(output(root, "murmur", "nonsense 2>&1", Map.of()).contains("did you mean"));
    }

    @Test
    void theImageGetsTheOptionsOfAnInstallation(@TempDir Path root) throws Exception {
        for (String command : List.of("agent", "with-ledger agent", "health")) {
            List<String> installed = output(root, "bin/murmur", command, Map.of())
                    .lines()
                    .filter(word -> word.startsWith("-") && !word.matches("-Xmx.*|-Dmurmur.spareHeap.*|-Xlog:all.*"))
                    .toList();
            List<String> image = output(root, "bin/murmur", "words " + command, Map.of())
                    .lines()
                    .filter(word -> word.startsWith("-"))
                    .toList();

            assertTrue(installed.contains("-XX:-AOTStubCaching"), command);
            assertEquals(installed, image);
        }
    }

    /** Returns the usable memory, in megabytes, that the launcher computes on a 64 GB machine with these cgroups. */
    private static String memory(Path system, String groups, Map<String, String> limits) throws Exception {
        Map<String, String> files = new HashMap<>(limits);
        files.put("proc/meminfo", "MemTotal:       67108864 kB\nMemFree:        1024 kB\n");
        files.put("proc/self/cgroup", groups);
        for (Map.Entry<String, String> file : files.entrySet()) {
            write(system.resolve(file.getKey()), file.getValue());
        }
        String script = "launcher=$0; . \"$0/launch.sh\"; system=$1; memory";
        Process shell = new ProcessBuilder(
                        "sh", "-euc", script, Page.root().resolve(SHARED).toString(), system.toString())
                .start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Test
    void respectsTheCgroupMemoryLimit(@TempDir Path directory) throws Exception {
        assertEquals("65536", memory(directory.resolve("free"), "0::/\n", Map.of("sys/fs/cgroup/memory.max", "max\n")));
        assertEquals(
                "2048", memory(directory.resolve("v2"), "0::/\n", Map.of("sys/fs/cgroup/memory.max", "2147483648\n")));
        assertEquals(
                "1024",
                memory(
                        directory.resolve("slice"),
                        "0::/a.slice/b.service\n",
                        Map.of(
                                "sys/fs/cgroup/a.slice/memory.max", "1073741824\n",
                                "sys/fs/cgroup/a.slice/b.service/memory.max", "max\n")),
                "a cgroup's limit applies to its children");
        assertEquals(
                "512",
                memory(
                        directory.resolve("v1"),
                        "4:memory:/docker/1\n0::/\n",
                        Map.of("sys/fs/cgroup/memory/memory.limit_in_bytes", "536870912\n")));
        assertEquals(
                "65536",
                memory(
                        directory.resolve("v1free"),
                        "4:memory:/\n",
                        Map.of("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n")));
    }

    /** Makes a directory both a built checkout and an installation. Its JVM prints its arguments and locale. */
    private static void layOut(Path root) throws IOException {
        Files.writeString(root.resolve("pom.xml"), "  <version>1</version>\n");
        Files.copy(Page.root().resolve("murmur"), root.resolve("murmur"));
        try (Stream<Path> files = Files.walk(Page.root().resolve(SHARED))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file).replace("\nsystem=\n", "\nsystem='" + root + "'\n");
                write(root.resolve(Page.root().relativize(file)), text);
            }
        }
        write(root.resolve("bin/murmur"), Files.readString(root.resolve(SHARED).resolve("murmur")));
        Files.createSymbolicLink(Files.createDirectory(root.resolve("lib")).resolve("launcher"), root.resolve(SHARED));
        write(root.resolve("agent/sidecar/target/murmur-sidecar-1.jar"), "");
        write(root.resolve("sim/target/murmur-sim-1.jar"), "");
        write(root.resolve("runtime/release"), "JAVA_VERSION=\"99\"\n");
        for (String program : List.of("runtime/bin/java", "runtime/bin/javac")) {
            assertTrue(write(root.resolve(program), JAVA).toFile().setExecutable(true));
        }
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Runs the checkout's launcher and returns its output as words. */
    private static List<String> launched(Path root, String command, Map<String, String> environment) throws Exception {
        return List.of(output(root, "murmur", command, environment).split("\\s+"));
    }

    private static String output(Path root, String launcher, String command, Map<String, String> environment)
            throws Exception {
        if (!Files.exists(root.resolve(launcher))) {
            layOut(root);
        }
        ProcessBuilder shell =
                new ProcessBuilder("sh", "-c", "sh \"$0\" " + command, root.getFileName() + "/" + launcher);
        shell.directory(root.resolve("..").toFile());
        shell.environment().put("CDPATH", "."); // makes cd print a relative directory
        shell.redirectError(ProcessBuilder.Redirect.DISCARD);
        shell.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "MURMUR_JAVA_OPTS"));
        shell.environment().keySet().removeIf(name -> name.matches("LANG|LC_.*"));
        shell.environment().put("JAVA_HOME", root.resolve("runtime").toString());
        shell.environment().putAll(environment);
        return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void startsTheJvmInUtf8WhereTheCallersLocaleIsAsciiOrMissing(@TempDir Path root) throws Exception {
        for (Map<String, String> caller : List.<Map<String, String>>of(
                Map.of(), Map.of("LC_ALL", "C"), Map.of("LANG", "xx_YY.UTF-8"), Map.of("LC_ALL", "xx_YY.UTF-8"))) {
            List<String> words = launched(root, "get", caller);
            assertTrue(words.contains("charmap=UTF-8"), caller + ": " + words);
        }
    }

    @Test
    void fitsTheInitialHeapToTheUsersMaximum(@TempDir Path root) throws Exception {
        for (String maximum : List.of("-Xmx1g", "-Xmx8G -Xmx1024m", "-XX:MaxHeapSize=1073741824")) {
            List<String> words = launched(root, "sim", Map.of("MURMUR_JAVA_OPTS", maximum));
            assertTrue(words.containsAll(List.of("-Xms512m", "-Xmn256m")), words.toString());
        }
        assertTrue(launched(root, "demo exchange", Map.of("MURMUR_JAVA_OPTS", "-Xmx200m"))
                .contains("-Xms50m"));
        assertTrue(launched(root, "dev", Map.of("MURMUR_JAVA_OPTS", "-Xmx80m")).contains("-Xms10m"));
        String initial = "-XX:InitialHeapSize=20m";
        assertTrue(launched(root, "agent", Map.of()).contains(initial));
        assertFalse(
                launched(root, "agent", Map.of("MURMUR_JAVA_OPTS", "-Xmx16m")).contains(initial));
    }

    @Test
    void declaresNoSpareHeapWithinTheUsersMaximum(@TempDir Path root) throws Exception {
        assertTrue(launched(root, "agent", Map.of("MURMUR_JAVA_OPTS", "-Xmx64m")).stream()
                .noneMatch(word -> word.contains("spareHeap")));
    }

    @Test
    void runsNoAgentWithTheOptionsForItsSetup(@TempDir Path root) throws Exception {
        for (String replaced : List.of("init", "init --ledger", "join TOKEN --dir d")) {
            String words = output(root, "bin/murmur", replaced, Map.of());
            assertTrue(words.contains("UseSerialGC") && words.contains("-Dmurmur.launcher="), words);
        }
        for (String staying :
                List.of("init --voters 4", "init --voters=4", "join", "join --token-file f", "words init")) {
            assertTrue(output(root, "bin/murmur", staying, Map.of()).contains("UseG1GC"), staying);
        }
    }

    @Test
    void listsTheDevelopersCommandsOnlyInACheckout(@TempDir Path root) throws Exception {
        assertTrue(launched(root, "--help", Map.of()).contains("schema"));
        String installed = output(root, "bin/murmur", "--help", Map.of());
        assertTrue(installed.contains("members") && !installed.contains("schema"), installed);
    }

    @Test
    void runsNoJarOfAnEarlierVersion(@TempDir Path root) throws Exception {
        Path libraries = Files.createDirectories(root.resolve("sim/target/lib"));
        Path earlier = Files.createFile(libraries.resolve("murmur-protocol-0.9.jar"));
        Path current = Files.createFile(libraries.resolve("murmur-protocol-1.jar"));
        Files.createFile(libraries.resolveSibling("murmur-sim-0.9.jar"));

        assertTrue(String.join(" ", launched(root, "sim", Map.of())).contains("/murmur-sim-1.jar:"));
        assertFalse(Files.exists(earlier));
        assertTrue(Files.exists(current));
    }

    @Test
    void requestsHugePagesOnlyWhereTheKernelHasThem(@TempDir Path root) throws Exception {
        String option = "-XX:+UseTransparentHugePages";
        assertFalse(launched(root, "sim", Map.of()).contains(option), "as on macOS");
        Path enabled = Files.createDirectories(root.resolve("sys/kernel/mm/transparent_hugepage"))
                .resolve("enabled");
        Files.writeString(enabled, "always madvise [never]\n");
        assertFalse(launched(root, "sim", Map.of()).contains(option));
        Files.writeString(enabled, "always [madvise] never\n");
        assertTrue(launched(root, "sim", Map.of()).contains(option));
    }

    @Test
    void allowsSettingFinalFieldsWhereTheJdkWouldWarn(@TempDir Path root) throws Exception {
        String option = "--enable-final-field-mutation=ALL-UNNAMED";
        assertTrue(launched(root, "agent", Map.of()).contains(option));
        Files.writeString(root.resolve("runtime/release"), "JAVA_VERSION=\"25.0.3\"\n");
        assertFalse(launched(root, "agent", Map.of()).contains(option));
    }

    @Test
    void trimsTheNativeHeapOnlyWithGlibc(@TempDir Path root) throws Exception {
        for (String system : List.of("glibc", "musl")) {
            Path getconf = Files.writeString(root.resolve("getconf"), "#!/bin/sh\ntest glibc = " + system);
            assertTrue(getconf.toFile().setExecutable(true));
            List<String> words = launched(root, "agent", Map.of("PATH", root + ":" + System.getenv("PATH")));
            assertTrue(words.contains(Main.class.getName()), system);
            assertEquals(system.equals("glibc"), String.join(" ", words).contains("TrimNativeHeap"), system);
        }
    }

    @Test
    void keepsTheJvmsWarningsOutOfStandardOutput(@TempDir Path root) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        launched(root, "sim", Map.of()).stream()
                .filter(option -> option.startsWith("-Xlog"))
                .forEach(command::add);
        // a young generation as large as the heap draws a warning on any system
        command.addAll(List.of("-XX:+UseSerialGC", "-Xmx16m", "-Xmn16m", "-version"));
        Process java = new ProcessBuilder(command).start();

        assertEquals("", new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertTrue(new String(java.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).contains("[warning]"));
    }

    private static List<String> collectors(Path root, String command, Map<String, String> environment)
            throws Exception {
        return launched(root, command, environment).stream()
                .filter(option -> option.matches("-XX:\\+Use\\w+GC"))
                .toList();
    }

    @Test
    void omitsItsCollectorIfTheUserSelectsOne(@TempDir Path root) throws Exception {
        assertEquals(List.of("-XX:+UseG1GC"), collectors(root, "agent", Map.of()));
        assertEquals(List.of("-XX:+UseG1GC"), collectors(root, "agent", Map.of("MURMUR_JAVA_OPTS", "-Xmx1g")));
        String named = "-XX:+UseZGC";
        for (String command : List.of("agent", "members", "sim")) {
            assertEquals(List.of(named), collectors(root, command, Map.of("MURMUR_JAVA_OPTS", "-Xmx1g " + named)));
            assertTrue(
                    launched(root, command, Map.of("JAVA_TOOL_OPTIONS", named)).contains("inherited=nothing"));
        }
    }
}
